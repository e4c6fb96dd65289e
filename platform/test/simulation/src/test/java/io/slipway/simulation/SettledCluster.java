package io.slipway.simulation;

import io.slipway.mesosapi.TaskId;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/** Waits until a cluster with scripted frameworks is stable after all faults. */
final class SettledCluster {
    private static final Duration LONG = Duration.ofMinutes(40);

    private SettledCluster() {}

    /**
     * Waits until the framework has its tasks, the agents run exactly these, and all status updates are acknowledged.
     */
    static void settled(World world, ScriptedFramework framework, int tasks) {
        world.until(
                "the framework runs " + tasks + " tasks and agents run no others of its",
                () -> framework.running().size() == tasks
                        && framework.known().size() == tasks
                        && aliveOf(world, framework).equals(Set.copyOf(framework.running()))
                        && world.agents().stream().allMatch(SimulatedAgent::isQuiet),
                LONG);
    }

    static Set<TaskId> aliveOf(World world, ScriptedFramework framework) {
        Set<TaskId> alive = new HashSet<>();
        world.agents().forEach(agent -> alive.addAll(agent.alive(framework.id())));
        return alive;
    }

    static Set<TaskId> alive(World world) {
        Set<TaskId> alive = new HashSet<>();
        world.agents().forEach(agent -> alive.addAll(agent.alive()));
        return alive;
    }
}
