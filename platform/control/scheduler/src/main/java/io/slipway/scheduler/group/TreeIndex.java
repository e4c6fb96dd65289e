package io.slipway.scheduler.group;

import io.slipway.marathonapi.Dependencies;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupChanges;
import io.slipway.scheduler.app.ServicePorts;

/**
 * A tree with indexes over all its apps. It is updated from what has changed, so that no change has to visit all apps.
 * Immutable.
 *
 * @param root the tree
 * @param ports which app has which service ports
 * @param dependencies which app depends on which
 */
public record TreeIndex(Group root, ServicePorts ports, Dependencies dependencies) {
    /** Indexes a whole tree. */
    public static TreeIndex of(Group root) {
        return new TreeIndex(root, ServicePorts.NONE.to(GroupChanges.all(root)), Dependencies.of(root));
    }

    /** Returns the index of another tree. */
    public TreeIndex to(Group later) {
        return to(later, GroupChanges.between(root, later));
    }

    /**
     * Returns the index of another tree.
     *
     * @param changes the difference between this tree and {@code later}
     */
    public TreeIndex to(Group later, GroupChanges changes) {
        return new TreeIndex(later, ports.to(changes), dependencies.to(later, changes));
    }
}
