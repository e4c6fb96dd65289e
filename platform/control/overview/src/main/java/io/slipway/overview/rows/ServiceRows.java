package io.slipway.overview.rows;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.client.Overview;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.DeploymentInfo;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.NodeCoverage;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.QueueItem;
import io.slipway.marathonapi.QueueJson;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.ServiceLabels;
import io.slipway.marathonapi.Timestamps;
import io.slipway.mesosapi.HealthReport;
import io.slipway.overview.list.Row;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.Failure;
import io.slipway.scheduler.instance.ImageVolumes;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.release.Release;
import io.slipway.scheduler.snapshot.SchedulerSnapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Apps, pods and groups, as of one snapshot of the scheduler. */
public final class ServiceRows {
    /** The most agents whose offers are explained. */
    private static final int OFFERS_MAX = 100;

    /** The most services that the row of a group names. */
    private static final int MEMBERS_MAX = 8;

    private final SchedulerSnapshot snapshot;
    private final Instant now;
    private final Map<PathId, ServiceStatus> changes = new HashMap<>();
    private final Map<PathId, Release> releases = new HashMap<>();

    /** The rows of this snapshot. */
    public ServiceRows(SchedulerSnapshot snapshot) {
        this.snapshot = snapshot;
        this.now = snapshot.clock().now();
        snapshot.active()
                .forEach(deployment -> deployment.affected().forEach(id -> changes.put(id, ServiceStatus.DEPLOYING)));
        for (Release release : snapshot.releases()) {
            if (!release.status().state().isEnd()) {
                for (PathId id : release.plan().apps().keySet()) {
                    changes.put(id, ServiceStatus.RELEASING);
                    releases.put(id, release);
                }
            }
        }
    }

    static RunSpec find(SchedulerSnapshot snapshot, PathId id) {
        return (id.isRoot() ? Optional.<RunSpec>empty() : snapshot.root().runSpec(id))
                .orElseThrow(() -> new ApiError(404, "There is no service " + id + ". It may have been deleted."));
    }

    /** Visits all apps and pods in a group and below it. */
    public static void visit(Group group, Consumer<RunSpec> visitor) {
        group.apps().values().forEach(visitor);
        group.pods().values().forEach(visitor);
        group.groups().values().forEach(child -> visit(child, visitor));
    }

    private Group group(PathId id) {
        return snapshot.root().group(id).orElseThrow(() -> ApiError.unknownGroup(id));
    }

    private Service service(RunSpec spec) {
        return Service.of(snapshot, spec, changes.get(spec.id()), now);
    }

    /**
     * All apps and pods in a group and below it that have these labels. @throws ApiError 404 for an unknown group
     */
    public List<Row> below(PathId group, Predicate<Map<String, String>> labels) {
        List<Row> rows = new ArrayList<>();
        visit(group(group), spec -> {
            if (labels.test(spec.labels())) {
                rows.add(row(service(spec)));
            }
        });
        return rows;
    }

    /** The number of apps, and of their running tasks. */
    public ObjectNode counts() {
        Set<PathId> apps = snapshot.root().allApps().keySet();
        long running = apps.stream()
                .flatMap(id -> snapshot.instances().getOrDefault(id, List.of()).stream())
                .filter(instance -> instance.condition() == Condition.RUNNING)
                .count();
        return JsonCodec.PLAIN.tree(new Overview.Counts(apps.size(), running));
    }

    /** The apps and pods of a group, and its groups with their totals. @throws ApiError 404 for an unknown group */
    public List<Row> children(PathId id) {
        Group group = group(id);
        List<Row> rows = new ArrayList<>();
        group.groups().values().forEach(child -> rows.add(folder(child)));
        group.apps().values().forEach(app -> rows.add(row(service(app))));
        group.pods().values().forEach(pod -> rows.add(row(service(pod))));
        return rows;
    }

    private Row folder(Group group) {
        List<Service> services = new ArrayList<>();
        visit(group, spec -> services.add(service(spec)));
        ServiceStatus worst = services.stream()
                .map(Service::status)
                .min(Comparator.naturalOrder())
                .orElse(ServiceStatus.STOPPED);
        return new Row(
                group.id().toString(),
                worst.text(),
                "",
                columns(worst, services, group.version()),
                json -> members(json, services)
                        .put("kind", "group")
                        .put("services", services.size())
                        .put(
                                "withStatus",
                                services.stream()
                                        .filter(one -> one.status() == worst)
                                        .count()));
    }

