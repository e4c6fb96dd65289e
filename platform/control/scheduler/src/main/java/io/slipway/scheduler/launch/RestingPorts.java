package io.slipway.scheduler.launch;

import io.slipway.mesosapi.AgentId;
import io.slipway.runtime.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The host ports of tasks that have just ended. New tasks avoid them, so that a client with an old address is refused
 * and does not reach another service. Kept in memory only. On the owner's loop.
 */
public final class RestingPorts {
    private static final Duration REST = Duration.ofSeconds(60);

    private final Clock clock;

    /** The oldest first. */
    private final Deque<Released> released = new ArrayDeque<>();

    private record Released(AgentId agent, List<Integer> ports, long nanos) {}

    /** Without any ports. */
    public RestingPorts(Clock clock) {
        this.clock = clock;
    }

    /** A task with these ports has ended. */
    public void add(AgentId agent, List<Integer> ports) {
        expire();
        if (!ports.isEmpty()) {
            released.add(new Released(agent, ports, clock.nanoTime()));
        }
    }

    /** Those of some agents. */
    Map<AgentId, Set<Integer>> of(Collection<AgentId> agents) {
        expire();
        Map<AgentId, Set<Integer>> ports = new HashMap<>();
        agents.forEach(agent -> ports.put(agent, new HashSet<>()));
        for (Released task : released) {
            Set<Integer> own = ports.get(task.agent);
            if (own != null) {
                own.addAll(task.ports);
            }
        }
        return ports;
    }

    private void expire() {
        while (!released.isEmpty() && clock.nanoTime() - released.getFirst().nanos >= REST.toNanos()) {
            released.removeFirst();
        }
    }
}
