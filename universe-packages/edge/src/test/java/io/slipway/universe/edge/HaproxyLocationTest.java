package io.slipway.universe.edge;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class HaproxyLocationTest {
    @Test
    void searchesThePathOnlyInsteadOfAMissingDefault() {
        Predicate<Path> brewed = Path.of("/brew/bin/haproxy")::equals;

        assertThat(HaproxyLocation.find(HaproxyLocation.USUAL, "/bin:/brew/bin", brewed))
                .contains("/brew/bin/haproxy");
        assertThat(HaproxyLocation.find(HaproxyLocation.USUAL, "/brew/bin", any -> true))
                .contains(HaproxyLocation.USUAL);
        assertThat(HaproxyLocation.find("/opt/haproxy", "/brew/bin", brewed)).isEmpty();
    }
}
