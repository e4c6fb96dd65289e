package io.slipway.agent.checkpoint;

import io.slipway.agent.container.ContainerKind;
import io.slipway.mesosapi.Confinement;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.TaskInfo;
import java.nio.file.Path;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A task that this agent has accepted.
 *
 * @param framework its framework, with an id
 * @param task as the framework described it
 * @param containerId its container
 * @param sandbox its working folder
 * @param accepted when the agent accepted it
 */
public record TaskRecord(
        FrameworkInfo framework, TaskInfo task, ContainerId containerId, Path sandbox, Instant accepted) {
    /** @throws IllegalArgumentException for a framework without an id */
    public TaskRecord {
        if (framework.id() == null) {
            throw new IllegalArgumentException("task " + task.taskId() + ": its framework has no id");
        }
    }

    /** The id of its framework. */
    public FrameworkId frameworkId() {
        FrameworkId id = framework.id();
        if (id == null) {
            throw new IllegalStateException("the constructor has checked it");
        }
        return id;
    }

    /** The user it runs as: its own, else its confinement's or the framework's; null for the agent's or its image's. */
    public @Nullable String user() {
        String named = task.command().user();
        Confinement confinement = confinement();
        if (confinement != null && (named == null || named.isEmpty())) {
            return ContainerKind.of(task) == ContainerKind.PROCESS
                            || task.labels().containsKey(Confinement.ANY_USER_LABEL)
                    ? confinement.user()
                    : null;
        }
        if (named != null) {
            return named;
        }
        return framework.user().isEmpty() ? null : framework.user();
    }

    /** Null for a task that is not kept apart from others. */
    public @Nullable Confinement confinement() {
        return Confinement.of(task).orElse(null);
    }

    /** The token with which it can use the cluster's API; null when it has none. */
    public @Nullable String token() {
        return task.command().environment().get("SLIPWAY_TOKEN");
    }
}
