package io.slipway.mesosapi;

import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import java.util.List;
import java.util.Map;

/**
 * All connected agents with what they have left, whether it is offered at the moment or not.
 *
 * @param room of each of these agents, and of all roles with a quota
 * @param complete false while a new leader still expects agents to register again
 */
public record Fleet(List<Member> agents, Headroom room, boolean complete, Pools pools) {
    /** Of a cluster without pools. */
    public Fleet(List<Member> agents, Headroom room, boolean complete) {
        this(agents, room, complete, Pools.NONE);
    }

    /** Returns a copy in which quotas restrict nothing. */
    public Fleet withoutQuotas() {
        return new Fleet(agents, new Headroom(room.agents(), Map.of()), complete, pools);
    }

    /** Copies the list. */
    public Fleet {
        agents = List.copyOf(agents);
    }

    /**
     * An agent.
     *
     * @param open whether it takes new tasks: it is not drained, deactivated, in maintenance or short of something
     */
    public record Member(AgentId id, String hostname, Attributes attributes, Resources total, boolean open) {}
}
