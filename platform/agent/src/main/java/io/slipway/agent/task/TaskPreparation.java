package io.slipway.agent.task;

import io.slipway.agent.checkpoint.TaskRecord;
import io.slipway.agent.container.ContainerKind;
import io.slipway.agent.container.DiskFull;
import io.slipway.agent.container.LaunchException;
import io.slipway.agent.volume.NamedMounts;
import io.slipway.agent.volume.Volumes;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.ContainerInfo.Mount;
import io.slipway.mesosapi.ContainerInfo.Source;
import io.slipway.mesosapi.PersistentVolume;
import io.slipway.mesosapi.TaskInfo;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Creates what a task needs on disk before its files are fetched: sandbox, checkpoint and volumes. */
final class TaskPreparation {
    private TaskPreparation() {}

    /**
     * Blocks.
     *
     * @throws IllegalArgumentException when the task is invalid; the message is for its owner
     * @throws LaunchException when the agent cannot write these files
     */
    static void prepare(TaskRecord record, TaskServices services) {
        try {
            if (record.task().isDelegated()) { // its sandbox is that of its executor
                services.checkpoints().saveTask(record);
                return;
            }
            if (record.task().runsExecutor()) {
                openExecutorPort(services);
            }
            checkContainer(record.task());
            services.sandboxes().create(record.sandbox(), record.user());
            services.checkpoints().saveTask(record);
            for (PersistentVolume volume : record.task().volumes()) {
                Volumes.Place place = Volumes.Place.of(
                        record.frameworkId(), volume, record.task().resources());
                services.volumes().link(record.task().agentId(), place, volume, record.sandbox());
            }
            services.groupFolders().link(record);
            new NamedMounts(services.volumes(), record.task()).provide(record.sandbox());
            new TaskMounts(record, services).link();
        } catch (IllegalArgumentException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw new LaunchException(
                    DiskFull.is(e)
                            ? "no space left on the agent's disk ("
                                    + services.sandboxes().work()
                                    + "): cannot create the task's sandbox; free some space there"
                            : "cannot create the sandbox " + record.sandbox() + ": " + e,
                    e);
        }
    }

    /** Blocks. */
    static void openExecutorPort(TaskServices services) {
        try {
            services.executorPort().open();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot save the port for executors", e);
        }
    }

    /** A task without an image is a process of the machine, with the machine's name and files. */
    private static void checkContainer(TaskInfo task) {
        if (task.buildsImages() && ContainerKind.of(task) != ContainerKind.PROCESS) {
            throw new IllegalArgumentException(
                    "the label " + TaskInfo.BUILD_IMAGES_LABEL + " needs a task without an image; remove one of them");
        }
        ContainerInfo container = task.container();
        if (container == null || ContainerKind.of(task) != ContainerKind.PROCESS) {
            return;
        }
        if (container.hostname() != null) {
            throw new IllegalArgumentException("container hostname '" + container.hostname()
                    + "' needs a container image; without one a task has its agent's hostname");
        }
        for (Mount mount : container.mounts()) {
            if (mount.source() instanceof Source.GroupFolder && task.group() == null) {
                throw new IllegalArgumentException("container volume '" + mount.containerPath()
                        + "' is shared by a group of tasks, and this task is not one of a group");
            }
        }
    }
}
