package io.slipway.scheduler.instance;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The task of one container of a pod.
 *
 * @param name the container's name
 * @param checked whether it has a health check
 * @param state the last reported state
 * @param since when the state started
 * @param startedAt when it was first reported as running
 * @param healthy the result of its health check; null when unknown
 * @param message the last reported message
 * @param reason the reason code of the state
 * @param exitCode the exit code of its process, if known
 * @param containerId its container on the agent, if known
 */
public record PodTask(
        String name,
        boolean checked,
        TaskState state,
        Instant since,
        @Nullable Instant startedAt,
        @Nullable Boolean healthy,
        String message,
        TaskStatus.@Nullable Reason reason,
        @Nullable Integer exitCode,
        @JsonProperty("container") @Nullable ContainerId containerId) {
    /** Creates a task that is about to be launched. */
    public static PodTask staging(String name, boolean checked, Instant now) {
        return new PodTask(name, checked, TaskState.TASK_STAGING, now, null, null, "", null, null, null);
    }

    /** The condition that corresponds to its state. */
    public Condition condition() {
        return Condition.of(state);
    }

    /** Whether it ended without success: the agent then kills the other tasks. */
    boolean hasFailed() {
        return condition().isTerminal() && state != TaskState.TASK_FINISHED;
    }

    /** Returns a copy after a status update. */
    PodTask reported(TaskStatus status, Instant now) {
        boolean same = status.state() == state;
        boolean running = status.state() == TaskState.TASK_RUNNING;
        boolean silent = status.message().isEmpty() && !running;
        return new PodTask(
                name,
                checked,
                status.state(),
                same ? since : now,
                (running && startedAt == null) ? status.timestamp() : startedAt,
                (status.healthy() == null && running) ? healthy : status.healthy(),
                silent ? message : status.message(),
                status.reason(),
                status.exitCode() == null ? exitCode : status.exitCode(),
                status.containerId() == null ? containerId : status.containerId());
    }
}
