package io.slipway.master.view;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.agent.AgentInfo;
import java.util.List;

/**
 * All agents that are not gone, without their tasks.
 *
 * @param heldBack whether overdue agents are currently not marked as unreachable
 */
public record Roster(List<Entry> agents, boolean heldBack) {
    /** Copies the list. */
    public Roster {
        agents = List.copyOf(agents);
    }

    /**
     * One agent.
     *
     * @param answers whether it has a session and was heard recently
     * @param hasVolumes whether any framework has a persistent volume there
     */
    public record Entry(
            AgentId id, AgentInfo info, boolean answers, boolean unreachable, boolean drained, boolean hasVolumes) {
        /** Whether it is away, and nothing is lost with it. */
        public boolean isDispensable() {
            return (unreachable || (drained && !answers)) && !hasVolumes;
        }
    }
}
