package io.slipway.scheduler.operations;

import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.ApiEvent;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.AppUpdate;
import io.slipway.marathonapi.AutoscaledInstances;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupChanges;
import io.slipway.marathonapi.GroupScope;
import io.slipway.marathonapi.GroupSpecs;
import io.slipway.marathonapi.GroupUpdate;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.PodSpecs;
import io.slipway.marathonapi.ReleaseRequest;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Task;
import io.slipway.marathonapi.ValidationFailure;
import io.slipway.mesosapi.TaskId;
import io.slipway.replication.Decision;
import io.slipway.runtime.id.Ids;
import io.slipway.scheduler.app.Versions;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.decision.DeploymentLifecycle;
import io.slipway.scheduler.decision.Effect;
import io.slipway.scheduler.deployment.Answered;
import io.slipway.scheduler.deployment.Deployment;
import io.slipway.scheduler.deployment.Planner;
import io.slipway.scheduler.group.GroupHistory;
import io.slipway.scheduler.group.Remarks;
import io.slipway.scheduler.group.TreeDiff;
import io.slipway.scheduler.instance.Goal;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.operations.SchedulerApi.AppMode;
import io.slipway.scheduler.operations.SchedulerApi.KillMode;
import io.slipway.scheduler.operations.SchedulerApi.Killed;
import io.slipway.scheduler.operations.SchedulerApi.Options;
import io.slipway.scheduler.snapshot.TaskViews;
import io.slipway.scheduler.state.SchedulerCore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Decides requests of the API. Each change of apps or groups creates a new tree and starts a deployment that leads to
 * it. Throws {@link ApiError} if a request is invalid or impossible; then nothing has changed.
 */
public final class Operations {
    /** The maximum number of active deployments, unless a request has {@code force}. */
    static final int DEPLOYMENTS_MAX = 100;

    /** The maximum number of remarks in an answer. */
    private static final int REMARKS_MAX = 20;

    private static final String KILL_REASON = "requested through the API";

    private final SchedulerCore core;
    private final DecisionBuilder builder;
    private final Ids ids;
    private final Instant version;

    /** @param builder an empty one */
    public Operations(DecisionBuilder builder, Ids ids) {
        this.core = builder.core();
        this.builder = builder;
        this.ids = ids;
        // Each tree needs its own version, also if several are created in one millisecond.
        Instant last = core.root().version();
        this.version = builder.now().isAfter(last) ? builder.now() : last.plusMillis(1);
    }

    /**
     * Returns the first answer to a repeated request; empty for a new one.
     *
     * @throws ApiError 422 if another request had the same idempotency key
     */
    public Optional<Decision<Entry, Effect, SchedulerApi.Deployment>> answered(Options options) {
        Answered.Request request = options.request();
        if (request == null) {
            return Optional.empty();
        }
        return core.answered(request.key()).map(known -> {
            if (!known.request().equals(request)) {
                throw ApiError.unprocessable("The Idempotency-Key '" + request.key()
                        + "' belongs to another request, which began deployment " + known.deployment()
                        + ". Use a new key for each request.");
            }
            var steps = core.deployment(known.deployment())
                    .map(Deployment::describe)
                    .orElse(List.of());
            return Decision.reply(
                    new SchedulerApi.Deployment(known.deployment(), known.version(), steps, known.created()));
        });
    }

    /** Creates or changes apps. */
    public Decision<Entry, Effect, SchedulerApi.Deployment> updateApps(
            List<AppUpdate> updates, AppMode mode, Options options) {
        Group root = withApps(updates, mode);
        ChangeScope scope = scopeOf(updates.stream().map(AppUpdate::id).toList());
        return updates.size() == 1 && AutoscaledInstances.onlyScales(updates.get(0), mode != AppMode.PUT_WHOLE)
                ? scale(updates.get(0).id(), root, options, scope)
                : deploy(root, options, scope);
    }

    private Decision<Entry, Effect, SchedulerApi.Deployment> scale(
            PathId id, Group root, Options options, ChangeScope scope) {
        Optional<Deployment> release = core.deploymentOf(id);
        if (options.dryRun() || release.isEmpty() || !StagedRequests.scalesOnlyOld(id, core)) {
            return deploy(root, options, scope);
        }
        options.review().check(core.root(), root);
        StagedRequests.scaleOld(builder, List.of(root.runSpec(id).orElseThrow()), version);
        return builder.decide(view(release.get(), Set.of(), List.of()));
    }

