package io.slipway.agent.task;

import io.slipway.agent.checkpoint.ReportRecord;
import io.slipway.agent.checkpoint.TaskRecord;
import io.slipway.agent.container.Container;
import io.slipway.agent.container.ContainerExit;
import io.slipway.agent.status.Reports;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Bytes;
import io.slipway.mesosapi.CheckResults;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.ExecutorId;
import io.slipway.mesosapi.ExecutorInfo;
import io.slipway.mesosapi.HealthReport;
import io.slipway.mesosapi.ImageVolume;
import io.slipway.mesosapi.TaskFile;
import io.slipway.mesosapi.TaskOptions;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.agent.TaskNetworks;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the states of one task to its framework, the log, the metrics and the events. Owner: the agent's loop. */
final class TaskReports {
    private static final Logger LOG = LoggerFactory.getLogger(TaskReports.class);

    private final TaskRecord record;
    private final AgentId agentId;
    private final TaskServices services;
    private final Reports reports;
    private final TaskImageVolumes imageVolumes;
    private boolean silent;
    private int restarts;
    private CheckResults results;

    /** @param before the reports when the agent was last restarted */
    TaskReports(
            TaskRecord record,
            AgentId agentId,
            ReportRecord before,
            TaskServices services,
            Reports.Outlet outlet,
            TaskImageVolumes imageVolumes) {
        this.imageVolumes = imageVolumes;
        this.record = record;
        this.agentId = agentId;
        this.services = services;
        this.reports = new Reports(
                record.frameworkId(), record.task().taskId(), record.containerId(), before, services.loop(), outlet);
        this.restarts =
                before.pending().stream().mapToInt(TaskStatus::restarts).max().orElse(0);
        TaskStatus latest = reports.latest();
        this.results = latest == null ? CheckResults.before(record.task().options()) : latest.checks();
    }

    /** @param launched the task's container, if it was started */
    void report(TaskAction.Report report, @Nullable Container launched) {
        Map<String, String> labels = Optional.ofNullable(launched)
                .flatMap(Container::image)
                .map(image -> Map.of(ContainerInfo.IMAGE_LABEL, image))
                .orElse(Map.of());
        report(report, launched, labels);
    }

    /** Reports that the agent has started the task again after {@code exit}. */
    void restarted(ContainerExit exit, String cause, @Nullable HealthReport health, @Nullable Container launched) {
        restarts++;
        String message = cause + "; restarted by its agent, which had no master"
                + (restarts > 1 ? " (" + restarts + " times)" : "");
        LOG.warn("task {}: {}", record.task().taskId(), message);
        services.metrics().count("agent.tasks.restarted");
        services.events().log("task-restarted", "task", record.task().taskId().value(), "reason", message);
        results = CheckResults.before(record.task().options());
        report(
                new TaskAction.Report(TaskState.TASK_RUNNING, null, message, exit.code(), health, true),
                launched,
                Map.of(TaskStatus.RESTARTS_LABEL, String.valueOf(restarts)));
    }

    private void report(TaskAction.Report report, @Nullable Container launched, Map<String, String> labels) {
        TaskStatus status = new TaskStatus(
                record.task().taskId(),
                report.state(),
                launched != null ? TaskStatus.Source.SOURCE_EXECUTOR : TaskStatus.Source.SOURCE_AGENT,
                report.reason(),
                report.message(),
                agentId,
                services.loop().clock().now(),
                report.acknowledged() ? services.ids().uuid() : null,
                report.health() == null ? null : report.health().alive(),
                report.health(),
                report.exitCode(),
                record.containerId(),
                results,
                new TaskStatus.Attached(executor(), Bytes.NONE, withOwnLabels(labels, record.containerId(), launched)));
        if (report.state().terminal()) {
            recordEnd(status);
        }
        if (!silent) {
            reports.report(status);
        }
    }

