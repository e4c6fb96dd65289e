package io.slipway.scheduler.state;

import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupChanges;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskId;
import io.slipway.replication.Core;
import io.slipway.runtime.collections.PersistentMap;
import io.slipway.scheduler.deployment.Answered;
import io.slipway.scheduler.deployment.Deployment;
import io.slipway.scheduler.group.TreeHistory;
import io.slipway.scheduler.instance.Failure;
import io.slipway.scheduler.instance.ImageVolumes;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceTable;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.instance.VolumeTable;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.journal.EntryCodec;
import io.slipway.scheduler.journal.SnapshotCodec;
import io.slipway.scheduler.release.PlannedJob;
import io.slipway.scheduler.release.Release;
import io.slipway.scheduler.release.ReleaseTable;
import io.slipway.scheduler.release.Split;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The scheduler's durable state: apps and groups with their history, deployments, releases, instances, failures,
 * volumes, and the framework's id. Only {@link #apply} and {@link #restore} change it. It also collects which apps and
 * deployments have changed, for the reconcile loop. Owner thread only.
 */
public final class SchedulerCore implements Core<Entry> {
    /** The maximum number of failures kept for each app. */
    static final int FAILURES_MAX = 20;

    /** The maximum number of answers kept for repeated requests. */
    static final int ANSWERED_MAX = 1_000;

    /** The maximum number of instances in one record of a snapshot. */
    private static final int INSTANCES_PER_RECORD = 10_000;

    private final TreeHistory trees = new TreeHistory();
    private final InstanceTable instances = new InstanceTable();
    private final Map<String, Deployment> deployments = new LinkedHashMap<>();
    /** The deployment that changes each app. There is at most one. */
    private final Map<PathId, String> deploymentOf = new HashMap<>();

    /** By key, oldest first. */
    private final Map<String, Answered> answered = new LinkedHashMap<>();

    private PersistentMap<PathId, List<Failure>> failures = PersistentMap.of();
    private final VolumeTable volumes = new VolumeTable();
    private final Map<TaskId, Entry.WriterAbandoned> writers = new LinkedHashMap<>();
    private final PinnedImages images = new PinnedImages();
    private final ReleaseTable releases = new ReleaseTable();
    private @Nullable FrameworkId frameworkId;
    private boolean rebalances;
    private Set<PathId> touchedApps = new HashSet<>();
    private Set<String> touchedDeployments = new HashSet<>();

    @Override
    public void apply(Entry entry) {
        switch (entry) {
            case Entry.InstancesPut put -> put.instances().forEach(this::put);
            case Entry.InstancesReported reported ->
                reported.changes()
                        .forEach(
                                change -> instances.get(change.id()).ifPresent(instance -> put(instance.with(change))));
            case Entry.InstanceRemoved removed -> {
                instances.get(removed.id()).ifPresent(instance -> touchedApps.add(instance.app()));
                instances.remove(removed.id());
            }
            case Entry.TreeChanged change -> change(change);
            case Entry.DeploymentStarted deployed -> {
                put(deployed.deployment().of(change(deployed.change())));
                remember(deployed.answered());
            }
            case Entry.DeploymentStepChanged moved ->
                deployment(moved.id()).ifPresent(deployment -> put(deployment.at(moved.step())));
            case Entry.DeploymentPut put -> {
                put(put.deployment());
                remember(put.answered());
            }
            case Entry.DeploymentRemoved removed -> remove(removed.id());
            case Entry.ImagePinned pin -> images.put(pin);
            case Entry.TaskFailed noted -> note(noted.failure());
            case Entry.VolumePut put -> volumes.put(put.volume());
            case Entry.VolumeRemoved removed -> volumes.remove(removed.persistenceId());
            case Entry.WriterAbandoned writer -> writers.put(writer.task(), writer);
            case Entry.WriterEnded ended -> writers.remove(ended.task());
            case Entry.FrameworkIdChanged known -> frameworkId = known.id();
            case Entry.GroupForgotten gone -> {
                trees.forget(gone.id());
                releases.forget(gone.id());
            }
            case Entry.RebalancingSet set -> rebalances = set.automatic();
            case Entry.ReleaseStarted started -> start(release(started));
            case Entry.ReleaseStatusChanged moved -> {
                releases.get(moved.id())
                        .ifPresent(release -> touchedApps.addAll(
                                release.status().awaitsJobs()
                                        ? release.plan().apps().keySet()
                                        : Split.of(release).keySet()));
                releases.updateStatus(moved.id(), moved.status());
            }
            case Entry.ReleasePut put -> {
                releases.put(put.release());
                touchedApps.addAll(Split.of(put.release()).keySet());
            }
        }
    }

