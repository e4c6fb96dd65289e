package io.slipway.master;

import io.slipway.allocator.Holder;
import io.slipway.allocator.Quota;
import io.slipway.master.agents.Agent;
import io.slipway.master.frameworks.Framework;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Demand;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.Pools;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Applies {@link Pools} to offers and preemption. Built-in schedulers serve all teams, so they get the pools with their
 * offers. Other frameworks are not offered the nodes that they may not use.
 */
final class NodePools {
    private final State state;
    private final Map<Holder, String> teams = new HashMap<>();
    private Pools pools = Pools.NONE;

    NodePools(State state) {
        this.state = state;
    }

    Pools present() {
        return pools;
    }

    /** Takes over the guard's pools. After a change, all offers and promises end. */
    void refresh(Offering offering) {
        Pools latest = state.guard.pools();
        if (!latest.equals(pools)) {
            teams.clear();
            state.agents.registered().forEach(agent -> offering.rescind(agent.id()));
            state.allocator.exclude(this::exclusion);
        }
        pools = latest;
    }

    /** A framework has subscribed or changed, and may name another path. */
    void frameworkChanged() {
        teams.clear();
    }

    private Optional<String> exclusion(Holder holder, String id) {
        if (pools.isNone()) {
            return Optional.empty();
        }
        Framework framework = state.frameworks.find(new FrameworkId(holder.framework()));
        Agent agent = state.agents.find(new AgentId(id));
        if (framework == null || agent == null || framework.isBuiltIn()) {
            return Optional.empty();
        }
        String team = teams.computeIfAbsent(holder, any -> state.guard.teamOf(framework.info(), holder.role()));
        return pools.admits(team, agent.attributes())
                ? Optional.empty()
                : Optional.of(pools.refusal(team, agent.attributes()));
    }

    /** Returns whether room may be made on an agent. A built-in scheduler that names agents has obeyed the pools. */
    boolean suits(Framework framework, Demand demand, Agent agent) {
        if (pools.isNone()) {
            return true;
        }
        return framework.isBuiltIn()
                ? demand.agents() != null
                        || pools.admits(Quota.owner(demand.workload().substring(1)), agent.attributes())
                : exclusion(
                                new Holder(framework.id().value(), demand.role()),
                                agent.id().value())
                        .isEmpty();
    }
}
