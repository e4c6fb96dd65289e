package io.slipway.universe.edge;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @ParameterizedTest
    @CsvSource({
        "HA-Proxy version 1.8.27,true",
        "HAProxy version 2.4.24-0u,true",
        "HAProxy version 2.6.12,false",
        "HAProxy version 3.2.1,false"
    })
    void refusesAVersionThatCannotReadItsRoutes(String says, boolean old, @TempDir Path folder)
            throws IOException, InterruptedException {
        Path program = Files.writeString(folder.resolve("haproxy"), "#!/bin/sh\necho " + says);
        assertThat(program.toFile().setExecutable(true)).isTrue();
        assertThat(HaproxyLocation.tooOld(program.toString()).isPresent()).isEqualTo(old);
    }
}
