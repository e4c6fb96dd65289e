package io.slipway.problems;

import io.slipway.endpoints.UsageFeed;
import io.slipway.jobs.state.JobEntry;
import io.slipway.jobs.state.Run;
import io.slipway.master.view.AgentView;
import io.slipway.mesosapi.TaskOwner;
import io.slipway.resources.Resources;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.health.Space;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.metrics.Meter;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.metrics.Metrics.Sample;
import io.slipway.scheduler.snapshot.InstanceState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Metrics for each problem, app, job, node and volume. They are computed from the leader's last round when they are
 * scraped, so a series ends with its subject, and followers have none. Thread-safe.
 */
public final class ClusterMeters {
    /** All metrics. */
    public static final List<Meter> ALL = List.of(
            Meter.gauge("problems.open", "Problems in the list.", "severity"),
            Meter.gauge(
                    "problem.since.seconds",
                    "Unix time at which a listed problem started.",
                    "id",
                    "kind",
                    "severity",
                    "subject",
                    "path"),
            Meter.gauge("app.instances.wanted", "Instances that an app or pod should have.", "app"),
            Meter.gauge("app.instances.ready", "Instances that serve.", "app"),
            Meter.gauge("app.instances.waiting", "Instances that wait for a node or for their next launch.", "app"),
            Meter.gauge("app.instances.unhealthy", "Instances that fail a health check or are unreachable.", "app"),
            Meter.gauge(
                    "app.last.failure.seconds",
                    "Unix time at which a task of the present definition last failed.",
                    "app"),
            Meter.gauge("app.cpus.booked", "CPUs of all wanted instances.", "app"),
            Meter.gauge("app.memory.booked.bytes", "Memory of all wanted instances.", "app"),
            Meter.gauge("app.cpus.used", "CPUs that the tasks of an app or pod use.", "app"),
            Meter.gauge("app.memory.used.bytes", "Memory that the tasks of an app or pod use.", "app"),
            Meter.gauge("job.failing", "1 if a job has failed since its last success, else 0.", "job_id"),
            Meter.gauge("job.runs.active", "Runs of a job that have not ended.", "job_id"),
            Meter.gauge("job.runs.ended", "Runs since the job was created: success or failed.", "job_id", "outcome"),
            Meter.gauge("job.last.success.seconds", "Unix time at which the last successful run ended.", "job_id"),
            Meter.gauge("job.last.failure.seconds", "Unix time at which the last failed run ended.", "job_id"),
            Meter.gauge("job.last.duration.seconds", "Time from creation to end of the last successful run.", "job_id"),
            Meter.gauge("node.up", "0 while a node does not answer the leader, else 1.", "node", "role"),
            Meter.gauge("health.unit.healthy", "1 while a health unit of a node is healthy, else 0.", "node", "unit"),
            Meter.gauge("node.cpus", "CPUs that an agent has for tasks.", "node"),
            Meter.gauge("node.cpus.booked", "CPUs that the tasks of an agent have booked.", "node"),
            Meter.gauge("node.cpus.used", "CPUs that the tasks of an agent use.", "node"),
            Meter.gauge("node.memory.bytes", "Memory that an agent has for tasks.", "node"),
            Meter.gauge("node.memory.booked.bytes", "Memory that the tasks of an agent have booked.", "node"),
            Meter.gauge("node.memory.used.bytes", "Memory that the tasks of an agent use.", "node"),
            Meter.gauge("node.disk.free.bytes", "Free space on a disk that a master or agent uses.", "node", "mount"),
            Meter.gauge("node.disk.size.bytes", "Size of a disk that a master or agent uses.", "node", "mount"),
            Meter.gauge("volume.used.bytes", "Disk space that a persistent volume takes.", "node", "app", "volume"),
            Meter.gauge(
                    "volume.size.bytes", "Size of a persistent volume in its definition.", "node", "app", "volume"));

    private final Supplier<Optional<Inspection>> latest;

    ClusterMeters(Supplier<Optional<Inspection>> latest) {
        this.latest = latest;
    }

    void register(Metrics metrics, UsageFeed usage) {
        metrics.declare(ALL);
        registerProblems(metrics);
        registerApps(metrics, usage);
        registerJobs(metrics);
        registerNodes(metrics, usage);
    }

