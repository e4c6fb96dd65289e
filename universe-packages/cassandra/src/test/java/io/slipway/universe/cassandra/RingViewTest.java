package io.slipway.universe.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RingViewTest {
    private static RingView with(Set<String> racks) {
        return RingView.ofRacks(racks);
    }

    /** The rule of {@code TokenAllocation.createStrategy} in Cassandra 5.0.9. */
    private static boolean accepts(Set<String> racks, String rack, int copies) {
        int counted = racks.contains(rack) ? racks.size() : 1;
        return copies <= 1 || counted >= copies || counted == 1;
    }

    @Test
    void nodesCanJoinOnAnyHosts() {
        for (int hosts = 1; hosts <= 4; hosts++) {
            for (int order = 0; order < Math.pow(hosts, 6); order++) {
                Set<String> racks = new HashSet<>();
                for (int node = 0, rest = order; node < 6; node++, rest /= hosts) {
                    String rack = "host" + rest % hosts;
                    int copies = with(racks).copiesForTokens(rack, 6);
                    assertThat(accepts(racks, rack, copies))
                            .as("%s copies for a node on %s of %s", copies, rack, racks)
                            .isTrue();
                    racks.add(rack);
                }
            }
        }
    }

    @Test
    void allocatesTokensForThreeCopiesWherePossible() {
        assertThat(with(Set.of("a", "b", "c")).copiesForTokens("a", 6)).isEqualTo(3);
        assertThat(with(Set.of("a", "b")).copiesForTokens("c", 6)).isEqualTo(3);
        assertThat(with(Set.of("a", "b")).copiesForTokens("a", 3))
                .as("two hosts")
                .isEqualTo(2);
        assertThat(with(Set.of("r1")).copiesForTokens("r1", 3)).as("one rack").isEqualTo(3);
        assertThat(with(Set.of("a")).copiesForTokens("a", 1)).isEqualTo(1);
    }
}
