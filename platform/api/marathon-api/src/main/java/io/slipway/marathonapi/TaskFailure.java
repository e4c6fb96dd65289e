package io.slipway.marathonapi;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The failure of a task ({@code lastTaskFailure}).
 *
 * @param appId id of its app
 * @param taskId id of the task
 * @param state the Mesos task state, such as {@code TASK_FAILED}
 * @param message readable reason
 * @param host host name of its agent; empty if it never had one
 * @param version the version of the app that it ran
 * @param timestamp time of the failure
 * @param slaveId id of the agent
 * @param reason the reason in Mesos; an extension of Slipway
 * @param exitCode exit code of its process; an extension of Slipway
 */
public record TaskFailure(
        PathId appId,
        String taskId,
        String state,
        String message,
        String host,
        Instant version,
        Instant timestamp,
        @Nullable String slaveId,
        @Nullable String reason,
        @Nullable Integer exitCode) {}