    private GroupChanges change(Entry.TreeChanged change) {
        GroupChanges changes = trees.apply(change);
        for (GroupChanges.OfApp app : changes.apps()) {
            touchedApps.add(app.id());
            images.keep(
                    app.id(),
                    Stream.concat(
                            trees.versions(app.id()).stream(), releases.split(app.id()).map(Split::old).stream()));
            failures = app.after() == null ? failures.without(app.id()) : failures;
        }
        return changes;
    }

    private void put(Deployment deployment) {
        deployments.put(deployment.id(), deployment);
        deployment.affected().forEach(app -> deploymentOf.put(app, deployment.id()));
        touch(deployment);
    }

    private void remove(String id) {
        Deployment removed = deployments.remove(id);
        if (removed != null) {
            removed.affected().forEach(app -> deploymentOf.remove(app, id));
            touch(removed);
        }
    }

    private void start(Release release) {
        releases.put(release);
        List<PlannedJob> jobs = release.plan().jobs();
        deployment(release.status().deployments().get(0))
                .filter(any -> !jobs.isEmpty())
                .ifPresent(plan -> put(plan.withSteps(
                        PlannedJob.ordered(plan.steps(), jobs, release.status().isStaged()))));
    }

    /** A release changes the apps that its deployment changes. Its other apps stay the same. */
    private Release release(Entry.ReleaseStarted started) {
        Map<PathId, RunSpec> before =
                deployment(started.deployment()).map(Deployment::before).orElse(new TreeMap<>());
        Map<PathId, RunSpec> after =
                deployment(started.deployment()).map(Deployment::after).orElse(new TreeMap<>());
        TreeMap<PathId, Release.AppChange> changes = new TreeMap<>();
        TreeMap<PathId, RunSpec> restored = new TreeMap<>();
        for (PathId id : started.apps()) {
            RunSpec present = runSpec(id).orElseThrow();
            RunSpec earlier = after.containsKey(id) ? before.get(id) : present;
            changes.put(id, Release.AppChange.of(earlier, present));
            if (earlier != null && after.containsKey(id)) {
                restored.put(id, earlier);
            }
        }
        Release.Plan plan = new Release.Plan(started.policy(), started.at(), changes, restored, started.jobs());
        Instant since = deployment(started.deployment())
                .filter(own -> own.version().equals(started.at()))
                .map(Deployment::startedAt)
                .orElse(started.at());
        return Release.started(started.id(), plan, started.deployment(), since);
    }

    private void put(Instance instance) {
        instances.put(instance);
        touchedApps.add(instance.app());
    }

    private void remember(@Nullable Answered request) {
        if (request == null) {
            return;
        }
        answered.put(request.request().key(), request);
        if (answered.size() > ANSWERED_MAX) {
            answered.remove(answered.keySet().iterator().next());
        }
    }

    private void touch(Deployment deployment) {
        touchedDeployments.add(deployment.id());
        touchedApps.addAll(deployment.affected());
    }

    private void note(Failure failure) {
        List<Failure> newer = new ArrayList<>(failures(failure.app()));
        int again = newer.stream().map(failure::isSameEnd).toList().indexOf(true);
        if (again >= 0) {
            newer.set(again, failure); // a better message for the same failure
        } else {
            newer.add(0, failure);
            if (!failure.isPreemption()) {
                releases.failed(failure.app(), failure.version());
            }
        }
        failures = failures.with(failure.app(), List.copyOf(newer.subList(0, Math.min(newer.size(), FAILURES_MAX))));
    }

    @Override
    public byte[] encode(Entry entry) {
        return EntryCodec.encode(entry);
    }