    /** Starts the deployment of a release. */
    Decision<Entry, Effect, SchedulerApi.Deployment> release(ReleaseRequest request, Options options) {
        return deploy(withApps(request), options, scopeOf(request.ids()));
    }

    /** What {@link #release} would change. */
    GroupChanges changesOf(ReleaseRequest request, Options options) {
        Group target = RestoredImages.of(core, withApps(request), version).target();
        Proposal proposal = Proposal.complete(core.trees().index(), target, version);
        options.review().checkDryRun(core.root(), proposal.root());
        return proposal.changes();
    }

    /** The tree with the definitions of a release. */
    Group treeOf(ReleaseRequest request) {
        return withApps(request);
    }

    private void review(Group after, Options options) {
        if (options.dryRun()) {
            options.review().checkDryRun(core.root(), after);
        } else {
            options.review().check(core.root(), after);
        }
    }

    private ChangeScope scopeOf(List<PathId> specs) {
        Set<PathId> named = Set.copyOf(specs);
        Set<PathId> created = new TreeSet<>(named);
        created.removeIf(id -> core.runSpec(id).isPresent());
        return new ChangeScope(PathId.ROOT, created, named);
    }

    private Group withApps(ReleaseRequest request) {
        List<AppUpdate> apps = request.apps().stream()
                .map(app -> request.versions().containsKey(app.id()) ? GroupScope.restoring(app, core.root()) : app)
                .toList();
        Group root = withApps(apps, AppMode.PUT_WHOLE);
        for (PodDefinition pod : request.pods()) {
            root = withPod(root, pod);
        }
        for (Map.Entry<PathId, Instant> named : request.versions().entrySet()) {
            RunSpec app = root.runSpec(named.getKey()).orElseThrow();
            root = root.withRunSpec(app.withVersion(named.getValue(), app.versionInfo()), version);
        }
        return root;
    }

    private Group withApps(List<AppUpdate> updates, AppMode mode) {
        Group root = core.root();

        for (AppUpdate update : updates) {
            if (update.id().isRoot()) {
                throw ValidationFailure.notValid("/id", "Path must contain at least one path element");
            }
            Optional<AppDefinition> current = root.app(update.id());
            checkExistence(root, update.id(), current, mode);
            if (current.isEmpty()) {

                root = root.withoutGroup(update.id(), version); // the app replaces a group without apps
            }
            root = root.withApp(updated(update, current.orElse(null), mode, root), version);
        }
        return root;
    }

    private static Optional<AppDefinition> appOf(Group root, PathId id) {
        return id.isRoot() ? Optional.empty() : root.app(id);
    }

    private static void checkExistence(Group root, PathId id, Optional<AppDefinition> current, AppMode mode) {
        if (mode == AppMode.CREATE && current.isPresent()) {
            throw ApiError.appExists(id);
        }
        if (mode == AppMode.PATCH && current.isEmpty()) {
            throw ApiError.unknownApp(id);
        }
        if (current.isEmpty() && root.group(id).filter(Group::hasApps).isPresent()) {
            throw new ApiError(
                    409, "A group with id [" + id + "] already exists, and has apps; an app needs another id.");
        }
        PathId above = id.parent();
        while (!above.isRoot()) {
            if (root.runSpec(above).isPresent()) {
                throw ApiError.appAtPath(above);
            }
            above = above.parent();
        }
    }

    private AppDefinition updated(AppUpdate update, @Nullable AppDefinition current, AppMode mode, Group root) {
        Instant rollback = mode == AppMode.CREATE ? null : update.rollbackTo();
        if (rollback == null) {
            return GroupScope.ofApp(update.id(), root).apply(update, current, mode != AppMode.PUT_WHOLE);
        }
        Set<String> others = new TreeSet<>();
        update.fields().fieldNames().forEachRemaining(others::add);
        others.removeAll(Set.of("id", "version"));
        if (!others.isEmpty()) {
            throw ValidationFailure.notValid(
                    "/", "The 'version' field may only be combined with the 'id' field, got " + others + " too.");
        }
        return core.trees().versions(update.id()).stream()
                .filter(app -> app.version().equals(rollback))
                .filter(AppDefinition.class::isInstance)
                .map(AppDefinition.class::cast)
                .map(app -> AutoscaledInstances.kept(app, current))
                .findFirst()
                .orElseThrow(() -> ApiError.unknownVersion(update.id(), rollback));
    }

