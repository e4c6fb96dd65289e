package io.slipway.scheduler.operations;

import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.AppUpdate;
import io.slipway.marathonapi.AutoscaledInstances;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupScope;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.PodSpecs;
import io.slipway.marathonapi.ReleaseRequest;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.ValidationFailure;
import io.slipway.replication.Decision;
import io.slipway.scheduler.app.Versions;
import io.slipway.scheduler.decision.Effect;
import io.slipway.scheduler.deployment.Deployment;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.operations.SchedulerApi.AppMode;
import io.slipway.scheduler.operations.SchedulerApi.Options;
import io.slipway.scheduler.release.Split;
import io.slipway.scheduler.state.SchedulerCore;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Decides requests that change apps and pods. Throws {@link ApiError} to refuse one. */
public final class AppOperations {
    private final Deployer deployer;
    private final SchedulerCore core;
    private final Instant version;

    public AppOperations(Deployer deployer) {
        this.deployer = deployer;
        this.core = deployer.builder().core();
        this.version = deployer.version();
    }

    /** Creates or changes apps. */
    public Decision<Entry, Effect, SchedulerApi.Deployment> updateApps(
            List<AppUpdate> updates, AppMode mode, Options options) {
        Group root = withApps(updates, mode);
        ChangeScope scope = scopeOf(updates.stream().map(AppUpdate::id).toList());
        return updates.size() == 1 && AutoscaledInstances.onlyScales(updates.get(0), mode != AppMode.PUT_WHOLE)
                ? deployer.scale(updates.get(0).id(), root, options, scope)
                : deployer.deploy(root, options, scope);
    }

    /** Starts the deployment of a release. */
    Decision<Entry, Effect, SchedulerApi.Deployment> release(
            ReleaseRequest request, ReleaseTarget target, Options options) {
        return deployer.deploy(target.tree(), options, scopeOf(request.ids()), changes -> target.pins());
    }

    private ChangeScope scopeOf(List<PathId> specs) {
        Set<PathId> named = Set.copyOf(specs);
        Set<PathId> created = new TreeSet<>(named);
        created.removeIf(id -> core.runSpec(id).isPresent());
        return new ChangeScope(PathId.ROOT, created, named);
    }

    /** The tree with the definitions of a release. */
    Group treeOf(ReleaseRequest request) {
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
            GroupScope scope = GroupScope.ofApp(update.id(), root);
            AppDefinition next = scope.apply(update, current, mode != AppMode.PUT_WHOLE);
            // Some fields that overtake a release must not bring the rest of its unapproved version along.
            RunSpec approved = core.split(update.id())
                    .filter(Split::keepsOld)
                    .map(Split::old)
                    .orElse(null);
            return approved instanceof AppDefinition old
                            && mode != AppMode.PUT_WHOLE
                            && Versions.between(current, next) == Versions.Change.CONFIG
                    ? scope.apply(update, old, true)
                    : next;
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
            return deployer.deploy(
                    core.root(), options, ChangeScope.ofOrphans(id).wiping(wipe ? Set.of(id) : Set.of()));
        }
        if (id.isRoot() || core.root().app(id).isEmpty()) {
            throw ApiError.unknownApp(id);
        }
        Group root = core.root().withoutApp(id, version);
        return deployer.deploy(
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
                ? deployer.scale(id, root.withRunSpec(pod, version), options, scope)
                : deployer.deploy(withPod(root, pod), options, scope);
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
        return deployer.deploy(
                core.root().withoutRunSpec(id, version),
                options,
                new ChangeScope(id.parent(), Set.of(), Set.of()).wiping(wipe ? Set.of(id) : Set.of()));
    }

    /** Replaces all instances of an app. */
    public Decision<Entry, Effect, SchedulerApi.Deployment> restartApp(PathId id, Options options) {
        RunSpec app = core.runSpec(id).orElseThrow(() -> ApiError.unknownApp(id));
        Optional<Deployment> ofBoth = core.releases()
                .dividing(id)
                .filter(release ->
                        release.status().problem() == null && !release.status().awaitsJobs())
                .flatMap(release -> core.deploymentOf(id));
        if (ofBoth.isPresent()) {
            return deployer.restartBoth(id, ofBoth.get(), options);
        } else if (core.withholding(id).isPresent() || core.split(id).isPresent()) {
            StagedRequests.refuseDuringRelease(id, core); // also with force: all would get the new version
        }
        Group root = core.root().withRunSpec(Versions.restarted(app, version), version);
        return deployer.deploy(root, options, new ChangeScope(id.parent(), Set.of(), Set.of(id)));
    }
}