    private static ObjectNode members(ObjectNode json, List<Service> services) {
        List<Service> worst = services.stream()
                .sorted(Comparator.comparing(Service::status)
                        .thenComparing(one -> one.spec().id()))
                .limit(MEMBERS_MAX)
                .toList();
        return json.set(
                "members",
                Json.array(
                        worst,
                        one -> Json.object()
                                .put("id", one.spec().id().toString())
                                .put("status", one.status().text())));
    }

    private static Map<String, Object> columns(ServiceStatus status, List<Service> services, Instant changed) {
        long ready = 0;
        long instances = 0;
        double cpus = 0;
        double mem = 0;
        double disk = 0;
        for (Service service : services) {
            ready += Math.min(service.ready(), service.wanted()); // a canary must not hide a missing instance
            instances += service.wanted();
            Service.Needs each = service.needs();
            cpus += each.cpus() * service.wanted();
            mem += each.mem() * service.wanted();
            disk += each.disk() * service.wanted();
        }
        return Map.of(
                "severity",
                status.severity(),
                "ready",
                ready,
                "instances",
                instances,
                "cpus",
                cpus,
                "mem",
                mem,
                "disk",
                disk,
                "changed",
                changed);
    }

    private Row row(Service service) {
        RunSpec spec = service.spec();
        String source = spec.labels().containsKey("DCOS_PACKAGE_NAME")
                ? spec.labels().get("DCOS_PACKAGE_NAME") + " " + spec.labels().getOrDefault("DCOS_PACKAGE_VERSION", "")
                : String.join(", ", spec.images());
        return new Row(
                spec.id().toString(),
                service.status().text(),
                source,
                columns(service.status(), List.of(service), spec.version()),
                json -> state(json, service)
                        .put("kind", spec instanceof PodDefinition ? "pod" : "app")
                        .put("version", Timestamps.format(spec.version()))
                        .put("source", source)
                        .put("waiting", service.waiting())
                        .put("broken", service.broken())
                        .put("serviceName", ServiceLabels.name(spec.labels())));
    }

    /** Adds the fields that commands read, and those of a running release. */
    private ObjectNode state(ObjectNode json, Service service) {
        RunSpec spec = service.spec();
        Optional<Release> release = Optional.ofNullable(releases.get(spec.id()));
        Optional<Progress> progress =
                release.map(one -> Progress.of(spec, snapshot.instances().getOrDefault(spec.id(), List.of()), one));
        json.put("release", release.map(Release::id).orElse(null));

        return json.setAll(JsonCodec.PLAIN.tree(new Overview.Service(
                spec.id().toString(),
                service.status().text(),
                reason(service),
                progress.map(Progress::text).orElse(""),
                progress.map(Progress::isHeld))));
    }

    /** Why it has its status, if that is a problem. */
    private String reason(Service service) {
        PathId id = service.spec().id();
        return switch (service.status()) {
            case FAILING ->
                snapshot.lastFailure(id)
                        .map(failure -> "the last task has ended: " + failure.message())
                        .orElse("");
            case WAITING ->
                drained(id)
                        + snapshot.queued(id)
                                .map(item -> String.join("; ", item.reasonsInWords()))
                                .orElse("");
            case UNAVAILABLE, DEGRADED ->
                snapshot.instances().getOrDefault(id, List.of()).stream()
                        .map(ServiceRows::problem)
                        .flatMap(Optional::stream)
                        .findFirst()
                        .orElse("");
            case STARTING, DEPLOYING, RELEASING ->
                snapshot.instances().getOrDefault(id, List.of()).stream()
                        .filter(one -> service.spec().hasHealthChecks()
                                && one.condition() == Condition.RUNNING
                                && !Boolean.TRUE.equals(one.placed().healthy()))
                        .map(one -> one.placed().message())
                        .filter(message -> !message.isEmpty())
                        .findFirst()
                        .orElse("");
            default -> "";
        };
    }

