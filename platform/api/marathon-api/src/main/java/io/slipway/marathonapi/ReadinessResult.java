package io.slipway.marathonapi;

import org.jspecify.annotations.Nullable;

/**
 * The last result of a readiness check.
 *
 * @param name name of the check
 * @param taskId the task that was checked
 * @param ready whether the task is ready
 * @param lastResponse null unless the check has {@code preserveLastResponse}
 */
public record ReadinessResult(
        String name, String taskId, boolean ready, @Nullable Response lastResponse) {
    /** An HTTP response. */
    public record Response(int status, String contentType, String body) {}
}
