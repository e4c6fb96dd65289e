package io.slipway.universe.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.universe.cassandra.JoinDecision.Kind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class JoinDecisionTest {
    private static final Map<String, String> RACKS = Map.of("a:1", "a", "b:1", "b", "lost:1", "c");
    private static final Set<String> OTHERS = Set.of("a:1", "b:1");

    private static RingView ring(Map<String, String> members, List<String> unreachable, String... changing) {
        return new RingView(unreachable, Set.copyOf(members.keySet()), Set.of(), false, members, List.of(changing));
    }

    private static JoinDecision decide(RingView ring, String rack, int attempts) {
        return JoinDecision.of(ring, new JoinDecision.Candidate("d:1", rack, attempts), OTHERS, true);
    }

    @Test
    void takesThePlaceOfALostMemberOnAnotherHostOrTheSame() {
        assertThat(decide(ring(RACKS, List.of("lost:1")), "d", 0))
                .isEqualTo(new JoinDecision(Kind.REPLACE, "lost:1", ""));
        Map<String, String> sameAddress = Map.of("a:1", "a", "b:1", "b", "d:1", "d");
        assertThat(decide(ring(sameAddress, List.of("d:1")), "d", 0))
                .isEqualTo(new JoinDecision(Kind.REPLACE, "d:1", ""));
        Map<String, String> oneRack = Map.of("a:1", "r", "b:1", "r", "lost:1", "r");
        assertThat(decide(ring(oneRack, List.of("lost:1")), "r", 0).kind()).isEqualTo(Kind.REPLACE);
    }

    /** Cassandra would put replicas of the same row into one rack, or not find rows where it looks for them. */
    @Test
    void lostMemberIsRemovedIfTheReplicasWouldMove() {
        assertThat(decide(ring(RACKS, List.of("lost:1")), "a", 0))
                .isEqualTo(new JoinDecision(
                        Kind.REMOVE,
                        "lost:1",
                        "it was in rack c, this node is in rack a, and one of them has other nodes"));
        Map<String, String> sharedWithLost = Map.of("a:1", "a", "b:1", "c", "lost:1", "c");
        assertThat(decide(ring(sharedWithLost, List.of("lost:1")), "d", 0).kind())
                .isEqualTo(Kind.REMOVE);
    }

    @Test
    void lostMemberIsRemovedAfterFailedAttempts() {
        RingView ring = ring(RACKS, List.of("lost:1"));
        assertThat(decide(ring, "d", JoinDecision.MAX_ATTEMPTS - 1).kind()).isEqualTo(Kind.REPLACE);
        assertThat(decide(ring, "d", JoinDecision.MAX_ATTEMPTS).kind()).isEqualTo(Kind.REMOVE);
    }

    @Test
    void waitsWhileTheRingChanges() {
        assertThat(decide(ring(RACKS, List.of("lost:1"), "lost:1"), "d", 0).reason())
                .as("it is being removed")
                .isEqualTo("other nodes join, leave or move: lost:1");
        assertThat(decide(ring(RACKS, List.of("lost:1", "d:1"), "d:1"), "d", 1))
                .as("its own attempt that was interrupted")
                .isEqualTo(new JoinDecision(Kind.REPLACE, "lost:1", ""));
        Map<String, String> all = Map.of("a:1", "a", "b:1", "b");
        assertThat(decide(ring(all, List.of(), "b:1"), "d", 0).kind()).isEqualTo(Kind.WAIT);
        assertThat(decide(ring(all, List.of()), "d", 0).kind()).isEqualTo(Kind.JOIN);
    }

    @Test
    void waitsUntilTheOthersNoticeThatAMemberIsDown() {
        assertThat(decide(ring(RACKS, List.of()), "d", 0).reason()).contains("still count lost:1 as up");
        assertThat(decide(ring(Map.of("a:1", "a", "b:1", "b", "d:1", "d"), List.of()), "d", 0)
                        .reason())
                .contains("still count d:1 as up");
    }

    @Test
    void leavesMembersAloneThatMayReturnToTheirData() {
        JoinDecision.Candidate node = new JoinDecision.Candidate("d:1", "d", 0);
        assertThat(JoinDecision.of(ring(RACKS, List.of("lost:1")), node, Set.of("a:1"), false)
                        .kind())
                .as("an instance has no task")
                .isEqualTo(Kind.WAIT);
        assertThat(decide(ring(Map.of("a:1", "a", "b:1", "b"), List.of("b:1")), "d", 0)
                        .kind())
                .as("it restarts")
                .isEqualTo(Kind.JOIN);
    }
}
