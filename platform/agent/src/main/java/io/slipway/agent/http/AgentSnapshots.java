package io.slipway.agent.http;

import io.slipway.agent.identity.AgentIdentity;
import io.slipway.agent.pressure.PressureMonitor;
import io.slipway.agent.pressure.SpaceWatch;
import io.slipway.agent.registration.MasterConnection;
import io.slipway.agent.task.TaskRegistry;
import io.slipway.agent.task.TaskRun;
import io.slipway.agent.task.TaskServices;
import io.slipway.runtime.health.UnitHealth;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Takes snapshots of an agent for its API. Thread-safe: they are taken on the agent's loop.
 *
 * @param started when this agent process started
 */
public record AgentSnapshots(
        AgentIdentity identity,
        Instant started,
        MasterConnection connection,
        TaskServices services,
        TaskRegistry tasks,
        PressureMonitor pressure,
        SpaceWatch spaces,
        Supplier<List<UnitHealth>> moreUnits)
        implements Supplier<CompletableFuture<AgentSnapshot>> {
    @Override
    public CompletableFuture<AgentSnapshot> get() {
        return CompletableFuture.supplyAsync(this::take, services.loop());
    }

    private AgentSnapshot take() {
        List<AgentSnapshot.Task> all = new ArrayList<>();
        for (TaskRun run : tasks.all()) {
            all.add(new AgentSnapshot.Task(
                    run.record(), run.latest(), run.container().orElse(null), run.active()));
        }
        return new AgentSnapshot(
                identity.info(),
                started,
                connection.isRegistered(),
                connection.describe(),
                services.containerizers().isolation(),
                services.jdks().installed(),
                Stream.concat(
                                AgentUnits.of(services, connection, pressure.pressures(), spaces.spaces(), all.size())
                                        .stream(),
                                moreUnits.get().stream())
                        .toList(),
                all);
    }
}
