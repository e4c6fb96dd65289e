package io.slipway.deploy.release;

import io.slipway.client.Task;
import io.slipway.client.TaskFailure;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Separates failures of the current deployment from earlier ones. If both run the same definition, neither the version
 * nor the instance differs. The cluster reports earlier failures of an instance only when it has a task again, so a
 * failure that is reported late may still be an old one. Pure.
 */
final class FailureFilter {
    private final Set<String> tasksBefore = new HashSet<>();
    private final Set<String> failedBefore = new HashSet<>();
    private final Map<String, Long> numbersBefore = new HashMap<>();
    private final String startedAt;

    /**
     * Starts with a deployment.
     *
     * @param before the last state before it
     * @param startedAt its start time on the scheduler's clock, ISO-8601; empty if unknown
     */
    FailureFilter(ReleaseState before, String startedAt) {
        this.startedAt = startedAt;
        before.apps().stream()
                .flatMap(app -> app.tasks().stream())
                .map(Task::id)
                .forEach(tasksBefore::add);
        before.failures().stream().map(TaskFailure::taskId).forEach(failedBefore::add);
        Stream.concat(tasksBefore.stream(), failedBefore.stream())
                .forEach(task -> numbersBefore.merge(instance(task), number(task), Math::max));
    }

    /** Whether the task failed during this deployment. */
    boolean isSince(TaskFailure failure) {
        String task = failure.taskId();
        return !failedBefore.contains(task)
                && number(task) >= numbersBefore.getOrDefault(instance(task), 0L)
                && !isBefore(failure.timestamp());
    }

    /** Whether the task was started and failed during this deployment. */
    boolean isOwn(TaskFailure failure) {
        return isSince(failure) && !tasksBefore.contains(failure.taskId());
    }

    private boolean isBefore(String time) {
        return !time.isEmpty() && !startedAt.isEmpty() && Instant.parse(time).isBefore(Instant.parse(startedAt));
    }

    /** Tasks of an instance are numbered: {@code web.instance-<uuid>._app.3}. */
    private static String instance(String task) {
        return number(task) == 0 ? task : task.substring(0, task.lastIndexOf('.'));
    }

    private static long number(String task) {
        String end = task.substring(task.lastIndexOf('.') + 1);
        return end.matches("[0-9]{1,18}") ? Long.parseLong(end) : 0;
    }
}
