package io.slipway.pipeline.timeseries.storage.installations;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PlacementTest {
    @Test
    void similarAndLongNamesGetDifferentValidKeyspaces() {
        assertThat(Stream.of("/a-b", "/a/b", "/a.b", "/" + "x".repeat(37), "/" + "x".repeat(38), "/" + "x".repeat(39))
                        .map(Placement::keyspaceOf))
                .doesNotHaveDuplicates()
                .allMatch(name -> name.matches("[a-z][a-z0-9_]{0,47}"))
                .startsWith("timeseries_a_b", "timeseries_a_b_662b7b62");
    }
}