    /** Deletes an app, or the orphans of an app or pod, and with {@code wipe} its volumes. */
    public Decision<Entry, Effect, SchedulerApi.Deployment> deleteApp(PathId id, boolean wipe, Options options) {
        if (Orphans.exist(core, id) && core.runSpec(id).isEmpty()) {
            options.review().checkEnding(Set.of(id));
            return deploy(core.root(), options, ChangeScope.ofOrphans(id).wiping(wipe ? Set.of(id) : Set.of()));
        }
        if (id.isRoot() || core.root().app(id).isEmpty()) {
            throw ApiError.unknownApp(id);
        }
        Group root = core.root().withoutApp(id, version);
        return deploy(
                root, options, new ChangeScope(id.parent(), Set.of(), Set.of()).wiping(wipe ? Set.of(id) : Set.of()));
    }

    /** Creates or replaces a pod. */
    public Decision<Entry, Effect, SchedulerApi.Deployment> updatePod(
            PodDefinition pod, boolean create, Options options) {
        Group root = core.root();
        PathId id = pod.id();
        boolean exists = root.pod(id).isPresent();
        if (create && exists) {
            throw new ApiError(409, "pod with " + id + " already exists");
        }
        if (!create && !exists) {
            throw unknownPod(id);
        }
        ChangeScope scope = new ChangeScope(id.parent(), exists ? Set.of() : Set.of(id), Set.of(id));
        boolean scales = root.pod(id)
                .filter(current -> AutoscaledInstances.onlyScales(pod, current))
                .filter(current ->
                        current.instances() != pod.instances() || core.split(id).isPresent())
                .isPresent();
        return scales
                ? scale(id, root.withRunSpec(pod, version), options, scope)
                : deploy(withPod(root, pod), options, scope);
    }

    private Group withPod(Group root, PodDefinition pod) {
        PathId id = pod.id();
        PodDefinition current = root.pod(id).orElse(null);
        if (current != null) {
            PodSpecs.checkChange(current, pod);
        } else if (root.app(id).isPresent()) {
            throw new ApiError(
                    409,
                    "An app with id [" + id + "] already exists. Give the pod another id, or remove the app first.");
        } else {
            checkExistence(root, id, Optional.empty(), AppMode.CREATE);
        }
        return root.withoutGroup(id, version) // the pod replaces a group without apps
                .withRunSpec(AutoscaledInstances.kept(GroupScope.ofApp(id, root).apply(pod), current), version);
    }

    private static ApiError unknownPod(PathId id) {
        return new ApiError(404, "pod with " + id + " does not exist");
    }

    /** Deletes a pod. */
    public Decision<Entry, Effect, SchedulerApi.Deployment> deletePod(PathId id, boolean wipe, Options options) {
        if (core.root().pod(id).isEmpty()) {
            throw unknownPod(id);
        }
        return deploy(
                core.root().withoutRunSpec(id, version),
                options,
                new ChangeScope(id.parent(), Set.of(), Set.of()).wiping(wipe ? Set.of(id) : Set.of()));
    }

    /** Kills instances of a pod, which are replaced. */
    public Decision<Entry, Effect, Integer> killPodInstances(PathId pod, Set<String> ids, Options options) {
        options.review().checkEnding(Set.of(pod));
        int killed = 0;
        for (Instance instance : core.instances(pod)) {
            if (ids.contains(instance.id().value())
                    && instance.run() != null
                    && instance.goal().stays()) {
                builder.restart(instance, KILL_REASON);
                killed++;
            }
        }
        return builder.decide(killed);
    }

    /** Replaces all instances of an app. */
    public Decision<Entry, Effect, SchedulerApi.Deployment> restartApp(PathId id, Options options) {
        RunSpec app = core.runSpec(id).orElseThrow(() -> ApiError.unknownApp(id));
        if (core.withholding(id).isPresent()) { // also with force: it would start the version that waits for a job
            StagedRequests.refuseDuringRelease(id, core);
        }
        Group root = core.root().withRunSpec(Versions.restarted(app, version), version);
        return deploy(root, options, new ChangeScope(id.parent(), Set.of(), Set.of(id)));
    }

