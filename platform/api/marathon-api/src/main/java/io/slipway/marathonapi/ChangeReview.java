package io.slipway.marathonapi;

import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Decides whether a change of apps and groups is allowed, by comparing the trees before and after. So the result does
 * not depend on the kind of request: a new definition, an earlier version or a cancelled deployment. Attached to
 * requests of the Marathon API. Runs on the scheduler's event loop and must not block.
 */
@FunctionalInterface
public interface ChangeReview {
    /** Allows everything. */
    ChangeReview NONE = (before, after) -> {};

    /**
     * Returns normally if the change is allowed.
     *
     * @param before the current tree
     * @param after the tree after the change
     * @throws ApiError if it is not allowed; then nothing is changed
     */
    void check(Group before, Group after);

    /**
     * Returns normally if deployments and tasks of these apps may be stopped.
     *
     * @throws ApiError if it is not allowed; then nothing is changed
     */
    default void checkEnding(Set<PathId> apps) {}

    /**
     * Returns normally if the team of {@code id} may store more. Not called for changes that add nothing.
     *
     * @param what the kind of stored things, such as {@code jobs}
     * @param size of all of this kind below the top-level path of {@code id}, after the change; see {@link AppSize}
     * @throws ApiError if that is above the team's budget
     */
    default void checkGrowth(PathId id, String what, LongSupplier size) {}

    /**
     * Returns normally if a command may be run in a task that has these secrets.
     *
     * @throws ApiError if it is not allowed
     */
    default void checkCommand(Set<String> secrets) {}

    /** As {@link #checkCommand}, for the checks of a release in the new tasks of an app. */
    default void checkCommandIn(RunSpec spec) {
        checkCommand(Set.copyOf(spec.secrets().values()));
    }

    /** As {@link #checkCommandIn}, for reading or replacing the data in the volumes of an app. */
    default void checkVolumesOf(RunSpec spec) {
        checkCommandIn(spec);
    }

    /**
     * Returns normally if a volume may be created in this group.
     *
     * @throws ApiError if its team has used up its disk
     */
    default void checkNewVolume(PathId group) {}

    /** As {@link #check}, for a change that is not made. */
    default void checkDryRun(Group before, Group after) {
        check(before, after);
    }

    /** As {@link #check}, for trees that have a job as their only app. */
    default void checkJob(Group before, Group after) {
        check(before, after);
    }

    /** As {@link #checkJob}, for a change that is not made. */
    default void checkJobDryRun(Group before, Group after) {
        checkJob(before, after);
    }

    /** As {@link #check}, for the way back from a deployment or release that has not ended. */
    default void checkUndo(Group before, Group after) {
        check(before, after);
    }
}
