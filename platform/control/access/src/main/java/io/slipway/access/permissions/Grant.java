package io.slipway.access.permissions;

import io.slipway.marathonapi.PathId;

/**
 * A role of a user, for the whole cluster or for a path.
 *
 * @param role the permissions
 * @param path the group or app to which they apply, with everything below it; the root for the whole cluster
 */
public record Grant(Role role, PathId path) implements Comparable<Grant> {
    /** @throws IllegalArgumentException if the path is relative, or the role only exists for the whole cluster */
    public Grant {
        if (!path.absolute()
                || path.segments().contains("..")
                || path.segments().contains(".")) {
            throw new IllegalArgumentException("path '" + path + "': expected an absolute one such as /team");
        }
        if (role == Role.OWNER && path.segments().size() != 1) {
            throw new IllegalArgumentException(
                    "role owner is for a team: expected a top-level path such as /shop, got '" + path + "'");
        }
        if (role.isForWholeCluster() && !path.isRoot()) {
            throw new IllegalArgumentException(
                    "role " + role.word() + " is for the whole cluster: expected path '/', got '" + path + "'");
        }
    }

    /** Grants a role for the whole cluster. */
    public static Grant of(Role role) {
        return new Grant(role, PathId.ROOT);
    }

    @Override
    public int compareTo(Grant other) {
        int byRole = role.compareTo(other.role);
        return byRole != 0 ? byRole : path.compareTo(other.path);
    }

    @Override
    public String toString() {
        return role.word() + (role.isForWholeCluster() ? "" : " of " + path);
    }
}
