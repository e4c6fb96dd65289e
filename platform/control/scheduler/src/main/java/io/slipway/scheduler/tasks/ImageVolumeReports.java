package io.slipway.scheduler.tasks;

import io.slipway.mesosapi.ImageVolume;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.instance.ImageVolumes;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.instance.VolumeNames;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.state.SchedulerCore;

/** Puts the volumes on record that agents have created for the {@code VOLUME}s of images. */
final class ImageVolumeReports {
    private ImageVolumeReports() {}

    /**
     * Records those that a status update of the instance's current task names. If the instance has another one on
     * record at that path, as after a restore of the masters, that becomes an orphan: the running task has newer data.
     */
    static void record(DecisionBuilder builder, Instance instance, TaskStatus status) {
        SchedulerCore core = builder.core();
        for (ImageVolume reported : ImageVolume.in(status.attached().labels())) {
            if (core.volumeTable().has(reported.id())
                    || !VolumeNames.isOfImage(reported.id())
                    || !VolumeNames.appOf(reported.id()).equals(instance.app())) {
                continue;
            }
            String container = InstanceId.ofTask(status.taskId()).orElseThrow().container();
            VolumeLocation volume = VolumeLocation.ofImage(instance, container, reported);
            core.runSpec(instance.app())
                    .ifPresent(app -> core.volumes(app.id()).stream()
                            .filter(old -> old.containerPath().equals(volume.containerPath())
                                    && (app.isOnEveryNode()
                                            ? old.agentId().equals(volume.agentId())
                                            : old.index() == volume.index())
                                    && ImageVolumes.isMounted(app, old))
                            .forEach(old -> builder.record(new Entry.VolumeRemoved(old.persistenceId()))));
            builder.record(new Entry.VolumePut(volume));
        }
    }
}