    @Override
    public Entry decode(byte[] bytes) {
        return EntryCodec.decode(bytes);
    }

    @Override
    public byte[] snapshot() {
        return frozen().get();
    }

    /** Encoding a million instances takes seconds, so it can run on another thread: it uses only immutable data. */
    @Override
    public Supplier<byte[]> frozen() {
        Map<PathId, List<Instance>> present = instances.byApp();
        PersistentMap<PathId, List<RunSpec>> versions = trees.versions();
        List<Group> known = trees.trees();
        List<Answered> requests = List.copyOf(answered.values());
        List<Entry> small = otherRecords();
        return () -> {
            List<RunSpec> definitions = new ArrayList<>();
            versions.values().forEach(list -> definitions.addAll(reversed(list)));
            List<Entry> rest = new ArrayList<>(small);
            rest.addAll(1, instanceRecords(present.values()));
            Group base = known.get(known.size() - 1);
            return SnapshotCodec.encode(
                    new SnapshotCodec.State(base, TreeHistory.changes(known), definitions, requests, rest));
        };
    }

    /** The framework's id is first. */
    private List<Entry> otherRecords() {
        List<Entry> rest = new ArrayList<>();
        rest.add(new Entry.FrameworkIdChanged(frameworkId));
        deployments.values().forEach(deployment -> rest.add(new Entry.DeploymentPut(deployment)));
        rest.addAll(images.all());
        rest.addAll(writers.values());
        if (rebalances) {
            rest.add(new Entry.RebalancingSet(true));
        }
        volumes.all().forEach(volume -> rest.add(new Entry.VolumePut(volume)));
        failures.values().forEach(list -> reversed(list).forEach(one -> rest.add(new Entry.TaskFailed(one))));
        releases.all().forEach(release -> rest.add(new Entry.ReleasePut(release))); // last: they include the failures
        return rest;
    }

    /** Writes several records of limited size, so that reading one does not need much extra memory. */
    private static List<Entry> instanceRecords(Collection<List<Instance>> apps) {
        List<Entry> records = new ArrayList<>();
        List<Instance> some = new ArrayList<>();
        for (List<Instance> app : apps) {
            for (Instance instance : app) {
                some.add(instance);
                if (some.size() == INSTANCES_PER_RECORD) {
                    records.add(new Entry.InstancesPut(some));
                    some.clear();
                }
            }
        }
        records.add(new Entry.InstancesPut(some));
        return records;
    }

    @Override
    public void restore(byte[] snapshot) {
        instances.clear();
        deployments.clear();
        deploymentOf.clear();
        answered.clear();
        failures = PersistentMap.of();
        volumes.clear();
        writers.clear();
        releases.clear();
        images.clear();
        frameworkId = null;
        rebalances = false;
        touchedApps.clear();
        touchedDeployments.clear();
        if (snapshot.length == 0) {
            trees.restore(TreeHistory.EMPTY, List.of(), List.of());
            return;
        }
        SnapshotCodec.State state = SnapshotCodec.decode(snapshot);
        trees.restore(state.base(), state.changes(), state.versions());
        state.answered().forEach(this::remember);
        state.rest().forEach(this::apply);
    }

    private static <T> List<T> reversed(List<T> list) {
        List<T> reversed = new ArrayList<>(list);
        Collections.reverse(reversed);
        return reversed;
    }

    /** Returns and clears the apps that have changed since the last call, in no order. */
    public Set<PathId> takeTouchedApps() {
        Set<PathId> taken = touchedApps;
        touchedApps = new HashSet<>();
        return taken;
    }

    /** Returns and clears the deployments that have changed since the last call. */
    public Set<String> takeTouchedDeployments() {
        Set<String> taken = touchedDeployments;
        touchedDeployments = new HashSet<>();
        return taken;
    }

    /** All apps and pods, including deleted ones that still have instances. */
    public Set<PathId> everyApp() {
        Set<PathId> apps = new TreeSet<>(root().allApps().keySet());
        apps.addAll(root().allPods().keySet());
        apps.addAll(instances.byApp().keySet());
        return apps;
    }

    /** The current apps and groups. */
    public Group root() {
        return trees.root();
    }

