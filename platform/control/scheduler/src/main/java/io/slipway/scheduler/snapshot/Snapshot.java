package io.slipway.scheduler.snapshot;

import io.slipway.http.paths.Sight;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.DeploymentInfo;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.NodeCoverage;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodInstance;
import io.slipway.marathonapi.QueueItem;
import io.slipway.marathonapi.ReadinessResult;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Task;
import io.slipway.marathonapi.TaskFailure;
import io.slipway.scheduler.release.Release;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The scheduler's state at one time. Immutable and safe to read from any thread. */
public interface Snapshot {
    /** The time of this snapshot. */
    Instant takenAt();

    /** All apps and groups. */
    Group root();

    /**
     * The tasks of an app, including ended ones whose instance is not yet restarted or removed. Empty for an unknown
     * app.
     */
    List<Task> tasks(PathId app);

    /** The task with this id. */
    Optional<Task> task(String id);

    /** The instances of a pod. Empty for an unknown pod. */
    List<PodInstance> podInstances(PathId pod);

    /** The last task failure of an app or a pod. */
    Optional<TaskFailure> lastFailure(PathId app);

    /** The last results of an app's readiness check. */
    List<ReadinessResult> readiness(PathId app);

    /** The active deployments, oldest first. */
    List<DeploymentInfo> deployments();

    /** The ids of the active deployments by the apps that they affect; cheaper than {@link #deployments}. */
    default Map<PathId, List<String>> deploymentsByApp() {
        Map<PathId, List<String>> ids = new HashMap<>();
        deployments()
                .forEach(deployment -> deployment
                        .affectedApps()
                        .forEach(app ->
                                ids.computeIfAbsent(app, _ -> new ArrayList<>()).add(deployment.id())));
        return ids;
    }

    /** The active releases and the last ones that ended, oldest first. */
    List<Release> releases();

    /** Empty unless it runs on every node. */
    default Optional<NodeCoverage> coverage(RunSpec spec) {
        return Optional.empty();
    }

    /** How many of its instances have ended, and are not started again. */
    default int ended(RunSpec spec) {
        return 0;
    }

    /** Whether both versions of an app serve with the instances that they should have, and no others run. */
    default boolean isSettled(Release release, PathId app) {
        return false;
    }

    /** The launch queue. */
    List<QueueItem> queue();

    /** The versions of an app or a pod, newest first. Empty if it never existed. */
    List<Instant> appVersions(PathId app);

    /** An app or a pod at {@code version}. */
    Optional<RunSpec> specAt(PathId spec, Instant version);

    /** An app at {@code version}. */
    Optional<AppDefinition> appAt(PathId app, Instant version);

    /** The versions of a group, newest first. Empty if it never existed. */
    List<Instant> groupVersions(PathId group);

    /** A group at {@code version}. */
    Optional<Group> groupAt(PathId group, Instant version);

    /** The framework's id; empty if the scheduler is not registered. */
    Optional<String> frameworkId();

    /** The part that a caller sees. */
    Snapshot within(Sight sight);
}