    /** Creates or changes a group and its contents. */
    public Decision<Entry, Effect, SchedulerApi.Deployment> updateGroup(
            GroupUpdate update, boolean create, Options options) {
        Group root = core.root();
        Optional<Group> present = root.group(update.id());
        if (appOf(root, update.id()).isPresent()) {
            throw ApiError.appAtPath(update.id());
        }
        boolean emptyRoot =
                update.id().isRoot() && root.apps().isEmpty() && root.groups().isEmpty();
        if (create && present.isPresent() && !emptyRoot) {
            throw ApiError.groupExists(update.id());
        }
        Group changed =
                GroupSpecs.unchecked(update, root, version, at -> GroupHistory.groupAt(core.trees(), update.id(), at));
        Set<PathId> created = present.isPresent() ? Set.of() : Set.of(update.id());
        return deploy(changed, options, new ChangeScope(update.id(), created, update.appIds()));
    }

    /** Deletes a group and its contents, and with {@code wipe} their volumes. */
    public Decision<Entry, Effect, SchedulerApi.Deployment> deleteGroup(PathId id, boolean wipe, Options options) {
        Group group = core.root().group(id).orElseThrow(() -> ApiError.unknownGroup(id));
        Set<PathId> wiped = new HashSet<>();
        if (wipe) {
            wiped.addAll(group.allApps().keySet());
            wiped.addAll(group.allPods().keySet());
        }
        return deploy(
                core.root().withoutGroup(id, version), options, new ChangeScope(id, Set.of(), Set.of()).wiping(wiped));
    }

    /** Sets whether apps of a top-level group get its role. */
    public Decision<Entry, Effect, Group> enforceRole(PathId id, boolean enforce) {
        if (core.root().group(id).isEmpty()) {
            throw ApiError.unknownGroup(id);
        }
        if (id.segments().size() != 1) {
            throw ValidationFailure.notValid(
                    "/enforceRole", "is only allowed for top-level groups, which " + id + " is not");
        }
        return replaceTree(core.root().update(id, version, group -> group.withEnforceRole(enforce)));
    }

    /** Makes a top-level group enforce its role, and creates it if it is missing. */
    public Decision<Entry, Effect, Group> openGroup(PathId id) {
        Group root = core.root();
        if (root.runSpec(id).isPresent()) {
            throw ApiError.appAtPath(id);
        }
        return root.group(id).map(Group::enforceRole).orElse(false)
                ? Decision.reply(root)
                : replaceTree(root.update(id, version, group -> group.withEnforceRole(true)));
    }

    /** Removes a group without apps and tasks, if it exists, and destroys the volumes of its deleted apps. */
    public Decision<Entry, Effect, Group> closeGroup(PathId id) {
        Optional<Group> group = core.root().group(id);
        if (group.filter(Group::hasApps).isPresent()
                || core.instances().byApp().keySet().stream().anyMatch(app -> app.isWithin(id))) {
            throw new ApiError(409, id + " still has apps or tasks; remove them, and wait until the tasks have ended");
        }
        builder.destroy(
                keptVolumes().filter(volume -> volume.app().isWithin(id)).toList());
        return group.isEmpty()
                ? builder.decide(core.root())
                : replaceTree(core.root().withoutGroup(id, version));
    }

    /** @param volumes the apps and pods with persistent volumes, also deleted ones */
    public record GroupsWithVolumes(Group root, List<PathId> volumes) {}

    /** The present state; a snapshot can lag, and has no volumes. */
    public Decision<Entry, Effect, GroupsWithVolumes> groupsWithVolumes() {
        return Decision.reply(new GroupsWithVolumes(
                core.root(), keptVolumes().map(VolumeLocation::app).distinct().toList()));
    }

    private Stream<VolumeLocation> keptVolumes() {
        return StreamSupport.stream(core.volumes().spliterator(), false).filter(volume -> !volume.doomed());
    }

    /** For changes that need no deployment. */
    private Decision<Entry, Effect, Group> replaceTree(Group root) {
        builder.record(TreeDiff.between(core.root(), root, version));
        return builder.decide(root);
    }

    /** Kills tasks by their ids. */
    public Decision<Entry, Effect, Killed> killTasks(Set<String> tasks, KillMode how, Options options) {
        List<Instance> toKill = new ArrayList<>();
        for (Instance instance : core.instances().all()) {
            if (instance.run() != null
                    && instance.taskIds().stream().map(TaskId::value).anyMatch(tasks::contains)) {
                toKill.add(instance);
            }
        }
        List<Task> before = toKill.stream()
                .map(instance -> TaskViews.task(
                        instance,
                        core.root().app(instance.app()).orElse(null),
                        core.failures(instance.app()),
                        builder.now()))
                .toList();
        options.review().checkEnding(toKill.stream().map(Instance::app).collect(Collectors.toSet()));
        if (how == KillMode.SCALE) {
            return scaleDown(toKill, before, options);
        }
        for (Instance instance : toKill) {
            if (how == KillMode.WIPE) {
                builder.dismiss(instance, Goal.DECOMMISSIONED, KILL_REASON);
            } else if (instance.condition().isUnreachable() && !isResident(instance)) {
                builder.dismiss(instance, Goal.STOPPED, KILL_REASON);
            } else if (instance.goal().stays()) {
                builder.restart(instance, KILL_REASON);
            }
        }
        return builder.decide(new Killed(before, null));
    }