    private void registerProblems(Metrics metrics) {
        metrics.gauges(
                "problems.open",
                of(all -> Stream.of(Problem.Severity.values())
                        .map(severity -> Sample.of(
                                (double) all.list().problems().stream()
                                        .filter(one -> one.severity() == severity)
                                        .count(),
                                "severity",
                                severity.text()))));
        metrics.gauges(
                "problem.since.seconds",
                of(all -> all.list().problems().stream().map(ClusterMeters::sample)));
    }

    private void registerApps(Metrics metrics, UsageFeed usage) {
        metrics.gauges("app.instances.wanted", apps(AppState::wanted));
        metrics.gauges("app.instances.ready", apps(app -> app.count(InstanceState.READY)));
        metrics.gauges("app.instances.waiting", apps(app -> app.count(InstanceState.WAITING)));
        metrics.gauges(
                "app.instances.unhealthy",
                apps(app -> app.count(InstanceState.UNHEALTHY) + app.count(InstanceState.UNREACHABLE)));
        metrics.gauges(
                "app.last.failure.seconds",
                apps(app -> seconds(
                        app.failures().isEmpty() ? null : app.failures().get(0).timestamp())));
        metrics.gauges(
                "app.cpus.booked",
                apps(app -> app.wanted() * app.spec().resources().amount(Resources.CPUS)));
        metrics.gauges(
                "app.memory.booked.bytes",
                apps(app -> app.wanted() * memory(app.spec().resources())));
        metrics.gauges(
                "app.cpus.used",
                apps(app -> used(usage.services().get(app.spec().id()), UsageFeed.Usage::cpus)));
        metrics.gauges(
                "app.memory.used.bytes",
                apps(app -> used(usage.services().get(app.spec().id()), UsageFeed.Usage::memoryBytes)));
    }

    private void registerJobs(Metrics metrics) {
        metrics.gauges("job.failing", of(ClusterMeters::failingJobs));
        metrics.gauges("job.runs.active", jobs(job -> job.runs().size()));
        metrics.gauges("job.runs.ended", of(all -> all.jobs().stream().flatMap(ClusterMeters::outcomes)));
        metrics.gauges(
                "job.last.success.seconds", jobs(job -> seconds(job.history().lastSuccessAt())));
        metrics.gauges(
                "job.last.failure.seconds", jobs(job -> seconds(job.history().lastFailureAt())));
        metrics.gauges("job.last.duration.seconds", jobs(ClusterMeters::lastDuration));
    }

    private void registerNodes(Metrics metrics, UsageFeed usage) {
        metrics.gauges(
                "node.up",
                of(all -> all.nodes().health().stream()
                        .map(node -> Sample.of(
                                node.answered() || node.healthy() ? 1 : 0, "node", node.ip(), "role", node.role()))));
        metrics.gauges(
                "health.unit.healthy",
                units((node, unit) -> Stream.of(Sample.of(unit.healthy() ? 1 : 0, "node", node, "unit", unit.id()))));
        metrics.gauges("node.cpus", agents(agent -> agent.info().resources().amount(Resources.CPUS)));
        metrics.gauges("node.cpus.booked", agents(agent -> agent.used().amount(Resources.CPUS)));
        metrics.gauges(
                "node.cpus.used",
                agents(agent -> used(usage.nodes().get(agent.id().value()), UsageFeed.Usage::cpus)));
        metrics.gauges("node.memory.bytes", agents(agent -> memory(agent.info().resources())));
        metrics.gauges("node.memory.booked.bytes", agents(agent -> memory(agent.used())));
        metrics.gauges(
                "node.memory.used.bytes",
                agents(agent -> used(usage.nodes().get(agent.id().value()), UsageFeed.Usage::memoryBytes)));
        metrics.gauges("node.disk.free.bytes", disks(Space::freeBytes));
        metrics.gauges("node.disk.size.bytes", disks(Space::sizeBytes));
        metrics.gauges("volume.used.bytes", volumes(Space::usedBytes));
        metrics.gauges("volume.size.bytes", volumes(Space::sizeBytes));
    }

