package io.slipway.scheduler.operations;

import io.slipway.marathonapi.AppUpdate;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.DeploymentInfo;
import io.slipway.marathonapi.GroupUpdate;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.ReleaseRequest;
import io.slipway.marathonapi.Task;
import io.slipway.runtime.codes.Warning;
import io.slipway.scheduler.deployment.Answered;
import io.slipway.scheduler.snapshot.Snapshot;
import io.slipway.scheduler.timeline.GroupTimeline;
import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The operations of the scheduler behind the HTTP API. Thread-safe; no method blocks. A future completes when the
 * change is durable. It fails with an {@link io.slipway.marathonapi.ApiError} if the request is invalid or impossible;
 * then nothing has changed. It fails with a {@link io.slipway.replication.NotLeadingException} if this process does not
 * lead. {@link io.slipway.marathonapi.AppSpecs} and {@link io.slipway.marathonapi.GroupSpecs} convert and validate
 * updates.
 */
public interface SchedulerApi {
    /** The current state. It includes every change whose future has completed. */
    Snapshot snapshot();

    /** Whether this process leads; only the leader can make changes. */
    boolean isLeading();

    /** Creates, changes or replaces apps in one deployment: either all or none. */
    CompletableFuture<Deployment> updateApps(List<AppUpdate> updates, AppMode mode, Options options);

    /**
     * Deletes an app.
     *
     * @param wipe also delete its persistent volumes
     */
    CompletableFuture<Deployment> deleteApp(PathId app, boolean wipe, Options options);

    /**
     * Creates or replaces a pod.
     *
     * @param create true fails with 409 if the pod exists; false fails with 404 if it does not
     */
    CompletableFuture<Deployment> updatePod(PodDefinition pod, boolean create, Options options);

    /** For the only scheduler: starts its leadership anew, so it subscribes again and checks all tasks. */
    void abdicate();

    /** Deletes a pod; with {@code wipe} also its persistent volumes. */
    CompletableFuture<Deployment> deletePod(PathId pod, boolean wipe, Options options);

    /** Kills instances of a pod, which are replaced. Ignores unknown ids. */
    CompletableFuture<Void> killPodInstances(PathId pod, Set<String> instances, Options options);

    /** Replaces all instances of an app, as its upgrade strategy says. */
    CompletableFuture<Deployment> restartApp(PathId app, Options options);

    /**
     * Creates or changes a group. With {@code version} it restores that version; with {@code scaleBy} it multiplies the
     * numbers of instances.
     *
     * @param create fail with 409 if the group exists
     */
    CompletableFuture<Deployment> updateGroup(GroupUpdate update, boolean create, Options options);

    /**
     * Deletes a group with everything in it.
     *
     * @param wipe also delete the persistent volumes
     */
    CompletableFuture<Deployment> deleteGroup(PathId group, boolean wipe, Options options);

    /** Sets whether apps of a top-level group get its role. Starts no deployment. */
    CompletableFuture<Void> enforceRole(PathId group, boolean enforceRole);

    /**
     * Kills tasks. Ignores unknown ids.
     *
     * @param tasks ids of tasks
     * @param how what happens afterwards
     */
    CompletableFuture<Killed> killTasks(Set<String> tasks, KillMode how, Options options);

    /**
     * Pauses an instance of an app: an idle task takes the place of its own, with the same volumes and ports, until the
     * pause ends. Fails with 404 if there is no such instance.
     *
     * @param index of the instance
     * @param pause false to end the pause
     * @return whether there was anything to do
     */
    CompletableFuture<Boolean> pause(PathId app, int index, boolean pause, Options options);

    /**
     * Cancels a deployment and starts another one that reverts it. With {@code force} it only cancels the deployment,
     * and all apps stay as they are.
     *
     * @return the deployment that reverts it; null with {@code force}
     */
    CompletableFuture<@Nullable Deployment> cancelDeployment(String id, Options options);

    /**
     * Releases new versions of apps: starts a deployment as {@link #updateApps} does, and monitors it until the apps
     * are live or rolled back.
     */
    CompletableFuture<StartedRelease> release(ReleaseRequest request, Options options);

    /** A dry run of a release for callers who may not use secrets: no registry is asked for tags. */
    CompletableFuture<StartedRelease> planRelease(ReleaseRequest request, ChangeReview review, Checks checks);

    /**
     * Aborts an active release.
     *
     * @param rollBack restore the previous versions; otherwise only its deployment is cancelled
     */
    CompletableFuture<Void> abortRelease(String id, boolean rollBack, Options options);

