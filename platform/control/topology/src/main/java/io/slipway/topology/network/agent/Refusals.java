package io.slipway.topology.network.agent;

import io.slipway.topology.network.kernel.Ruleset;
import io.slipway.topology.network.plan.NetworkPlan;
import io.slipway.topology.network.plan.NodeReport;
import io.slipway.topology.network.plan.Party;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The last kinds of packets that this agent's filter has refused. Thread-safe. */
final class Refusals {
    /** Those of outsiders are kept apart, so that a port scan cannot push out those of tasks. */
    private static final int KEPT = 200;

    private static final Duration AGE_MAX = Duration.ofDays(7);

    private final Map<Boolean, Map<Ruleset.Flow, NodeReport.Refusal>> byOutside = new HashMap<>();

    synchronized void add(Ruleset.Flow flow, NetworkPlan plan, String host, List<Residents.Known> tasks, Instant now) {
        boolean remote = plan.peers().stream()
                .anyMatch(peer -> peer.address().equals(flow.destination())
                        && !peer.host().equals(host));
        String path = Stream.concat(
                        tasks.stream().filter(task -> task.address().equals(flow.destination())),
                        tasks.stream()
                                .filter(task -> !remote
                                        && task.tenant().ports().stream().anyMatch(port -> port.host() == flow.port())))
                .map(task -> task.tenant().path())
                .findFirst()
                .orElse("");
        int sender = flow.sender() == 0 ? Party.OUTSIDE : flow.sender();
        Map<Ruleset.Flow, NodeReport.Refusal> last =
                byOutside.computeIfAbsent(sender == Party.OUTSIDE, any -> new LinkedHashMap<>());
        last.remove(flow);
        last.put(
                flow,
                new NodeReport.Refusal(
                        sender, flow.source(), flow.destination(), flow.protocol(), flow.port(), path, now));
        if (last.size() > (sender == Party.OUTSIDE ? KEPT : KEPT * 10)) {
            last.remove(last.keySet().iterator().next());
        }
    }

    synchronized List<NodeReport.Refusal> list(Instant now) {
        return byOutside.values().stream()
                .flatMap(last -> last.values().stream())
                .filter(one -> one.last().plus(AGE_MAX).isAfter(now))
                .toList();
    }
}
