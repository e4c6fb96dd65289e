package io.slipway.universe.framework;

import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import org.jspecify.annotations.Nullable;

/**
 * What the cluster reports about a task.
 *
 * @param cause why the cluster ends it
 * @param agent the id of its agent, if known
 * @param exitCode of its process, if it has ended by itself
 * @param message an explanation; may be empty
 */
public record TaskReport(
        String task,
        State state,
        Cause cause,
        @Nullable String agent,
        @Nullable Integer exitCode,
        String message) {
    /** The states that matter here. */
    public enum State {
        STARTING,
        RUNNING,
        UNREACHABLE,
        ENDED
    }

    /** Why the cluster ends a task, or is about to. */
    public enum Cause {
        NONE,
        /** Its agent is being drained. */
        DRAINED,
        /** Work of a higher priority needs its resources, or the owner of what it has borrowed. */
        PREEMPTED,
        /** A policy does not allow it, so it would not allow another attempt. */
        REFUSED,
        /** It never started, for example because its offer was withdrawn. */
        DROPPED;

        static Cause of(TaskStatus status) {
            if (status.state() == TaskState.TASK_DROPPED) {
                return DROPPED;
            }
            TaskStatus.Reason reason = status.reason();
            return reason == null
                    ? NONE
                    : switch (reason) {
                        case REASON_AGENT_DRAINING -> DRAINED;
                        case REASON_CONTAINER_PREEMPTED -> PREEMPTED;
                        case REASON_TASK_UNAUTHORIZED -> REFUSED;
                        default -> NONE;
                    };
        }
    }
}
