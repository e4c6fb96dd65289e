package io.slipway.scheduler.everynode;

import io.slipway.mesosapi.AgentId;
import io.slipway.resources.Resources;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import java.util.List;
import java.util.Map;

/**
 * What to do next for an app on every node. A waiting instance belongs to no node: as many wait as nodes lack one, and
 * placement allows one on each agent.
 *
 * @param start how many instances to add
 * @param stop the instances to remove, with the reasons
 * @param restart the instances to restart with the present version
 * @param pending on how many nodes an instance of the present version is expected to serve, and does not yet
 * @param obstacles why instances wait, or keep an earlier version. No deployment waits for them
 * @param cramped the nodes that are next if the master finds victims there, with what their old instances use
 */
public record NodePlan(
        int start,
        Map<Instance, String> stop,
        List<Instance> restart,
        int pending,
        Map<InstanceId, String> obstacles,
        Map<AgentId, Resources> cramped) {
    /** While the agents are not known. */
    static final NodePlan UNKNOWN = new NodePlan(0, Map.of(), List.of(), 1, Map.of(), Map.of());

    /** Whether the app runs wherever it can. */
    public boolean isComplete() {
        return start == 0 && stop.isEmpty() && restart.isEmpty() && pending == 0;
    }
}
