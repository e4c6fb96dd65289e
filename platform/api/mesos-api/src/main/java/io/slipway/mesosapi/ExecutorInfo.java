package io.slipway.mesosapi;

import io.slipway.resources.Resources;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A program of a framework that runs on an agent, and gets the framework's tasks through the executor API.
 *
 * @param name a display name; may be empty
 * @param command starts it
 * @param resources what it needs beside those of its tasks
 * @param container null for a plain process
 * @param data passed to it
 * @param labels any labels
 * @param shutdownGrace it is killed when it has not ended so long after it was told to
 * @see <a href="https://mesos.apache.org/documentation/latest/executor-http-api/">Mesos: executor API</a>
 */
public record ExecutorInfo(
        ExecutorId id,
        String name,
        CommandInfo command,
        Resources resources,
        @Nullable ContainerInfo container,
        Bytes data,
        Map<String, String> labels,
        Duration shutdownGrace) {
    /** The default of Mesos. */
    public static final Duration SHUTDOWN_GRACE = Duration.ofSeconds(5);

    /** Copies the map. */
    public ExecutorInfo {
        labels = Map.copyOf(labels);
    }

    /** The task that runs it, see {@link ExecutorId}. */
    public TaskInfo asTask(AgentId agent, String role) {
        return new TaskInfo(
                name.isEmpty() ? id.value() : name,
                id.task(agent),
                agent,
                resources,
                command,
                List.of(),
                null,
                new KillPolicy(shutdownGrace),
                null,
                labels,
                role,
                container,
                null,
                TaskOptions.NONE,
                this,
                Bytes.NONE);
    }
}
