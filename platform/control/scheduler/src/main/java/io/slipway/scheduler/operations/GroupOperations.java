package io.slipway.scheduler.operations;

import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupSpecs;
import io.slipway.marathonapi.GroupUpdate;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ValidationFailure;
import io.slipway.replication.Decision;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.decision.Effect;
import io.slipway.scheduler.group.GroupHistory;
import io.slipway.scheduler.group.TreeDiff;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.operations.SchedulerApi.Options;
import io.slipway.scheduler.state.SchedulerCore;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides requests that change groups. Throws {@link ApiError} to refuse one. */
public final class GroupOperations {
    private final Deployer deployer;
    private final DecisionBuilder builder;
    private final SchedulerCore core;
    private final Instant version;

    public GroupOperations(Deployer deployer) {
        this.deployer = deployer;
        this.builder = deployer.builder();
        this.core = builder.core();
        this.version = deployer.version();
    }

    /** Creates or changes a group and its contents. */
    public Decision<Entry, Effect, SchedulerApi.Deployment> updateGroup(
            GroupUpdate update, boolean create, Options options) {
        Group root = core.root();
        Optional<Group> present = root.group(update.id());
        if (!update.id().isRoot() && root.app(update.id()).isPresent()) {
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
        return deployer.deploy(changed, options, new ChangeScope(update.id(), created, update.appIds()));
    }

    /** Deletes a group and its contents, and with {@code wipe} their volumes. */
    public Decision<Entry, Effect, SchedulerApi.Deployment> deleteGroup(PathId id, boolean wipe, Options options) {
        Group group = core.root().group(id).orElseThrow(() -> ApiError.unknownGroup(id));
        Set<PathId> wiped = new HashSet<>();
        if (wipe) {
            wiped.add(id);
            wiped.addAll(group.allApps().keySet());
            wiped.addAll(group.allPods().keySet());
        }
        return deployer.deploy(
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
        builder.wipe(keptVolumes().filter(volume -> volume.app().isWithin(id)).toList(), Set.of(id));
        keptVolumes()
                .filter(volume -> volume.app().isWithin(id) && !isDeletable(volume))
                .forEach(volume -> builder.record(new Entry.VolumeRemoved(volume.persistenceId())));
        return group.isEmpty()
                ? builder.decide(core.root())
                : replaceTree(core.root().withoutGroup(id, version));
    }

    /** @param volumes the apps and pods with persistent volumes, also deleted ones */
    public record GroupsWithVolumes(Group root, List<PathId> volumes) {}

    /** The present state; a snapshot can lag. */
    public Decision<Entry, Effect, GroupsWithVolumes> groupsWithVolumes() {
        return Decision.reply(new GroupsWithVolumes(
                core.root(),
                keptVolumes()
                        .filter(GroupOperations::isDeletable)
                        .map(VolumeLocation::app)
                        .distinct()
                        .toList()));
    }

    private Stream<VolumeLocation> keptVolumes() {
        return core.volumeTable().kept().stream();
    }

    private static boolean isDeletable(VolumeLocation volume) {
        return !volume.isHostPath() && (volume.engine() == null || volume.name() != null);
    }

    /** For changes that need no deployment. */
    private Decision<Entry, Effect, Group> replaceTree(Group root) {
        builder.record(TreeDiff.between(core.root(), root, version));
        return builder.decide(root);
    }
}
