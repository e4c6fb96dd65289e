package io.slipway.agent;

import io.slipway.agent.pressure.Reading;
import io.slipway.agent.task.TaskRun;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.runtime.metrics.Meter;
import io.slipway.runtime.metrics.Metrics;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The metrics of an agent. The tag {@code agent}, its host name, distinguishes several agents of one process. Written
 * by the agent's loop, read by any thread.
 */
public final class AgentMeters {
    /** All metrics. */
    public static final List<Meter> ALL = List.of(
            Meter.gauge("agent.registered", "1 while the agent is registered with a master, else 0.", "agent"),
            Meter.gauge("agent.tasks", "Tasks of the agent by state, as of the last 15 s.", "agent", "state"),
            Meter.gauge("agent.disk.left.bytes", "Disk space that the agent can still use.", "agent"),
            Meter.gauge("agent.memory.left.bytes", "Memory that can be used without swapping.", "agent"),
            Meter.gauge("agent.pids.left", "Processes and threads that can still be started.", "agent"),
            Meter.gauge("agent.pressure", "1 while there is resource pressure of this kind, else 0.", "agent", "kind"),
            Meter.gauge("agent.lendable", "CPUs or MiB that the agent lends, borrowed or not.", "agent", "resource"),
            Meter.gauge("agent.borrowed", "CPUs or MiB that revocable tasks have borrowed.", "agent", "resource"),
            Meter.counter("agent.tasks.evicted", "Borrowers that were evicted, for memory or cpus.", "cause"),
            Meter.counter("agent.tasks.taken", "Tasks that the agent accepted."),
            Meter.counter("agent.tasks.ended", "Tasks that ended, by their last state.", "state"),
            Meter.counter("agent.tasks.restarted", "Restarts of tasks while the agent had no master."),
            Meter.timer("agent.launch", "Time to start the container of a task, without fetching."),
            Meter.counter("agent.tasks.out.of.memory", "Tasks that the kernel killed because memory ran out."),
            Meter.counter("agent.checkpoint.failures", "Checkpoints that could not be written."),
            Meter.counter("agent.checkpoint.damaged", "Damaged checkpoints that the agent found at its start."),
            Meter.counter("agent.sandboxes.deleted", "Sandboxes of ended tasks that were deleted."),
            Meter.counter("agent.cache.deleted", "Files that were deleted from the artefact cache."),
            Meter.counter("agent.logs.forwarded", "Lines of tasks that a receiver has taken.", "protocol"),
            Meter.gauge("agent.logs.waiting.bytes", "Output of tasks that has not been forwarded yet.", "protocol"),
            Meter.counter(
                    "agent.logs.lost.bytes", "Output that was deleted before it was sent, or rejected.", "protocol"),
            Meter.counter("agent.reboots", "Starts of the agent after a restart of the machine."),
            Meter.counter("agent.gone", "How often a master declared this agent gone."));

    private volatile Map<String, Long> tasks = Map.of();
    private volatile List<FromAgent.Pressure> pressures = List.of();
    private volatile @Nullable Reading reading;

    AgentMeters(Metrics metrics, String agent, BooleanSupplier registered) {
        metrics.declare(ALL);
        metrics.gauge("agent.registered", () -> registered.getAsBoolean() ? 1 : 0, "agent", agent);
        metrics.gauge("agent.disk.left.bytes", () -> left(Reading::diskLeft), "agent", agent);
        metrics.gauge("agent.memory.left.bytes", () -> left(Reading::memoryLeft), "agent", agent);
        metrics.gauge("agent.pids.left", () -> left(Reading::pidsLeft), "agent", agent);
        for (FromAgent.Pressure.Kind kind : FromAgent.Pressure.Kind.values()) {
            String name = kind.name().toLowerCase(Locale.ROOT);
            metrics.gauge("agent.pressure", () -> hasPressure(kind) ? 1 : 0, "agent", agent, "kind", name);
        }
        for (String state : List.of("staging", "starting", "running", "killing")) {
            metrics.gauge("agent.tasks", () -> tasks.getOrDefault(state, 0L), "agent", agent, "state", state);
        }
    }

    private interface Part {
        long of(Reading reading);
    }

    private Number left(Part part) {
        Reading known = reading;
        return known == null ? Double.NaN : (Number) part.of(known);
    }

    private boolean hasPressure(FromAgent.Pressure.Kind kind) {
        return pressures.stream().anyMatch(pressure -> pressure.kind() == kind);
    }

    /** A task state as tags have it. */
    private static String name(TaskState state) {
        return state.name().substring("TASK_".length()).toLowerCase(Locale.ROOT);
    }

    void update(Reading latest, List<FromAgent.Pressure> scarce, Collection<TaskRun> all) {
        Map<String, Long> byState = new HashMap<>();
        all.forEach(run -> byState.merge(name(run.latest().state()), 1L, Long::sum));
        reading = latest;
        pressures = List.copyOf(scarce);
        tasks = Map.copyOf(byState);
    }
}
