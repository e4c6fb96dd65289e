package io.slipway.universe.cassandra.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CleanupTest {
    private static NodeReport report(boolean cleanupDue) {
        return new NodeReport("id", "NORMAL", List.of(), Map.of(), 0, 0, cleanupDue, false);
    }

    private static boolean isTurn(int index, int members, List<String> joining, boolean firstIsDue) {
        return CleanupTurn.isNow(
                index,
                new RestartGate.View("NORMAL", members, List.of(), joining, 1),
                4,
                Map.of(0, report(firstIsDue), 3, report(true)));
    }

    @Test
    void nodesCleanUpOneAfterTheOtherWhenAllHaveJoined() {
        assertThat(isTurn(1, 4, List.of(), false)).isTrue();
        assertThat(isTurn(1, 4, List.of(), true)).as("node 0 is first").isFalse();
        assertThat(isTurn(1, 3, List.of(), false)).as("another will join").isFalse();
        assertThat(isTurn(1, 4, List.of("10.0.0.4:7000"), false))
                .as("one joins")
                .isFalse();
    }

    @Test
    void cleanupIsDueOnlyAfterANodeHasJoined(@TempDir Path data) {
        CleanupMark mark = CleanupMark.in(data);
        assertThat(mark.isDue(List.of("a", "b"))).as("not joined itself").isFalse();
        mark.begin(List.of("a", "b"));
        assertThat(mark.isDue(List.of("b", "a"))).isFalse();
        assertThat(mark.isDue(List.of("a"))).as("a node has left").isFalse();
        assertThat(mark.isDue(List.of("a", "c"))).isTrue();
        mark.begin(List.of("a", "c"));
        assertThat(mark.isDue(List.of("a", "c")))
                .as("a restart does not change it")
                .isTrue();
        mark.save(List.of("a", "c"));
        assertThat(mark.isDue(List.of("a", "c"))).isFalse();
    }
}