    /**
     * Pauses an instance of an app, or ends that. The reply is whether there was anything to do.
     *
     * @throws ApiError 404 if the app or the instance does not exist
     */
    public Decision<Entry, Effect, Boolean> pause(PathId id, int index, boolean pause, Options options) {
        if (core.root().app(id).isEmpty()) {
            throw ApiError.unknownApp(id);
        }
        options.review().checkEnding(Set.of(id));
        Instance instance = core.instances(id).stream()
                .filter(one -> one.index() == index && one.goal().stays())
                .findFirst()
                .orElseThrow(() -> new ApiError(404, "App '" + id + "' has no instance with the index " + index));
        if (instance.isPaused() == pause) {
            return Decision.reply(false);
        }
        builder.pause(instance, pause, pause ? "it was paused" : "it is no longer paused");
        return builder.decide(true);
    }

    private boolean isResident(Instance instance) {
        return core.runSpec(instance.app()).filter(RunSpec::isResident).isPresent();
    }

    private Decision<Entry, Effect, Killed> scaleDown(List<Instance> toKill, List<Task> before, Options options) {
        Map<PathId, Integer> counts = new TreeMap<>();
        Set<InstanceId> killed = new HashSet<>();
        for (Instance instance : toKill) {
            if (instance.goal().stays()) {
                counts.merge(instance.app(), 1, Integer::sum);
                killed.add(instance.id());
            }
        }
        Group root = core.root();
        for (Map.Entry<PathId, Integer> entry : counts.entrySet()) {
            Optional<AppDefinition> app = root.app(entry.getKey());
            if (app.filter(RunSpec::isOnEveryNode).isPresent()) {
                throw ApiError.unprocessable(entry.getKey() + " runs once on every node, so it cannot be scaled down."
                        + " Exclude the node with a constraint, or kill the task without scaling.");
            }
            if (app.isPresent()) {
                int left = Math.max(0, app.get().instances() - entry.getValue());
                root = root.withApp(app.get().with().instances(left).build(), version);
            }
        }
        var deployment = deploy(root, options, new ChangeScope(PathId.ROOT, Set.of(), Set.of()).killing(killed))
                .reply();
        return builder.decide(new Killed(before, deployment));
    }

    /** @return the deployment that reverts it; empty with {@code force} */
    public Decision<Entry, Effect, Optional<SchedulerApi.Deployment>> cancelDeployment(String id, Options options) {
        Deployment deployment = core.deployment(id).orElseThrow(() -> ApiError.unknownDeployment(id));
        options.review().checkEnding(deployment.affected());
        deployment.affected().forEach(app -> StagedRequests.refuseDuringRelease(app, core));
        if (options.force()) {
            DeploymentLifecycle.fail(builder, deployment, "it was cancelled; the apps keep their present state");
            return builder.decide(Optional.empty());
        }
        Deployment rollback = revert(deployment, Set.of(deployment), options);
        return builder.decide(Optional.of(view(rollback, Set.of(), List.of())));
    }

    /**
     * Starts a deployment that reverts {@code change}. {@link #DEPLOYMENTS_MAX} does not apply.
     *
     * @param replaced deployments to cancel, in addition to those of the same apps
     */
    Deployment revert(Deployment change, Set<Deployment> replaced, Options options) {
        Group root = Planner.reverted(change, core.root(), version);
        Proposal proposal = Proposal.of(core.trees().index(), root, version);
        options.review().checkUndo(core.root(), proposal.root());
        Deployment rollback = plan(proposal, Planner.Order.of(ids.uuid().toString(), version));
        Set<Deployment> conflicts = new LinkedHashSet<>(replaced);
        conflicts.addAll(core.deploymentsOf(rollback.affected()));
        begin(proposal, rollback, conflicts, options, null);
        return rollback;
    }

