package io.slipway.scheduler.snapshot;

import io.slipway.http.paths.Sight;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.DeploymentInfo;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.NodeCoverage;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.PodInstance;
import io.slipway.marathonapi.QueueItem;
import io.slipway.marathonapi.ReadinessResult;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Task;
import io.slipway.marathonapi.TaskFailure;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.Headroom;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.mesosapi.TaskId;
import io.slipway.runtime.codes.WaitCode;
import io.slipway.runtime.codes.WaitReason;
import io.slipway.runtime.collections.PersistentMap;
import io.slipway.runtime.time.Clock;
import io.slipway.scheduler.deployment.Deployment;
import io.slipway.scheduler.deployment.ScaleRules;
import io.slipway.scheduler.group.GroupHistory;
import io.slipway.scheduler.health.Serving;
import io.slipway.scheduler.instance.Endings;
import io.slipway.scheduler.instance.Failure;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.offers.OfferStats;
import io.slipway.scheduler.offers.WithheldOffers;
import io.slipway.scheduler.release.Release;
import io.slipway.scheduler.release.Split;
import io.slipway.scheduler.release.Stage;
import io.slipway.scheduler.state.SchedulerCore;
import java.time.Duration;
import java.time.Instant;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The published state of the scheduler. Immutable: it shares immutable data with the core, and computes API views only
 * on request.
 *
 * @param trees all versions of apps and groups, newest first
 * @param versions the versions of each app, newest first
 * @param instances the instances of each app, by index
 * @param active the active deployments
 * @param stats the offer statistics of waiting apps
 * @param delays until when launches of these apps are delayed
 * @param obstacles why instances must not stop for their new version yet, or have no room on their node
 * @param preemptions what preemption does for waiting apps, by their ids
 * @param master returns why offers are withheld, on request
 * @param clock the current time, for durations in views
 */
