package io.slipway.master.tasks;

import io.slipway.mesosapi.PersistentVolume;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import org.jspecify.annotations.Nullable;

/** Finds the created volumes that a task names. Pure. */
public final class TaskVolumes {
    private TaskVolumes() {}

    /**
     * The task with the offered entries for its volumes. A framework need not repeat the additions to these, and cannot
     * change them.
     */
    public static TaskInfo resolved(TaskInfo task, Resources offered) {
        Resources resources = task.resources();
        for (PersistentVolume volume : task.volumes()) {
            Resource created = volume.in(offered);
            if (created == null) {
                continue;
            }
            Resources asVolume = Resources.of(created);
            Resources asDisk = Resources.of(created.with(created.traits().withVolume(null)));
            if (resources.contains(asVolume) || resources.contains(asDisk)) {
                resources = resources
                        .minus(resources.contains(asVolume) ? asVolume : asDisk)
                        .plus(asVolume);
            }
        }
        return task.volumes().isEmpty() ? task : task.withResources(resources);
    }

    /** Why a task cannot have its volumes and disks, as a sentence; null if it can. */
    static @Nullable String problem(TaskInfo task, Resources offered) {
        Resource part = offered.dividedBy(task.resources());
        if (part != null) {
            return "Task uses only a part of a mount disk or volume: " + part;
        }
        for (PersistentVolume volume : task.volumes()) {
            boolean mustExist = task.resources().entries().stream()
                    .anyMatch(one -> one.name().equals(Resources.DISK)
                            && one.traits().volume() == null
                            && (one.traits().disk() != null || one.traits().reservation() != null));
            if (volume.in(task.resources()) == null && (mustExist || volume.in(offered) != null)) {
                return "Persistent volume '" + volume.persistenceId() + "' is not in the offers with this size and"
                        + " reservation; CREATE it first, and give the task the resource as it is offered";
            }
        }
        return null;
    }
}
