package io.slipway.problems;

import io.slipway.master.health.NodeHealth;
import io.slipway.runtime.codes.ProblemCode;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.skew.StoredTimes;
import io.slipway.runtime.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the nodes whose wall clocks differ from most others. A leader whose clock is years off cannot ask them, because
 * it refuses their certificates; it notices the jump by its monotonic clock. For one leadership, on the loop.
 */
final class ClockProblems {
    private static final Duration DIFFERENCE_MAX = Duration.ofMinutes(1);

    /** What a leader with a wrong clock finds although nothing else is wrong. */
    private static final Set<String> EFFECTS = Set.of("certificate", "backup-old");

    private final Clock clock;

    /** The wall clock at the zero of the monotonic one, when other nodes last agreed with it. */
    private Instant agreedOrigin;

    private List<Finding> findings = List.of();
    private boolean leaderIsOff;
    private boolean isolated;

    ClockProblems(Clock clock) {
        this.clock = clock;
        this.agreedOrigin = origin();
    }

    /** Changes only when the wall clock is set. */
    Instant origin() {
        return clock.now().minusNanos(clock.nanoTime());
    }

    /** @param asked the {@link #origin} before the nodes were asked */
    void compare(List<NodeHealth> nodes, Instant asked) {
        String leader = nodes.stream()
                .filter(NodeHealth::leader)
                .map(NodeHealth::ip)
                .findFirst()
                .orElse("");
        Map<String, Duration> ahead = new TreeMap<>();
        nodes.forEach(node -> node.clockAhead().ifPresent(difference -> ahead.put(node.ip(), difference)));
        ahead.put(leader, Duration.ZERO);
        Duration jump = Duration.between(agreedOrigin, origin());
        Duration usual = median(ahead.values(), jump.negated());
        isolated = differs(jump)
                && nodes.stream().anyMatch(node -> !node.answered())
                && nodes.stream()
                        .noneMatch(node -> node.answered() && !node.ip().equals(leader));
        leaderIsOff = isolated || usual.abs().compareTo(StoredTimes.TOLERANCE) > 0;
        if (isolated) {
            findings = List.of(finding(
                    leader,
                    "its clock has jumped " + text(jump) + (jump.isNegative() ? " back" : " ahead")
                            + ", and no other node answers this leader",
                    true));
        } else if (!differs(Duration.between(asked, origin()))) { // else the answers were measured with two clocks
            findings = ahead.entrySet().stream()
                    .filter(node -> differs(node.getValue().minus(usual)))
                    .map(node -> difference(node.getKey(), node.getValue().minus(usual)))
                    .toList();
            agreedOrigin = origin().plus(usual);
        }
    }

    /** Of two in the middle, the one that is nearer to {@code expected}. */
    private static Duration median(Collection<Duration> all, Duration expected) {
        List<Duration> sorted = all.stream().sorted().toList();
        return Collections.min(
                List.of(sorted.get((sorted.size() - 1) / 2), sorted.get(sorted.size() / 2)),
                Comparator.comparing(one -> one.minus(expected).abs()));
    }

    private static boolean differs(Duration difference) {
        return difference.abs().compareTo(DIFFERENCE_MAX) > 0;
    }

    private static Finding difference(String node, Duration ahead) {
        return finding(
                node,
                "its clock is " + text(ahead) + (ahead.isNegative() ? " behind" : " ahead of")
                        + " the clocks of the other nodes",
                ahead.abs().compareTo(StoredTimes.TOLERANCE) > 0);
    }

    private static Finding finding(String node, String cause, boolean critical) {
        return new Finding(
                Problem.warning("clock-wrong", node, cause, "ssh " + node + " timedatectl")
                        .criticalIf(critical),
                NodeProblems.SOURCE,
                Duration.ZERO);
    }

    private static String text(Duration difference) {
        Duration rounded = difference.abs().plusSeconds(30);
        return rounded.toDays() > 1 ? rounded.toDays() + " days" : rounded.toMinutes() + " min";
    }

    /** Adds the wrong clocks to the findings of nodes, in place of the new problems that they explain. */
    Stream<Finding> explain(Stream<Finding> ofNodes, Predicate<Problem> open) {
        return Stream.concat(
                findings.stream(),
                ofNodes.filter(one -> open.test(one.problem()) || !isEffect(one.problem()))
                        .map(ClockProblems::withHint));
    }

    private boolean isEffect(Problem problem) {
        return problem.kind().equals(NodeHealth.DOWN) ? isolated : leaderIsOff && EFFECTS.contains(problem.kind());
    }

    /** A node whose clock is outside the life of the certificates cannot tell its time. */
    private static Finding withHint(Finding found) {
        Problem problem = found.problem();
        return problem.is(ProblemCode.CERTIFICATE_REFUSED)
                ? new Finding(
                        problem.withCause(problem.cause() + "; compare its clock with that of the leader"),
                        found.source(),
                        found.delay())
                : found;
    }
}
