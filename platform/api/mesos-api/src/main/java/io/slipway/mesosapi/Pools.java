package io.slipway.mesosapi;

import io.slipway.resources.Attributes;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Which teams are bound to which pools of nodes. A node is in the pool that its attribute {@code pool} names. The
 * master, the built-in schedulers and forecasts all ask this record. Immutable.
 *
 * @param ofTeams the pool of each team that has one
 * @param exclusive the pools that are kept for their teams
 * @param tenants the top-level names in which developers define workloads
 */
public record Pools(Map<String, String> ofTeams, Set<String> exclusive, Set<String> tenants) {
    /** The attribute of agents. */
    public static final String ATTRIBUTE = "pool";

    /** Of a cluster in which no team is bound. */
    public static final Pools NONE = new Pools(Map.of(), Set.of(), Set.of());

    /** Copies the collections. */
    public Pools {
        ofTeams = Map.copyOf(ofTeams);
        exclusive = Set.copyOf(exclusive);
        tenants = Set.copyOf(tenants);
    }

    public boolean isNone() {
        return ofTeams.isEmpty();
    }

    /** Returns the pool of a node; empty text if it has none. */
    public static String of(Attributes node) {
        return Objects.toString(node.values().get(ATTRIBUTE), "");
    }

    /** Returns whether the work below a top-level name may start on a node. */
    public boolean admits(String team, Attributes node) {
        String own = ofTeams.get(team);
        return own == null ? exclusive.isEmpty() || !exclusive.contains(of(node)) : own.equals(of(node));
    }

    /** Completes a sentence about a node that {@link #admits} refuses. */
    public String refusal(String team, Attributes node) {
        String own = ofTeams.get(team);
        return own == null
                ? "is in the pool " + of(node) + ", which is kept for other teams"
                : "is not in the pool " + own + ", to which the team " + team + " is bound";
    }
}