    private String drained(PathId id) {
        return snapshot.failures().getOrDefault(id, List.of()).stream()
                .limit(1)
                .filter(failure -> failure.isByDrain()
                        && snapshot.instances().getOrDefault(id, List.of()).stream()
                                .anyMatch(one -> one.isWaiting()
                                        && failure.taskId()
                                                .value()
                                                .startsWith(one.id().value())))
                .map(failure -> "the drain of " + failure.host() + " has stopped it; ")
                .findFirst()
                .orElse("");
    }

    private static Optional<String> problem(Instance instance) {
        if (instance.run() == null) {
            return Optional.empty();
        }
        String host = instance.placed().hostname();
        if (instance.condition().isUnreachable()) {
            return Optional.of("node " + host + " is unreachable");
        }
        HealthReport health = instance.placed().health();
        String cause = health == null || health.lastFailureCause() == null ? "" : ": " + health.lastFailureCause();
        return Boolean.FALSE.equals(instance.placed().healthy())
                ? Optional.of("the health check fails on " + host + cause)
                : Optional.empty();
    }

    /**
     * The row of one app or pod, with its queue entry, deployments and failures. @throws ApiError 404 if unknown
     */
    public ObjectNode details(PathId id) {
        RunSpec spec = find(snapshot, id);
        ObjectNode json = row(service(spec))
                .json()
                .put("framework", snapshot.frameworkId().orElse(""))
                .put("configuredAt", Timestamps.format(spec.versionInfo().lastConfigChangeAt()))
                .put("resident", spec.isResident())
                .put(
                        "mountsData",
                        DataUse.of(spec).bindsToNodes()
                                || !ImageVolumes.of(spec, snapshot.volumes()).isEmpty());
        json.put("ended", snapshot.ended(spec));
        snapshot.coverage(spec).ifPresent(coverage -> json.set(NodeCoverage.FIELD, coverage.json()));
        snapshot.queued(id).ifPresent(item -> json.set("queue", queue(item)));
        json.set(
                "deployments",
                Json.array(
                        changes.containsKey(id)
                                ? deployments(one -> one.affectedApps().contains(id))
                                : List.<ObjectNode>of(),
                        one -> one));
        return json.set("failures", Json.array(snapshot.failures().getOrDefault(id, List.of()), ServiceRows::failure));
    }

    private static ObjectNode queue(QueueItem item) {
        List<QueueItem.UnusedOffer> offers =
                item.lastUnusedOffers().stream().limit(OFFERS_MAX).toList();
        QueueItem shorter = new QueueItem(
                item.app(),
                item.count(),
                item.timeLeft(),
                item.overdue(),
                item.since(),
                item.summary(),
                offers,
                item.waitReasons());
        return QueueJson.write(shorter, true).remove(List.of("app", "pod"));
    }

    private static ObjectNode failure(Failure failure) {
        return Json.object()
                .put("task", failure.taskId().value())
                .put("agent", failure.agentId() == null ? "" : failure.agentId().value())
                .put("host", failure.host())
                .put("message", (failure.isByDrain() ? "its node was drained; " : "") + failure.message())
                .put("exitCode", failure.exitCode())
                .put("preempted", failure.isPreemption())
                .put("version", Timestamps.format(failure.version()))
                .put("time", failure.timestamp().toString());
    }

    /** Running deployments, each with its first few services and reasons. */
    public List<ObjectNode> deployments(Predicate<DeploymentInfo> wanted) {
        if (snapshot.active().isEmpty()) {
            return List.of();
        }
        return snapshot.deployments().stream()
                .filter(wanted)
                .map(one -> {
                    ObjectNode json = Json.object()
                            .put("id", one.id())
                            .put("since", one.version().toString())
                            .put("step", one.currentStep())
                            .put("steps", one.totalSteps())
                            .put("serviceCount", one.affectedApps().size());
                    json.set(
                            "services",
                            Json.texts(one.affectedApps().stream()
                                    .sorted()
                                    .limit(5)
                                    .toList()));
                    json.put("creates", creates(one));
                    json.set(
                            "reasons",
                            Json.texts(one.reasonsInWords().stream().limit(10).toList()));
                    return json;
                })
                .toList();
    }

    /** Whether it adds a service, which a rollback deletes. */
    private static boolean creates(DeploymentInfo deployment) {
        return deployment.steps().stream()
                .flatMap(step -> step.actions().stream())
                .anyMatch(action -> action.action().name().startsWith("Start"));
    }
}
