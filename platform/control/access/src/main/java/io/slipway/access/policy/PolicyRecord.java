package io.slipway.access.policy;

import io.slipway.marathonapi.PathId;

/** A change of the policies, as written to the log. */
sealed interface PolicyRecord {
    /** The switches of the cluster were set. */
    record Switched(boolean enforces, boolean hidesDefinitions) implements PolicyRecord {}

    /** A path has a new policy. */
    record PolicySet(PathId path, Policy policy) implements PolicyRecord {}
}
