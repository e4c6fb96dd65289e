package io.slipway.scheduler.journal;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ReleasePolicy;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskId;
import io.slipway.scheduler.deployment.Answered;
import io.slipway.scheduler.deployment.Deployment;
import io.slipway.scheduler.instance.Failure;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.instance.StatusChange;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.release.PlannedJob;
import io.slipway.scheduler.release.Release;
import io.slipway.scheduler.release.ReleaseStatus;
import java.time.Instant;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A record of one change of the scheduler's durable state. Most contain the complete new state of one object. */
public sealed interface Entry {
    /** The master assigned the framework's id; null after it has removed that framework. */
    record FrameworkIdChanged(@Nullable FrameworkId id) implements Entry {}

    /**
     * Apps and groups have changed.
     *
     * @param version the new version of the root group
     * @param apps the added and changed apps and pods
     * @param removedApps the deleted apps and pods
     * @param groups the added and changed groups, without their contents
     * @param removedGroups the groups that were deleted with their contents
     */
    record TreeChanged(
            Instant version,
            List<RunSpec> apps,
            List<PathId> removedApps,
            List<GroupFrame> groups,
            List<PathId> removedGroups)
            implements Entry {
        /** Copies the lists. */
        public TreeChanged {
            apps = List.copyOf(apps);
            removedApps = List.copyOf(removedApps);
            groups = List.copyOf(groups);
            removedGroups = List.copyOf(removedGroups);
        }
    }

    /**
     * Apps and groups have changed, and the deployment for this has started.
     *
     * @param deployment without its apps, which follow from the change and the previous state
     * @param answered the request that started it, if it has an idempotency key
     */
    record DeploymentStarted(
            TreeChanged change,
            Deployment deployment,
            @Nullable Answered answered) implements Entry {}

    /** A group without its contents. */
    record GroupFrame(
            PathId id,
            SortedSet<PathId> dependencies,
            Instant version,
            @Nullable Boolean enforceRole) {
        /** Copies the set. */
        public GroupFrame {
            dependencies = java.util.Collections.unmodifiableSortedSet(new TreeSet<>(dependencies));
        }
    }

    /** A deployment has started another step. */
    record DeploymentStepChanged(String id, int step) implements Entry {}

    /**
     * The complete state of a deployment. Used in snapshots only; earlier versions also wrote it for each step.
     *
     * @param answered the request that started it, if it has an idempotency key
     */
    record DeploymentPut(Deployment deployment, @Nullable Answered answered) implements Entry {
        /** The state of a deployment whose request has no idempotency key. */
        public DeploymentPut(Deployment deployment) {
            this(deployment, null);
        }
    }

    /** A deployment has ended, successfully or not. */
    record DeploymentRemoved(String id) implements Entry {}

    /**
     * Instances were added or have changed.
     *
     * @param instances their complete new state, in the order of the changes
     */
    record InstancesPut(List<Instance> instances) implements Entry {
        /** Copies the list. */
        public InstancesPut {
            instances = List.copyOf(instances);
        }
    }

    /**
     * Status updates of tasks have changed existing instances.
     *
     * @param changes only what changed, in the order of the changes
     */
    record InstancesReported(List<StatusChange> changes) implements Entry {
        /** Copies the list. */
        public InstancesReported {
            changes = List.copyOf(changes);
        }
    }

    /** An instance was removed. */
    record InstanceRemoved(InstanceId id) implements Entry {}

    /**
     * A version has run an image, and all its further tasks run the same.
     *
     * @param configuredAt identifies the version, and those that differ from it only by scaling
     * @param image as the definition names it
     */
    record ImagePinned(PathId app, Instant configuredAt, String image, String digest) implements Entry {}

    /** Whether a lost spread is repaired without a request. */
    record RebalancingSet(boolean automatic) implements Entry {}

    /** The earlier versions and the releases of a removed top-level group are dropped. */
    record GroupForgotten(PathId id) implements Entry {}

    /** A task ended without being killed. */
    record TaskFailed(Failure failure) implements Entry {}

    /** A volume was created, or is to be destroyed. */
    record VolumePut(VolumeLocation volume) implements Entry {}

    /**
     * A task was given up while its agent was unreachable, so it may still write.
     *
     * @param volumes those that no other exclusive writer gets until it has ended
     */
    record WriterAbandoned(TaskId task, AgentId agent, String host, List<String> volumes) implements Entry {}

    /** The task of {@link WriterAbandoned} is known to have ended. */
    record WriterEnded(TaskId task) implements Entry {}

    /** A volume was destroyed or given up. */
    record VolumeRemoved(@JsonProperty("id") String persistenceId) implements Entry {}

    /**
     * A release has started. An earlier record contains its deployment, and thereby its changes.
     *
     * @param apps the apps of the release
     * @param at the time when it started
     * @param pods those of {@code apps} that are pods, whose requests a master of an earlier level would not divide
     */
    record ReleaseStarted(
            String id,
            ReleasePolicy policy,
            List<PathId> apps,
            String deployment,
            Instant at,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<PlannedJob> jobs,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<PathId> pods)
            implements Entry {
        /** Copies the lists. */
        public ReleaseStarted {
            apps = List.copyOf(apps);
            jobs = List.copyOf(jobs);
            pods = List.copyOf(pods);
        }
    }

    /** The status of a release has changed. */
    record ReleaseStatusChanged(String id, ReleaseStatus status) implements Entry {}

    /** The complete state of a release. Used in snapshots, and when the version that it keeps is scaled. */
    record ReleasePut(Release release) implements Entry {}
}
