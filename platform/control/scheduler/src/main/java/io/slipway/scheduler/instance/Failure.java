package io.slipway.scheduler.instance;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.runtime.codes.FixedWording;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A task that ended although nobody killed it, or that had to make room for others.
 *
 * @param app the app
 * @param taskId the task
 * @param state how it ended
 * @param source who reported it
 * @param reason the reason code
 * @param message the cause, as text
 * @param exitCode the exit code of its process, if known
 * @param agentId the agent where it ran
 * @param host that agent's host name
 * @param version the version of the app that it ran
 * @param timestamp when it ended
 */
public record Failure(
        PathId app,
        @JsonProperty("task") TaskId taskId,
        TaskState state,
        TaskStatus.Source source,
        TaskStatus.@Nullable Reason reason,
        String message,
        @Nullable Integer exitCode,
        @JsonProperty("agent") @Nullable AgentId agentId,
        String host,
        Instant version,
        Instant timestamp) {
    private static final int SIGNAL_BASE = 128;
    private static final Set<Condition> OF_AGENTS = Set.of(Condition.GONE, Condition.DROPPED, Condition.UNREACHABLE);

    /** Whether the task was preempted or evicted, which says nothing against its app. */
    public boolean isPreemption() {
        return reason == TaskStatus.Reason.REASON_CONTAINER_PREEMPTED;
    }

    /** Whether a drain of its node has stopped it. */
    public boolean isByDrain() {
        return state == TaskState.TASK_KILLED && reason == TaskStatus.Reason.REASON_AGENT_DRAINING;
    }

    /**
     * Whether it says something about this definition. A task that was lost or stopped with its agent does not, and
     * neither does one of an earlier configuration: the change may have been the fix.
     */
    public boolean countsAgainst(RunSpec spec) {
        boolean stopped = state == TaskState.TASK_KILLED
                && (reason == null || reason == TaskStatus.Reason.REASON_TASK_KILLED_DURING_LAUNCH || isByDrain());
        return !isPreemption()
                && !stopped
                && !OF_AGENTS.contains(Condition.of(state))
                && !version.isBefore(spec.versionInfo().lastConfigChangeAt());
    }

    /**
     * What to record of this end; null if it was wanted. A preemption is told by the reason for the kill, because a new
     * master knows nothing of it.
     */
    @Nullable
    Failure unlessWanted(Instance instance) {
        if (!instance.isToBeKilled()) {
            return this;
        }
        String why = instance.killReason();
        return why == null || !FixedWording.PREEMPTED.begins(why)
                ? null
                : new Failure(
                        app,
                        taskId,
                        state,
                        source,
                        TaskStatus.Reason.REASON_CONTAINER_PREEMPTED,
                        why,
                        exitCode,
                        agentId,
                        host,
                        version,
                        timestamp);
    }

    /** Whether both describe one end. A task that its agent restarts has several. */
    public boolean isSameEnd(Failure other) {
        return taskId.equals(other.taskId) && timestamp.toEpochMilli() == other.timestamp.toEpochMilli();
    }

    /** Adds the cause from {@code status}, a later status update of the same task. */
    public Failure explainedBy(TaskStatus status) {
        return new Failure(
                app,
                taskId,
                status.state(),
                status.source(),
                status.reason(),
                describe(status),
                status.exitCode(),
                agentId,
                host,
                version,
                timestamp);
    }

    /** The message of a final status update; without one, a description from the exit code and reason. */
    static String describe(TaskStatus status) {
        Integer exitCode = status.exitCode();
        if (!status.message().isEmpty()) {
            return status.message();
        }
        if (exitCode != null) {
            return exitCode > SIGNAL_BASE
                    ? "the process was killed by signal " + (exitCode - SIGNAL_BASE)
                    : "the process ended with exit code " + exitCode;
        }
        return status.state() == TaskState.TASK_FINISHED
                ? "the process ended"
                : "no cause was reported"
                        + (status.reason() == null
                                ? ""
                                : " but " + status.reason().name());
    }
}
