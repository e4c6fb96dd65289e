package io.slipway.scheduler;

import io.slipway.marathonapi.ApiEvent;
import io.slipway.marathonapi.DeploymentInfo;
import java.util.Optional;
import java.util.stream.Collectors;

/** Converts API events about decisions to entries of the event log. Skips all other events. */
final class EventLogEntries {
    private EventLogEntries() {}

    /** @param fields alternating names and values */
    @SuppressWarnings("ArrayRecordComponent") // neither compared nor changed
    record LogEntry(String kind, String[] fields) {}

    static Optional<LogEntry> of(ApiEvent event) {
        // The API has an event for each step. Only the first is logged; all steps of a deployment differ.
        if (event instanceof ApiEvent.DeploymentStarted started
                && started.currentStep().equals(started.plan().steps().get(0))) {
            return entry("deployment-started", "deployment", started.plan().id(), "apps", apps(started.plan()));
        }
        if (event instanceof ApiEvent.DeploymentSuccess done) {
            return entry("deployment-finished", "deployment", done.plan().id(), "apps", apps(done.plan()));
        }
        if (event instanceof ApiEvent.DeploymentFailed failed) {
            String reason = failed.reason();
            return entry(
                    "deployment-failed",
                    "deployment",
                    failed.plan().id(),
                    "apps",
                    apps(failed.plan()),
                    "reason",
                    reason == null ? "cancelled" : reason);
        }
        if (event instanceof ApiEvent.ReleaseChanged changed) {
            String reason = changed.reason();
            String ids = changed.appIds().stream().map(String::valueOf).collect(Collectors.joining(", "));
            return reason == null
                    ? entry("release-" + changed.state(), "release", changed.releaseId(), "apps", ids)
                    : entry(
                            "release-" + changed.state(),
                            "release",
                            changed.releaseId(),
                            "apps",
                            ids,
                            "reason",
                            reason);
        }
        if (event instanceof ApiEvent.StatusUpdate update && update.taskStatus().equals("TASK_FAILED")) {
            return entry("task-failed", "task", update.taskId(), "host", update.host(), "reason", update.message());
        }
        if (event instanceof ApiEvent.SchedulerRegistered registered) {
            return entry("scheduler-registered", "framework", registered.frameworkId());
        }
        return Optional.empty();
    }

    private static Optional<LogEntry> entry(String kind, String... fields) {
        return Optional.of(new LogEntry(kind, fields));
    }

    private static String apps(ApiEvent.Plan plan) {
        return plan.steps().stream()
                .flatMap(step -> step.actions().stream())
                .map(DeploymentInfo.Action::app)
                .map(String::valueOf)
                .distinct()
                .collect(Collectors.joining(", "));
    }
}