    /**
     * Promotes or holds a blue-green or canary release.
     *
     * @param step fails with 409 if the release is at another one, counted from 1
     */
    CompletableFuture<Void> steerRelease(String id, Steering how, OptionalInt step, Options options);

    /** Starts a new release of the same versions as one that has failed. */
    CompletableFuture<StartedRelease> retryRelease(String id, Options options);

    /** The URLs at which load balancers serve an app now. */
    List<String> urls(PathId app);

    /** The history of a group; fails with 404 if there is none. */
    CompletableFuture<GroupTimeline> timeline(PathId group);

    /** What a person can ask of a release with steps. */
    enum Steering {
        /** End the present step. */
        PROMOTE,
        /** Skip all steps. */
        PROMOTE_FULLY,
        /** Stay at the present weight. */
        HOLD
    }

    /** Ends the launch delay of an app. Fails with 404 if none of its instances wait in the queue. */
    CompletableFuture<Void> resetDelay(PathId app);

    /** How updates treat existing and missing apps. */
    enum AppMode {
        /** Creates apps. Fails with 409 if one exists. */
        CREATE,
        /** Changes the given fields of existing apps, and creates missing apps. */
        PUT_PARTIAL,
        /** Replaces all fields of existing apps, and creates missing apps. */
        PUT_WHOLE,
        /** Changes the given fields of existing apps. Fails with 404 if one is missing. */
        PATCH
    }

    /** What happens after tasks are killed. */
    enum KillMode {
        /** They are restarted. */
        RESTART,
        /** They are restarted, and their persistent volumes are deleted. */
        WIPE,
        /** Their apps are scaled down, by a deployment. */
        SCALE
    }

    /**
     * Options of a change.
     *
     * @param force cancel active deployments of the same apps, instead of failing with 409
     * @param dryRun only return what would be done
     * @param request the request with its idempotency key; if it is repeated, it gets the first answer again
     * @param review can refuse the resulting apps and groups
     */
    record Options(
            boolean force, boolean dryRun, Answered.@Nullable Request request, ChangeReview review, Checks checks) {
        /** Options of a request that no warning refuses. */
        public Options(boolean force, boolean dryRun, Answered.@Nullable Request request, ChangeReview review) {
            this(force, dryRun, request, review, Checks.LENIENT);
        }

        public Options with(Checks others) {
            return new Options(force, dryRun, request, review, others);
        }

        /** Options of a request without an idempotency key. */
        public Options(boolean force, boolean dryRun) {
            this(force, dryRun, null);
        }

        /** Options of a request without a review. */
        public Options(boolean force, boolean dryRun, Answered.@Nullable Request request) {
            this(force, dryRun, request, ChangeReview.NONE);
        }
    }

    /**
     * A started deployment, or the plan of a dry run.
     *
     * @param id the deployment's id; null for a dry run
     * @param version the version that changed apps and groups get
     * @param steps its steps
     * @param created the apps or the group that did not exist before
     * @param warnings about valid but probably unintended settings; their number is limited
     */
    record Deployment(
            @Nullable String id,
            Instant version,
            List<DeploymentInfo.Step> steps,
            Set<PathId> created,
            List<Warning> warnings) {
        /** Copies the collections. */
        public Deployment {
            steps = List.copyOf(steps);
            created = Set.copyOf(created);
            warnings = List.copyOf(warnings);
        }

        /** The sentences of its warnings. */
        public List<String> remarks() {
            return Warning.messages(warnings);
        }

        /** A deployment without remarks. */
        public Deployment(@Nullable String id, Instant version, List<DeploymentInfo.Step> steps, Set<PathId> created) {
            this(id, version, steps, created, List.of());
        }
    }

    /**
     * A started release.
     *
     * @param release its id; null for a dry run
     * @param deployment its first deployment
     * @param changes one for each app of the request; empty in the answer to a repeated request
     * @param coded the warnings about its images and hosts
     */
    record StartedRelease(
            @Nullable String release, Deployment deployment, List<ReleaseChange> changes, List<Warning> coded) {
        /** The sentences of its warnings. */
        public List<String> warnings() {
            return Warning.messages(coded);
        }

        /** The answer to a repeated request. */
        public StartedRelease(@Nullable String release, Deployment deployment) {
            this(release, deployment, List.of(), List.of());
        }
    }

    /**
     * The killed tasks.
     *
     * @param tasks their state before the kill
     * @param deployment the deployment that scales down, for {@link KillMode#SCALE}; otherwise null
     */
    record Killed(List<Task> tasks, @Nullable Deployment deployment) {
        /** Copies the list. */
        public Killed {
            tasks = List.copyOf(tasks);
        }
    }
}
