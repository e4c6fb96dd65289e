package io.slipway.services.plan;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Decides when a node is replaced whose agent is unreachable, so that its data there is given up. Pure. */
public final class LostNodes {
    private LostNodes() {}

    /**
     * What to do about lost nodes.
     *
     * @param after how long the agent must have been unreachable; zero to wait for it for ever
     * @param delay the least time between the starts of two replacements
     */
    public record Policy(Duration after, Duration delay) {
        /** Waits for agents for ever. */
        public static final Policy NEVER = new Policy(Duration.ZERO, Duration.ZERO);

        /** Whether nodes are replaced at all. */
        public boolean isOn() {
            return !after.isZero();
        }
    }

    /**
     * A lost node.
     *
     * @param instance its index
     * @param due whether it is replaced now, unless the service itself objects. At most one node is
     * @param reason what it waits for; empty if it is due
     */
    public record Finding(int instance, boolean due, String reason) {}

    /**
     * The lost nodes, by index. Paused nodes are left alone, and so are those of a service that has lost half of its
     * nodes: then the network may be at fault, and the data may have no other copy.
     *
     * @param countsFrom the earliest time at which an agent counts as unreachable: when this leader began to lead
     * @param lastStart when a node of the service was last replaced
     */
    public static List<Finding> of(
            ServiceSpec spec, ServiceState state, Instant countsFrom, Optional<Instant> lastStart, Instant now) {
        Policy policy = spec.lost();
        List<Finding> findings = new ArrayList<>();
        String obstacle = obstacle(spec, state);
        // A start that lies further ahead than the delay was noted by a wrong clock.
        Optional<Instant> next = lastStart
                .filter(now.plus(policy.delay())::isAfter)
                .map(start -> start.plus(policy.delay()))
                .filter(now::isBefore);
        boolean taken = false;
        for (ServiceState.Node node : state.nodes()) {
            Instant lost = node.lostSince();
            if (lost == null) {
                continue;
            }
            String since = "its agent is unreachable since " + text(lost);
            Instant due = (lost.isBefore(countsFrom) ? countsFrom : lost).plus(policy.after());
            String reason;
            if (node.paused()) {
                reason = since + ", and it is paused";
            } else if (!policy.isOn() || !state.resident()) {
                reason = since;
            } else if (due.isAfter(now)) {
                reason = since + "; it is replaced at " + text(due) + " unless the agent returns";
            } else if (!obstacle.isEmpty()) {
                reason = since + "; it is not replaced while " + obstacle;
            } else if (next.isPresent()) {
                reason = since + "; it is replaced at " + text(next.get()) + ", because another node was replaced";
            } else if (taken) {
                reason = since + "; another node is replaced first";
            } else {
                reason = "";
                taken = true;
            }
            findings.add(new Finding(node.index(), reason.isEmpty(), reason));
        }
        return findings;
    }

    /** Why no node of the service is replaced now; empty if there is no reason. */
    private static String obstacle(ServiceSpec spec, ServiceState state) {
        for (ServiceState.Node node : state.nodes()) {
            if (node.lostSince() == null && !node.healthy()) {
                return spec.nodeName(node.index()) + " is " + node.status() + ", not healthy";
            }
        }
        if (state.nodes().size() < state.target()) {
            return "another node has no task";
        }
        long healthy = state.nodes().stream().filter(ServiceState.Node::healthy).count();
        return 2 * healthy > state.target() ? "" : "only " + healthy + " of " + state.target() + " nodes are healthy";
    }

    private static String text(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
