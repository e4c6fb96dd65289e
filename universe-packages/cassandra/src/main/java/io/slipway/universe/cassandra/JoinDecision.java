package io.slipway.universe.cassandra;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * How a node without data continues: it joins as a further member, takes the place of a lost one, or waits. Pure.
 *
 * <p>A node that takes the place of a lost member gets its tokens, and copies its data once from the replicas. If that
 * is impossible, the others must first remove the lost member, which copies the data among them as well.
 *
 * @param member the lost member, as {@code address:storage port}; empty for {@link Kind#JOIN} and {@link Kind#WAIT}
 * @param reason why the node waits, or why it cannot take the place of the lost member; otherwise empty
 */
record JoinDecision(Kind kind, String member, String reason) {
    /** After so many failed attempts, such as with all replicas of some rows lost, the member is removed instead. */
    static final int MAX_ATTEMPTS = 5;

    /** What the node does next. */
    enum Kind {
        JOIN,
        REPLACE,
        REMOVE,
        WAIT
    }

    /**
     * The node that wants to join.
     *
     * @param member its {@code address:storage port}
     * @param attempts how often it has tried to replace a lost member
     */
    record Candidate(String member, String rack, int attempts) {}

    /**
     * Decides from what the others report.
     *
     * @param ring as a serving node sees it
     * @param others {@code address:storage port} of the other instances that have a task
     * @param complete whether all other instances have one; one without may return to its data
     */
    static JoinDecision of(RingView ring, Candidate node, Set<String> others, boolean complete) {
        Optional<String> lost = lost(ring, node, others);
        if (lost.isPresent()) {
            String member = lost.get();
            if (!complete && !member.equals(node.member)) {
                return waiting("an instance without a task may return to the data of " + member);
            }
            Optional<String> obstacle = obstacle(ring, node, member);
            if (obstacle.isPresent()) {
                return new JoinDecision(Kind.REMOVE, member, obstacle.get());
            }
        }
        List<String> changing = ring.changing().stream()
                .filter(each -> !isFormerAttempt(ring, node, each))
                .toList();
        if (!changing.isEmpty()) {
            return waiting("other nodes join, leave or move: " + String.join(", ", changing));
        }
        return lost.map(member -> new JoinDecision(Kind.REPLACE, member, ""))
                .orElseGet(() -> join(ring, node, others, complete));
    }

    private static JoinDecision join(RingView ring, Candidate node, Set<String> others, boolean complete) {
        // Cassandra would try to copy data from a member that is down without the others having noticed.
        return ring.members().keySet().stream()
                .filter(member -> member.equals(node.member) || (complete && !others.contains(member)))
                .findFirst()
                .map(member -> waiting("the other nodes still count " + member + " as up, which has no task"))
                .orElseGet(() -> new JoinDecision(Kind.JOIN, "", ""));
    }

    private static Optional<String> lost(RingView ring, Candidate node, Set<String> others) {
        List<String> down =
                ring.unreachable().stream().filter(ring.members()::containsKey).toList();
        return down.contains(node.member)
                ? Optional.of(node.member)
                : down.stream().filter(member -> !others.contains(member)).findFirst();
    }

    /** Whether the others still remember that this node tried to join before; it never became a member. */
    private static boolean isFormerAttempt(RingView ring, Candidate node, String member) {
        return member.equals(node.member) && !ring.members().containsKey(member);
    }

    private static Optional<String> obstacle(RingView ring, Candidate node, String member) {
        if (node.attempts >= MAX_ATTEMPTS) {
            return Optional.of("this node could not take its place in " + node.attempts + " attempts");
        }
        // Replicas are divided among racks. A rack of one node may change its name, but no node may change its rack.
        String rack = ring.members().getOrDefault(member, "");
        boolean shared = ring.members().entrySet().stream()
                .filter(other -> !other.getKey().equals(member))
                .anyMatch(other -> Stream.of(rack, node.rack).anyMatch(other.getValue()::equals));
        return rack.equals(node.rack) || !shared
                ? Optional.empty()
                : Optional.of("it was in rack " + rack + ", this node is in rack " + node.rack
                        + ", and one of them has other nodes");
    }

    private static JoinDecision waiting(String reason) {
        return new JoinDecision(Kind.WAIT, "", reason);
    }
}