    /**
     * Reports an update of the task's executor, with what only the agent can vouch for.
     *
     * @param saved runs when it is on disk
     */
    void forward(TaskStatus given, ContainerId container, Runnable saved) {
        TaskStatus status = new TaskStatus(
                given.taskId(),
                given.state(),
                TaskStatus.Source.SOURCE_EXECUTOR,
                given.reason(),
                given.message(),
                agentId,
                given.timestamp().equals(Instant.EPOCH)
                        ? services.loop().clock().now()
                        : given.timestamp(),
                given.uuid(),
                given.healthy(),
                given.check(),
                given.exitCode(),
                container,
                given.checks(),
                new TaskStatus.Attached(
                        executor(),
                        given.attached().data(),
                        withOwnLabels(given.attached().labels(), container, null)));
        if (status.state().terminal()) {
            recordEnd(status);
        }
        if (silent) {
            saved.run();
        } else {
            reports.reportOnce(status, saved);
        }
    }

    private @Nullable ExecutorId executor() {
        ExecutorInfo executor = record.task().executor();
        return executor == null ? null : executor.id();
    }

    /** An executor must not choose the address or the volumes, or it could get the clients or the data of others. */
    private Map<String, String> withOwnLabels(
            Map<String, String> labels, ContainerId container, @Nullable Container launched) {
        Map<String, String> all = new HashMap<>(labels);
        all.remove(TaskNetworks.ADDRESS_LABEL);
        all.keySet().removeIf(ImageVolume::isLabel);
        imageVolumes.all().stream().map(ImageVolume::label).forEach(label -> all.put(label.getKey(), label.getValue()));
        services.networks()
                .lease(container)
                .map(TaskNetworks.Lease::address)
                .or(() -> Optional.ofNullable(launched).flatMap(Container::atGateway))
                .ifPresent(address -> all.put(TaskNetworks.ADDRESS_LABEL, address));
        return all;
    }

    private void recordEnd(TaskStatus report) {
        services.networks().ended(record.containerId());
        String state = report.state().name();
        LOG.info("task {} is {}: {}", record.task().taskId(), state, report.message());
        services.metrics().count("agent.tasks.ended", "state", state);
        services.events()
                .log(
                        "task-ended",
                        "task",
                        record.task().taskId().value(),
                        "framework",
                        record.frameworkId().value(),
                        "state",
                        state,
                        "reason",
                        report.message());
    }

    /** The results of the task's checks, which every report has. */
    CheckResults results() {
        return results;
    }

    void setResults(CheckResults now) {
        results = now;
    }

    /** Stops sending to the framework. */
    void silence() {
        silent = true;
        reports.close();
    }

    boolean isSilent() {
        return silent;
    }

    /** The latest report, or null when there is none yet. */
    @Nullable
    TaskStatus latest() {
        return reports.latest();
    }

    /** The latest report, or TASK_STAGING when there is none yet. */
    TaskStatus latestOrStaging() {
        @Nullable TaskStatus latest = reports.latest();
        return latest != null
                ? latest
                : TaskStatus.of(
                                record.task().taskId(),
                                TaskState.TASK_STAGING,
                                TaskStatus.Source.SOURCE_AGENT,
                                record.accepted())
                        .on(agentId);
    }

    /** The task as the agent reports it when it registers. */
    FromAgent.RunningTask running() {
        TaskOptions options = record.task().options();
        List<TaskFile> files =
                options.files().stream().map(TaskFile::withoutContent).toList();
        return new FromAgent.RunningTask(
                record.frameworkId(), record.task().with(options.withFiles(files)), latestOrStaging());
    }

    void acknowledge(UUID uuid) {
        reports.acknowledge(uuid);
    }

    void connected() {
        reports.connected();
    }

    void disconnected() {
        reports.disconnected();
    }

    /** Stops sending; reports that are not acknowledged stay on disk. */
    void close() {
        reports.close();
    }

    /** Whether the task has ended and its framework has acknowledged that. */
    boolean finished() {
        return reports.finished();
    }
}