    /** Of several processes on one machine the lowest value counts. */
    private Supplier<List<Sample>> of(Function<Inspection, Stream<Sample>> samples) {
        return of(samples, Math::min);
    }

    /** Unknown values have no series. */
    private Supplier<List<Sample>> of(Function<Inspection, Stream<Sample>> samples, BinaryOperator<Double> merge) {
        return () -> latest.get().stream()
                .flatMap(samples)
                .filter(sample -> !Double.isNaN(sample.value()))
                .collect(Collectors.toMap(Sample::tags, Sample::value, merge))
                .entrySet()
                .stream()
                .map(series -> new Sample(series.getValue(), series.getKey()))
                .toList();
    }

    private Supplier<List<Sample>> apps(ToDoubleFunction<AppState> value) {
        return of(all -> all.apps().stream()
                .map(app -> Sample.of(
                        value.applyAsDouble(app), "app", app.spec().id().toString())));
    }

    private static Stream<Sample> failingJobs(Inspection all) {
        return all.jobs().stream()
                .map(job -> Sample.of(
                        JobProblems.failure(job, all.list().at()).isPresent() ? 1 : 0,
                        "job_id",
                        job.job().id()));
    }

    private Supplier<List<Sample>> jobs(ToDoubleFunction<JobEntry> value) {
        return of(all -> all.jobs().stream()
                .map(job ->
                        Sample.of(value.applyAsDouble(job), "job_id", job.job().id())));
    }

    private Supplier<List<Sample>> agents(ToDoubleFunction<AgentView> value) {
        return of(
                all -> all.nodes().agents().stream()
                        .map(agent -> Sample.of(
                                value.applyAsDouble(agent), "node", agent.info().hostname())),
                Double::sum);
    }

    private Supplier<List<Sample>> units(BiFunction<String, UnitHealth, Stream<Sample>> samples) {
        return of(all -> all.nodes().health().stream()
                .flatMap(node -> node.units().stream().flatMap(unit -> samples.apply(node.ip(), unit))));
    }

    private Supplier<List<Sample>> disks(ToDoubleFunction<Space> value) {
        return units((node, unit) -> unit.spaces().stream()
                .filter(Space::isDisk)
                .map(disk -> Sample.of(value.applyAsDouble(disk), "node", node, "mount", disk.name())));
    }

    private Supplier<List<Sample>> volumes(ToDoubleFunction<Space> value) {
        return units((node, unit) -> unit.spaces().stream()
                .filter(space -> !space.isDisk())
                .map(volume -> Sample.of(
                        value.applyAsDouble(volume),
                        "node",
                        node,
                        "app",
                        TaskOwner.ofTask(volume.task()).map(TaskOwner::path).orElse(""),
                        "volume",
                        volume.name())));
    }

    private static Sample sample(Problem problem) {
        return Sample.of(
                seconds(problem.since()),
                "id",
                problem.id(),
                "kind",
                problem.kind(),
                "severity",
                problem.severity().text(),
                "subject",
                problem.subject(),
                "path",
                problem.path());
    }

    private static Stream<Sample> outcomes(JobEntry job) {
        String id = job.job().id();
        return Stream.of(
                Sample.of((double) job.history().successCount(), "job_id", id, "outcome", "success"),
                Sample.of((double) job.history().failureCount(), "job_id", id, "outcome", "failed"));
    }

    private static double lastDuration(JobEntry job) {
        List<Run> runs = job.history().successful();
        if (runs.isEmpty()) {
            return Double.NaN;
        }
        Run last = runs.get(runs.size() - 1);
        return Duration.between(last.createdAt(), JobProblems.end(last).at()).toMillis() / 1000.0;
    }

    private static double used(UsageFeed.@Nullable Usage usage, ToDoubleFunction<UsageFeed.Usage> part) {
        return usage == null ? Double.NaN : part.applyAsDouble(usage);
    }

    private static double memory(Resources resources) {
        return resources.amount(Resources.MEM) * (1 << 20);
    }

    private static double seconds(@Nullable Instant time) {
        return time == null ? Double.NaN : time.toEpochMilli() / 1000.0;
    }
}