    /**
     * Details of a change that are not in the new tree.
     *
     * @param group the group named in the event for this change
     * @param created the apps or the group that did not exist before
     * @param named the apps that the request defines
     * @param killed the instances to kill when their apps are scaled down
     * @param wipe the apps whose volumes are deleted
     * @param orphans the apps without a definition whose instances are stopped
     */
    private record ChangeScope(
            PathId group,
            Set<PathId> created,
            Set<PathId> named,
            Set<InstanceId> killed,
            Set<PathId> wipe,
            Set<PathId> orphans) {
        ChangeScope(PathId group, Set<PathId> created, Set<PathId> named) {
            this(group, created, named, Set.of(), Set.of(), Set.of());
        }

        static ChangeScope ofOrphans(PathId app) {
            return new ChangeScope(app.parent(), Set.of(), Set.of(), Set.of(), Set.of(), Set.of(app));
        }

        ChangeScope killing(Set<InstanceId> instances) {
            return new ChangeScope(group, created, named, instances, wipe, orphans);
        }

        ChangeScope wiping(Set<PathId> apps) {
            return new ChangeScope(group, created, named, killed, apps, orphans);
        }
    }

    private Decision<Entry, Effect, SchedulerApi.Deployment> deploy(Group target, Options options, ChangeScope scope) {
        RestoredImages restored =
                RestoredImages.of(core, GroupScope.withEnforcedRoles(core.root(), target, version), version);
        Proposal proposal = Proposal.complete(core.trees().index(), restored.target(), version);
        review(proposal.root(), options);
        builder.inPlace().check(proposal.changes());
        Planner.Order order = new Planner.Order(ids.uuid().toString(), version, scope.killed(), scope.wipe());
        Deployment plan = Orphans.ending(plan(proposal, order), scope.orphans(), core);
        List<String> remarks = Remarks.on(scope.named(), proposal.index(), REMARKS_MAX);
        if (options.dryRun()) {
            return Decision.reply(
                    new SchedulerApi.Deployment(null, version, plan.describe(), scope.created(), remarks));
        }
        Optional<Deployment> release = StagedRequests.scaledDuring(proposal.changes(), core);
        if (release.isPresent()) { // it scales both versions
            builder.record(proposal.change());
            StagedRequests.scaleOld(builder, StagedRequests.scaled(proposal.changes()), version);
            scope.killed()
                    .forEach(id ->
                            core.instances().get(id).ifPresent(one -> builder.dismiss(one, Goal.STOPPED, KILL_REASON)));
            builder.publish(new ApiEvent.GroupChangeSuccess(scope.group(), version, builder.now()));
            return builder.decide(view(release.get(), Set.of(), remarks));
        }
        Set<Deployment> conflicts = core.deploymentsOf(plan.affected());
        boolean yields = !Planner.onlyAutoscales(plan) && conflicts.stream().allMatch(Planner::onlyAutoscales);
        if (!conflicts.isEmpty() && !options.force() && !yields) {
            throw ApiError.locked(conflicts.stream().map(Deployment::id).toList());
        }
        if (!options.force() && core.deployments().size() >= DEPLOYMENTS_MAX) {
            throw ApiError.tooManyDeployments(DEPLOYMENTS_MAX);
        }
        Answered.Request request = options.request();
        Answered answered = request == null ? null : new Answered(request, plan, scope.created());
        begin(proposal, plan, conflicts, options, answered);
        restored.records().forEach(builder::record);
        builder.publish(new ApiEvent.GroupChangeSuccess(scope.group(), version, builder.now()));
        return builder.decide(view(plan, scope.created(), remarks));
    }

    private static Deployment plan(Proposal proposal, Planner.Order order) {
        return Planner.plan(proposal.changes(), proposal.index().dependencies().layers(), order);
    }

    private void begin(
            Proposal proposal,
            Deployment plan,
            Set<Deployment> conflicts,
            Options options,
            @Nullable Answered answered) {
        conflicts.forEach(conflict -> options.review().checkEnding(conflict.affected()));
        conflicts.forEach(conflict -> DeploymentLifecycle.fail(
                builder, conflict, "deployment " + plan.id() + " of the same apps has replaced it"));
        DeploymentLifecycle.begin(builder, proposal.change(), plan, answered);
    }

    private SchedulerApi.Deployment view(Deployment deployment, Set<PathId> created, List<String> remarks) {
        return new SchedulerApi.Deployment(deployment.id(), version, deployment.describe(), created, remarks);
    }
}
