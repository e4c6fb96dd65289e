package io.slipway.allocator;

import java.util.HashSet;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;

/**
 * The agents and frameworks for which an allocation may have become possible since the last cycle. The next cycle skips
 * all others.
 */
final class AllocationCandidates {
    private final TreeMap<String, Set<Holder>> onAgents = new TreeMap<>();
    private final Set<Holder> everywhere = new HashSet<>();
    private final Set<String> whole = new HashSet<>();

    /** The agent has changed: check it for all frameworks. */
    void agent(String agent) {
        whole.add(agent);
        onAgents.computeIfAbsent(agent, unused -> new HashSet<>());
    }

    /** Check this agent for this holder. */
    void pair(String agent, Holder holder) {
        onAgents.computeIfAbsent(agent, unused -> new HashSet<>()).add(holder);
    }

    /** Check all agents for this holder. */
    void holder(Holder holder) {
        everywhere.add(holder);
    }

    /** The agents to check, sorted by id. */
    NavigableSet<String> agents(NavigableMap<String, AgentEntry> all) {
        return everywhere.isEmpty() ? onAgents.navigableKeySet() : all.navigableKeySet();
    }

    /** Whether to check the agent for all frameworks. */
    boolean isWhole(String agent) {
        return whole.contains(agent);
    }

    /** The holders to check for an agent that is not checked for all. */
    Set<Holder> holders(String agent) {
        Set<Holder> own = onAgents.getOrDefault(agent, Set.of());
        if (own.isEmpty()) {
            return everywhere;
        }
        Set<Holder> both = new HashSet<>(own);
        both.addAll(everywhere);
        return both;
    }

    void clear() {
        onAgents.clear();
        everywhere.clear();
        whole.clear();
    }
}
