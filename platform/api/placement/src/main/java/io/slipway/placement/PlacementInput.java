package io.slipway.placement;

import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.AgentId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * The input of a plan.
 *
 * @param offers the free resources
 * @param placed the nodes of each app's instances that count for its constraints
 * @param kept host ports of each agent that are kept for instances with data there
 * @param strategy how to choose between several agents
 * @param portSeed where the search for free ports starts, any number
 * @param resting host ports of each agent that are only taken if there are too few others
 */
public record PlacementInput(
        List<OfferCapacity> offers,
        Map<PathId, List<Node>> placed,
        Map<AgentId, List<KeptPorts>> kept,
        Strategy strategy,
        int portSeed,
        Map<AgentId, Set<Integer>> resting) {
    /** Copies the collections. */
    public PlacementInput {
        offers = List.copyOf(offers);
        placed = Map.copyOf(placed);
        kept = Map.copyOf(kept);
        resting = Map.copyOf(resting);
    }

    /** Without resting ports. */
    public PlacementInput(
            List<OfferCapacity> offers,
            Map<PathId, List<Node>> placed,
            Map<AgentId, List<KeptPorts>> kept,
            Strategy strategy,
            int portSeed) {
        this(offers, placed, kept, strategy, portSeed, Map.of());
    }

    /**
     * Ports that an instance needs again when it returns to its data.
     *
     * @param app the instance's app
     * @param index its index in the app
     * @param ports the ports
     */
    public record KeptPorts(PathId app, int index, Set<Integer> ports) {
        /** Copies the set. */
        public KeptPorts {
            ports = Set.copyOf(ports);
        }
    }

    /** Selects ports for an instance on an agent that has got {@code tasks} others in this plan. */
    FreePorts freePorts(AgentId agent, int tasks) {
        return new FreePorts(portSeed + tasks, resting.getOrDefault(agent, Set.of()));
    }

    /** The ports of an agent that {@code pending} must not use. */
    IntPredicate keptFromOthers(AgentId agent, PendingInstance pending) {
        List<KeptPorts> all = kept.get(agent);
        if (all == null) {
            return port -> false;
        }
        return port -> all.stream()
                .anyMatch(other -> other.ports().contains(port)
                        && !(other.app().equals(pending.requirements().app()) && other.index() == pending.index()));
    }
}
