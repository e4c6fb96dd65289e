package io.slipway.scheduler.operations;

import io.slipway.marathonapi.PathId;
import io.slipway.scheduler.instance.InstanceId;
import java.util.Set;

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
record ChangeScope(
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
