package io.slipway.jobs.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskState;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A task of a run. A run has several if it is restarted after failures.
 *
 * @param taskId the task
 * @param agentId the agent that runs it
 * @param host that agent's host name
 * @param launchedAt when it was launched
 * @param startedAt when the agent reported that it runs; null before
 * @param completedAt when it ended; null before
 * @param state the latest state
 * @param stateSince when that state was recorded
 * @param message why it is in this state; may be empty
 * @param preempted whether it has to make room for others; the message then says for whom
 */
public record Attempt(
        @JsonProperty("task") TaskId taskId,
        @JsonProperty("agent") AgentId agentId,
        String host,
        @JsonProperty("launched") Instant launchedAt,
        @JsonProperty("started") @Nullable Instant startedAt,
        @JsonProperty("completed") @Nullable Instant completedAt,
        TaskState state,
        @JsonProperty("since") Instant stateSince,
        String message,

        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean preempted) {
    /** A task that is being launched. */
    public static Attempt launched(TaskId taskId, AgentId agentId, String host, Instant now) {
        return new Attempt(taskId, agentId, host, now, null, null, TaskState.TASK_STAGING, now, "", false);
    }

    /** Whether it has not ended. */
    public boolean isLive() {
        return completedAt == null;
    }

    /** A copy in another state, which is not final. */
    public Attempt in(TaskState next, Instant now, String why) {
        Instant started = startedAt == null && next == TaskState.TASK_RUNNING ? now : startedAt;
        return new Attempt(
                taskId, agentId, host, launchedAt, started, null, next, now, preempted ? message : why, preempted);
    }

    /** A copy that has ended. */
    public Attempt ended(TaskState last, Instant now, String why) {
        return new Attempt(
                taskId, agentId, host, launchedAt, startedAt, now, last, now, preempted ? message : why, preempted);
    }

    /** A copy whose time limits count from {@code now} at the latest. */
    public Attempt notAfter(Instant now) {
        return new Attempt(
                taskId,
                agentId,
                host,
                launchedAt.isAfter(now) ? now : launchedAt,
                startedAt,
                completedAt,
                state,
                stateSince.isAfter(now) ? now : stateSince,
                message,
                preempted);
    }

    /** A copy that is preempted or evicted. */
    public Attempt preemptedBecause(String why) {
        return new Attempt(taskId, agentId, host, launchedAt, startedAt, completedAt, state, stateSince, why, true);
    }
}
