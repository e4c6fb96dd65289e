package io.slipway.mesosapi;

import io.slipway.resources.Resources;
import java.util.Map;

/**
 * The resources that tasks could get in addition, without moving to another agent.
 *
 * @param agents what no task uses, and all claims, used or not. Unless a quota is set, only of connected agents with
 *     volumes or reservations
 * @param quotas for each role in use: how much more quotas allow, in thousandths by the name of the resource. A
 *     resource that is not named has no limit
 */
public record Headroom(Map<AgentId, Resources> agents, Map<String, Map<String, Long>> quotas) {

    /** Of a master that knows no agents yet. */
    public static final Headroom NONE = new Headroom(Map.of(), Map.of());

    /** Copies the maps. */
    public Headroom {
        agents = Map.copyOf(agents);
        quotas = Map.copyOf(quotas);
    }
}
