package io.slipway.agent.testing;

import io.slipway.agent.check.NetworkProber;
import io.slipway.agent.checkpoint.Checkpoints;
import io.slipway.agent.container.ContainerKind;
import io.slipway.agent.container.Containerizer;
import io.slipway.agent.container.Containerizers;
import io.slipway.agent.executor.ExecutorPort;
import io.slipway.agent.fetch.TaskFetcher;
import io.slipway.agent.jdk.JdkSearch;
import io.slipway.agent.jdk.MachineJdks;
import io.slipway.agent.sandbox.Sandboxes;
import io.slipway.agent.secret.SecretFiles;
import io.slipway.agent.task.TaskServices;
import io.slipway.agent.volume.Volumes;
import io.slipway.runtime.events.EventLog;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.SimulatedTime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** The services of tasks on one thread with simulated time: work that blocks is done at once. */
public final class SimulatedServices {
    private SimulatedServices() {}

    /** @param containerizers what the agent supports */
    public static TaskServices of(
            Path work, SimulatedTime time, Map<ContainerKind, Containerizer> containerizers, TaskFetcher fetcher)
            throws IOException {
        return new TaskServices(
                time.newLoop("agent"),
                Runnable::run,
                new Containerizers(containerizers),
                fetcher,
                new Checkpoints(work),
                new Sandboxes(work),
                new Volumes(work),
                new SecretFiles(work),
                new MachineJdks(new JdkSearch(Map.of(), List.of(), null), Optional.empty(), List.of()),
                new NetworkProber(Runnable::run),
                new Ids(new Random(1)),
                new Metrics(),
                EventLog.NONE,
                "127.0.0.1",
                Map.of(),
                new ExecutorPort(new Checkpoints(work), new Ids(new Random(2))));
    }
}