public record SchedulerSnapshot(
        List<VolumeLocation> volumes,
        Instant takenAt,
        List<Group> trees,
        PersistentMap<PathId, List<RunSpec>> versions,
        PersistentMap<PathId, List<Instance>> instances,
        Map<PathId, List<Failure>> failures,
        List<Deployment> active,
        List<Release> releases,
        Map<PathId, OfferStats> stats,
        Map<PathId, Instant> delays,
        Map<InstanceId, String> obstacles,
        Map<String, String> preemptions,
        @Nullable FrameworkId framework,
        SchedulerGateway master,
        Clock clock)
        implements Snapshot {
    private static final int OBSTACLES_MAX = 20;

    /** Takes a snapshot of the current state. Owner thread only. */
    public static SchedulerSnapshot of(
            SchedulerCore core,
            Map<PathId, OfferStats> stats,
            Map<PathId, Instant> delays,
            Map<InstanceId, String> obstacles,
            Map<String, String> preemptions,
            SchedulerGateway master,
            Clock clock) {
        return new SchedulerSnapshot(
                core.volumeTable().kept(),
                clock.now(),
                core.trees().trees(),
                core.trees().versions(),
                core.instances().byApp(),
                core.failures(),
                core.deployments(),
                core.releases().all(),
                Map.copyOf(stats),
                Map.copyOf(delays),
                Map.copyOf(obstacles),
                preemptions,
                core.frameworkId(),
                master,
                clock);
    }

    /** A deployment only names its apps, and may lock the caller's. A release has commands, which may be of any app. */
    @Override
    public SchedulerSnapshot within(Sight sight) {
        if (!sight.isLimited()) {
            return this;
        }
        Predicate<PathId> seen = id -> !id.isRoot() && sight.sees(id.segments().get(0));
        Group ownRoot = only(root(), seen);
        List<Group> ownTrees = new AbstractList<>() { // most requests only need the first
                    @Override
                    public Group get(int index) {
                        return index == 0 ? ownRoot : only(trees.get(index), seen);
                    }

                    @Override
                    public int size() {
                        return trees.size();
                    }
                };
        return new SchedulerSnapshot(
                volumes.stream().filter(one -> seen.test(one.app())).toList(),
                takenAt,
                ownTrees,
                only(versions, seen),
                only(instances, seen),
                only(failures, seen),
                active.stream()
                        .filter(deployment -> deployment.affected().stream().anyMatch(seen))
                        .toList(),
                releases.stream()
                        .filter(release ->
                                release.plan().apps().keySet().stream().allMatch(seen))
                        .toList(),
                stats,
                delays,
                obstacles,
                preemptions,
                framework,
                master,
                clock);
    }

    private static Group only(Group root, Predicate<PathId> seen) {
        return root.withApps(only(root.apps(), seen))
                .withPods(only(root.pods(), seen))
                .withGroups(only(root.groups(), seen));
    }

    private static <V> PersistentMap<PathId, V> only(Map<PathId, V> all, Predicate<PathId> seen) {
        return PersistentMap.<PathId, V>copyOf(all.entrySet().stream()
                .filter(entry -> seen.test(entry.getKey()))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    @Override
    public Group root() {
        return trees.get(0);
    }

    private Optional<AppDefinition> app(PathId id) {
        return id.isRoot() ? Optional.empty() : root().app(id);
    }

    @Override
    public List<Task> tasks(PathId app) {
        AppDefinition definition = app(app).orElse(null);
        List<Failure> failed = failures.getOrDefault(app, List.of());
        Instant now = clock.now();
        return instances.getOrDefault(app, List.of()).stream()
                .filter(instance -> instance.run() != null)
                .map(instance -> TaskViews.task(instance, definition, failed, now))
                .toList();
    }

    @Override
    public Optional<Task> task(String id) {
        return id.isEmpty()
                ? Optional.empty()
                : InstanceId.ofTask(new TaskId(id))
                        .flatMap(ref -> tasks(ref.instance().app()).stream()
                                .filter(task -> task.id().equals(id))
                                .findFirst());
    }

    @Override
    public Optional<TaskFailure> lastFailure(PathId app) {
        return failures.getOrDefault(app, List.of()).stream().findFirst().map(TaskViews::failure);
    }

    @Override
    public List<ReadinessResult> readiness(PathId app) {
        List<ReadinessResult> results = lastReadiness(app);
        return results.isEmpty() || active.stream().anyMatch(deployment -> deployment.affects(app))
                ? results
                : List.of();
    }

    private List<ReadinessResult> lastReadiness(PathId app) {
        return app(app).map(found -> TaskViews.readiness(found, instances.getOrDefault(app, List.of())))
                .orElse(List.of());
    }

    @Override
    public Map<PathId, List<String>> deploymentsByApp() {
        Map<PathId, List<String>> ids = new HashMap<>();
        for (Deployment deployment : active) {
            deployment
                    .affected()
                    .forEach(app ->
                            ids.computeIfAbsent(app, _ -> new ArrayList<>()).add(deployment.id()));
        }
        return ids;
    }

    @Override
    public List<DeploymentInfo> deployments() {
        Map<PathId, List<WaitReason>> waiting = new LinkedHashMap<>();
        queue().forEach(item -> waiting.put(item.app().id(), item.waitReasons()));
        return active.stream()
                .map(deployment -> new DeploymentInfo(
                        deployment.id(),
                        deployment.version(),
                        deployment.affected(),
                        deployment.describe(),
                        deployment.describeCurrent().stream()
                                .map(one -> new DeploymentInfo.Action(
                                        one.action(), one.app(), one.pod(), lastReadiness(one.app())))
                                .toList(),
                        Math.min(
                                deployment.currentStep() + 1, deployment.steps().size()),
                        waitReasons(deployment, waiting)))
                .toList();
    }

    /** The deployment of a blue-green or canary release lasts as long as the release. */
    private List<WaitReason> waitReasons(Deployment deployment, Map<PathId, List<WaitReason>> waiting) {
        List<WaitReason> reasons = new ArrayList<>();
        for (Release release : releases) {
            Stage stage = release.status().stage();
            if (release.status().awaitsJobs() && release.status().deployments().contains(deployment.id())) {
                release.status()
                        .pendingJob()
                        .ifPresent(job -> reasons.add(new WaitReason(
                                WaitCode.RELEASE_JOB, "release " + release.id() + ": " + job.describe())));
            } else if (stage != null
                    && release.status().isStaged()
                    && release.status().deployments().contains(deployment.id())) {
                reasons.add(
                        new WaitReason(WaitCode.RELEASE_STAGE, "release " + release.id() + " is " + stage.describe()));
            }
        }
        reasons.addAll(WaitReasons.deployment(deployment, instances, waiting));
        for (PathId app : obstacles.isEmpty() ? Set.<PathId>of() : deployment.affected()) {
            obstaclesOf(instances.getOrDefault(app, List.of()), false)
                    .forEach(why -> reasons.add(new WaitReason(WaitCode.INSTANCE_HELD, app + ": " + why)));
        }
        return reasons;
    }

    @Override
    public List<QueueItem> queue() {
        List<QueueItem> queue = new ArrayList<>();
        WithheldOffers withheld = WithheldOffers.of(master, framework);
        instances.forEach((id, present) -> {
            List<Instance> waiting =
                    present.stream().filter(Instance::isWaiting).toList();
            Optional<RunSpec> app = root().runSpec(id);
            if (!waiting.isEmpty() && app.isPresent()) {
                queue.add(item(app.get(), present, waiting, withheld));
            }
        });
        return queue;
    }

    @Override
    public Optional<NodeCoverage> coverage(RunSpec spec) {
        return spec.isOnEveryNode()
                ? Optional.of(new NodeCoverage(
                        wanted(spec), obstaclesOf(instances.getOrDefault(spec.id(), List.of()), false)))
                : Optional.empty();
    }

    /** How many instances an app or pod should have now. */
    public int wanted(RunSpec spec) {
        return spec.isOnEveryNode()
                ? ScaleRules.wanted(spec, instances.getOrDefault(spec.id(), List.of()))
                : spec.instances() - ended(spec);
    }

    @Override
    public int ended(RunSpec spec) {
        return Endings.count(spec, instances.getOrDefault(spec.id(), List.of()));
    }

    @Override
    public boolean isSettled(Release release, PathId id) {
        Split split = Split.of(release).get(id);
        RunSpec app = root().runSpec(id).orElse(null);
        if (split == null || app == null) {
            return false;
        }
        List<Instance> all = instances.getOrDefault(id, List.of());
        boolean restarts = active.stream()
                .anyMatch(deployment ->
                        all.stream().anyMatch(one -> deployment.sentenced().contains(one.id())));
        long fresh = all.stream()
                .filter(one -> split.isNew(one) && Serving.isServing(app, one))
                .count();
        long old = all.stream()
                .filter(one -> !split.isNew(one) && Serving.isServing(split.old(), one))
                .count();
        return !restarts
                && fresh == split.wantedNew(app.instances())
                && old == split.wantedOld()
                && all.stream().filter(Instance::isActive).count() == fresh + old;
    }

    /** The first few, of those that wait or of those that do not. */
    private List<String> obstaclesOf(List<Instance> some, boolean waiting) {
        return some.stream()
                .filter(instance -> instance.isWaiting() == waiting)
                .flatMap(instance -> Stream.ofNullable(obstacles.get(instance.id())))
                .distinct()
                .limit(OBSTACLES_MAX)
                .toList();
    }

    /** The entry of one app or pod in the {@link #queue}. */
    public Optional<QueueItem> queued(PathId id) {
        List<Instance> present = instances.getOrDefault(id, List.of());
        List<Instance> waiting = present.stream().filter(Instance::isWaiting).toList();
        return root().runSpec(id)
                .filter(spec -> !waiting.isEmpty())
                .map(spec -> item(spec, present, waiting, WithheldOffers.of(master, framework)));
    }

    private QueueItem item(RunSpec app, List<Instance> present, List<Instance> waiting, WithheldOffers withheld) {
        Instant since =
                waiting.stream().map(Instance::since).min(Instant::compareTo).orElse(takenAt);
        Instant now = clock.now();
        OfferStats offerStats = stats.getOrDefault(app.id(), OfferStats.begin(since))
                .explainedBy(master.headroom().orElse(Headroom.NONE));
        Instant until = delays.get(app.id());
        Duration left = until == null || !until.isAfter(now) ? Duration.ZERO : Duration.between(now, until);
        return new QueueItem(
                app,
                waiting.size(),
                left,
                left.isZero(),
                since,
                offerStats.summary(),
                offerStats.unusedOffers(),
                left.isZero()
                        ? WaitReasons.withPreemption(
                                preemptions.get(app.id().toString()),
                                waiting,
                                failures.getOrDefault(app.id(), List.of()),
                                FullQuota.withWayOut(
                                        app,
                                        present,
                                        WaitReasons.waiting(
                                                app, present, obstaclesOf(waiting, true), offerStats, withheld, now)))
                        : WaitReasons.delayed(left, failures.getOrDefault(app.id(), List.of())));
    }

    @Override
    public List<Instant> appVersions(PathId app) {
        return versions.getOrDefault(app, List.of()).stream()
                .map(RunSpec::version)
                .toList();
    }

    @Override
    public Optional<RunSpec> specAt(PathId spec, Instant version) {
        return versions.getOrDefault(spec, List.of()).stream()
                .filter(definition -> definition.version().equals(version))
                .findFirst();
    }

    @Override
    public Optional<AppDefinition> appAt(PathId app, Instant version) {
        return specAt(app, version).filter(AppDefinition.class::isInstance).map(AppDefinition.class::cast);
    }

    @Override
    public List<PodInstance> podInstances(PathId pod) {
        return root().pod(pod)
                .map(present -> instances.getOrDefault(pod, List.of()).stream()
                        .map(instance -> PodViews.instance(
                                instance,
                                specAt(pod, instance.version())
                                        .filter(PodDefinition.class::isInstance)
                                        .map(PodDefinition.class::cast)
                                        .orElse(present)))
                        .toList())
                .orElse(List.of());
    }

    @Override
    public List<Instant> groupVersions(PathId group) {
        return GroupHistory.groupVersions(trees, group);
    }

    @Override
    public Optional<Group> groupAt(PathId group, Instant version) {
        return GroupHistory.groupAt(trees, group, version);
    }

    @Override
    public Optional<String> frameworkId() {
        return Optional.ofNullable(framework).map(FrameworkId::value);
    }
}
