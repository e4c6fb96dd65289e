package io.slipway.scheduler.tasks;

import io.slipway.mesosapi.AgentId;
import io.slipway.scheduler.instance.Instance;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds drained agents that are active again. The master's list of inactive agents is up to a second old, so it may
 * lack one whose drain has just begun. Only several checks in a row count. On the owner's loop.
 */
public final class Reactivations {
    private static final int CHECKS = 3;

    private Map<AgentId, Integer> seenActive = Map.of();

    /** Called once a second. Returns the agents of {@code moving} that are surely active. */
    public Set<AgentId> check(List<Instance> moving, Set<AgentId> inactive) {
        Map<AgentId, Integer> next = new HashMap<>();
        for (Instance instance : moving) {
            AgentId agent = instance.placed().agentId();
            if (!inactive.contains(agent)) {
                next.put(agent, seenActive.getOrDefault(agent, 0) + 1);
            }
        }
        seenActive = next;
        return next.entrySet().stream()
                .filter(one -> one.getValue() >= CHECKS)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