    /** All apps and groups with their history. */
    public TreeHistory trees() {
        return trees;
    }

    /** The current definition of an app or a pod. */
    public Optional<RunSpec> runSpec(PathId id) {
        return root().runSpec(id);
    }

    /** How a release divides an app, unless someone else has changed the app since. */
    public Optional<Split> split(PathId id) {
        return withholding(id)
                .flatMap(release -> Split.withheld(release, id))
                .or(() -> releases.split(id))
                .filter(split -> runSpec(id)
                        .filter(app -> app.versionInfo().lastConfigChangeAt().equals(split.configuredAt()))
                        .isPresent());
    }

    /** The release that keeps the present version of an app from starting until a job has succeeded. */
    public Optional<Release> withholding(PathId id) {
        return releases.awaitingJobs(id)
                .filter(release -> runSpec(id).filter(release::withholds).isPresent());
    }

    /** The definition for an instance's next task: the current one, unless a release keeps the previous one. */
    public Optional<RunSpec> definition(Instance instance) {
        return split(instance.app())
                .filter(split -> !split.isNew(instance))
                .map(Split::old)
                .or(() -> runSpec(instance.app()));
    }

    /** All instances. */
    public InstanceTable instances() {
        return instances;
    }

    /** The instances of an app. */
    public List<Instance> instances(PathId app) {
        return instances.of(app);
    }

    /** A copy of the active deployments, oldest first. */
    public List<Deployment> deployments() {
        return List.copyOf(deployments.values());
    }

    /** The active deployment with this id. */
    public Optional<Deployment> deployment(String id) {
        return Optional.ofNullable(deployments.get(id));
    }

    /** The deployment that changes {@code app}. */
    public Optional<Deployment> deploymentOf(PathId app) {
        String id = deploymentOf.get(app);
        return id == null ? Optional.empty() : deployment(id);
    }

    /** The deployments that change one of {@code apps}. */
    public Set<Deployment> deploymentsOf(Collection<PathId> apps) {
        Set<Deployment> found = new LinkedHashSet<>();
        apps.forEach(app -> deploymentOf(app).ifPresent(found::add));
        return found;
    }

    /** The answer to the request with that key, if it is one of the last {@value #ANSWERED_MAX}. */
    public Optional<Answered> answered(String key) {
        return Optional.ofNullable(answered.get(key));
    }

    /** The last failures of an app, newest first. */
    public List<Failure> failures(PathId app) {
        return failures.getOrDefault(app, List.of());
    }

    /** The last failures of all apps. */
    public PersistentMap<PathId, List<Failure>> failures() {
        return failures;
    }

    /** All volumes. */
    public Iterable<VolumeLocation> volumes() {
        return volumes.all();
    }

    /** The volumes of an app, without those to be destroyed. */
    public List<VolumeLocation> volumes(PathId app) {
        return volumes.of(app);
    }

    /** The volumes that the tasks of this definition get for the {@code VOLUME}s of their images. */
    public List<VolumeLocation> imageVolumes(RunSpec app) {
        return ImageVolumes.of(app, volumes.of(app.id()));
    }

    /** Whether each instance of this definition has data of its own, and is restarted on that data's node. */
    public boolean isStationary(RunSpec app) {
        return app.isResident() || volumes.of(app.id()).stream().anyMatch(one -> ImageVolumes.isMounted(app, one));
    }

    /** For other look-ups of volumes. */
    public VolumeTable volumeTable() {
        return volumes;
    }

    /** The tasks on unreachable agents that no instance has any more, and that may still write to volumes. */
    public Collection<Entry.WriterAbandoned> abandonedWriters() {
        return Collections.unmodifiableCollection(writers.values());
    }

    /** The images that versions have run. */
    public PinnedImages images() {
        return images;
    }

    /** The active releases, and the last ones that ended. */
    public ReleaseTable releases() {
        return releases;
    }

    /** The framework's id; null if the scheduler is not registered. */
    public @Nullable FrameworkId frameworkId() {
        return frameworkId;
    }

    /** Whether a lost spread is repaired without a request. */
    public boolean rebalances() {
        return rebalances;
    }
}
