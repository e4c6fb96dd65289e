package io.slipway.universe.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClusterStateTest {
    private static final History HISTORY = new History("h", 15);
    private static final long FAR = ClusterState.MAX_LAG_BYTES + 1;

    /** The nodes n0, n1 and so on, of which the first leads. */
    static ClusterState state(String synchronous, boolean strict, long... positions) {
        Map<String, String> keys = new HashMap<>(Map.of(History.KEY, HISTORY.text(), HISTORY.key("leader"), "n0"));
        keys.put(HISTORY.key("sync"), "{\"sync_standby\":\"" + synchronous + "\"}");
        keys.put(HISTORY.key("config"), "{\"synchronous_mode\":true,\"synchronous_mode_strict\":" + strict + "}");
        for (int i = 0; i < positions.length; i++) {
            keys.put(HISTORY.key("members/n" + i), "{\"state\":\"running\",\"xlog_location\":" + positions[i] + "}");
        }
        return ClusterState.of(keys).orElseThrow();
    }

    private static Stream<String> nodes() {
        return Stream.of("n0", "n1", "n2");
    }

    private static Stream<String> mayStop(ClusterState state, boolean othersPending) {
        return nodes().filter(name -> state.whyNeeded(name, 3, othersPending).isEmpty());
    }

    @Test
    void readsGoToReplicasThatKeepUpOrElseToThePrimary() {
        assertThat(nodes().filter(state("n1", true, FAR, FAR, 0)::servesReads)).containsExactly("n1");
        assertThat(nodes().filter(state("n1", true, FAR, 0, 0)::servesReads)).containsExactly("n0");
    }

    @Test
    void thePrimaryStopsLastAndOnlyWithASynchronousSuccessor() {
        assertThat(state("n2", true, 9, 9, 9).successors()).containsExactly("n2");
        assertThat(mayStop(state("n2", true, 9, 9, 9), true)).containsExactly("n1", "n2");
        assertThat(mayStop(state("n2", true, 9, 9, 9), false)).contains("n0");
        assertThat(mayStop(state("", true, 9, 9, 9), false)).doesNotContain("n0");
    }

    @Test
    void whileAReplicaIsBehindOnlyThatOneMayStop() {
        assertThat(mayStop(state("n1", true, FAR, FAR, 0), false)).containsExactly("n2");
    }

    @Test
    void patroniRaisesAShortLeaseSinceItsVersion32() {
        assertThat(Stream.of("2.1.7", "3.0.2", "3.1.2", "3.2.0", "4.0.7", "10.0.0")
                        .filter(version -> ClusterState.of(Map.of(
                                        History.KEY,
                                        HISTORY.text(),
                                        HISTORY.key("members/n0"),
                                        "{\"version\":\"" + version + "\"}"))
                                .orElseThrow()
                                .members()
                                .get("n0")
                                .raisesShortLease()))
                .containsExactly("3.2.0", "4.0.7", "10.0.0");
    }

    @Test
    void thePrimaryIsOnlyReplacedWhileItCanHandOver() {
        assertThat(state("n2", true, 9, 9, 9).whyIrreplaceable("n1", false)).isEmpty();
        assertThat(state("n2", true, 9, 9, 9).whyIrreplaceable("n0", true)).isEmpty();
        assertThat(state("n2", true, 9, 9, 9).whyIrreplaceable("n0", false)).contains("n0 is still the primary");
        assertThat(state("", true, 9, 9, 9).whyIrreplaceable("n0", true))
                .contains("n0 is the primary, and no replica has all commits");
    }
}
