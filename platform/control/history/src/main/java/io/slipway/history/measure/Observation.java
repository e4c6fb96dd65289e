package io.slipway.history.measure;

import io.slipway.endpoints.TrafficLedger;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.resources.Resources;
import io.slipway.scheduler.instance.Failure;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.snapshot.SchedulerSnapshot;
import java.util.List;
import java.util.Map;

/**
 * What the leader sees in one round.
 *
 * @param nodes the registered agents
 * @param readings by the ids of the agents that have answered
 */
public record Observation(
        long round,
        SchedulerSnapshot scheduler,
        List<Node> nodes,
        Map<String, AgentReading> readings,
        TrafficLedger.Period traffic) {
    /** An agent's resources. */
    public record Node(String id, Resources total, Resources booked) {}

    List<Instance> instances(PathId service) {
        return scheduler.instances().getOrDefault(service, List.of());
    }

    List<RunSpec> versions(PathId service) {
        return scheduler.versions().getOrDefault(service, List.of());
    }

    List<Failure> failures(PathId service) {
        return scheduler.failures().getOrDefault(service, List.of());
    }
}
