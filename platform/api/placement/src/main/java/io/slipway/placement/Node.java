package io.slipway.placement;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Fleet;
import io.slipway.resources.Attributes;

/**
 * A machine with an agent, on which an instance runs or could run.
 *
 * @param agentId the agent
 * @param hostname its host name
 * @param attributes its attributes
 */
public record Node(AgentId agentId, String hostname, Attributes attributes) {
    /** The node of an agent. */
    public static Node of(Fleet.Member agent) {
        return new Node(agent.id(), agent.hostname(), agent.attributes());
    }

    /** Its attribute {@code zone}. The nodes without one form a zone with an empty name. */
    public String zone() {
        return Constraints.value("@zone", this).orElse("");
    }
}
