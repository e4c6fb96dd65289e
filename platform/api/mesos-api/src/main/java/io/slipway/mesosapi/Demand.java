package io.slipway.mesosapi;

import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import io.slipway.resources.Value;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Equal tasks with a priority that wait for resources.
 *
 * @param workload a name that users know, unique in the framework. Each launch with this {@link TaskPriority#workload}
 *     lowers the count
 * @param role the role that they count for
 * @param count how many wait; a group of tasks counts as one
 * @param resources the scalars and fixed ports of each, without reservations
 * @param anyPorts how many further ports each needs
 * @param resourceRoles the roles whose resources they accept; empty for all that are offered to their role
 * @param agents the suitable agents; null for all
 * @param limits how many of them may go to some agents
 */
public record Demand(
        String workload,
        String role,
        int priority,
        int count,
        Resources resources,
        int anyPorts,
        Set<String> resourceRoles,
        @Nullable Set<AgentId> agents,
        List<Limit> limits) {
    /** @throws IllegalArgumentException if a number is out of its range, or no room can be kept for a resource */
    public Demand {
        if (priority < 0 || priority > TaskPriority.MAX) {
            throw new IllegalArgumentException("the priority is " + priority + "; expected 0 to " + TaskPriority.MAX);
        }
        if (count < 0 || anyPorts < 0) {
            throw new IllegalArgumentException(
                    "got " + count + " tasks with " + anyPorts + " ports; expected 0 or more of both");
        }
        for (Resource one : resources) {
            boolean isPorts = one.name().equals(Resources.PORTS);
            if (!one.isOpen() || !(isPorts ? one.value() instanceof Value.Ranges : one.milli() > 0)) {
                throw new IllegalArgumentException("a task waits for " + one
                        + "; expected amounts and ports without roles, such as cpus:1;ports:[80-80]");
            }
        }
        resourceRoles = Set.copyOf(resourceRoles);
        agents = agents == null ? null : Set.copyOf(agents);
        limits = List.copyOf(limits);
    }

    /** Of tasks that can run on every agent. */
    public Demand(String workload, String role, int priority, int count, Resources resources, int anyPorts) {
        this(workload, role, priority, count, resources, anyPorts, Set.of(), null, List.of());
    }

    /** These agents together take at most so many of the waiting tasks. */
    public record Limit(Set<AgentId> agents, int most) {
        /** Copies the set. */
        public Limit {
            agents = Set.copyOf(agents);
        }
    }
}
