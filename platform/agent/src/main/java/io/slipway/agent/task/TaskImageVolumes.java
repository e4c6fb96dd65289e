package io.slipway.agent.task;

import io.slipway.agent.checkpoint.TaskRecord;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.ImageVolume;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.runtime.files.Sha256;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The volumes that were created for the {@code VOLUME}s of one task's image. The task's reports name them, so its
 * checkpoint has them too. Owner: the agent's loop.
 */
final class TaskImageVolumes {
    private static final Logger LOG = LoggerFactory.getLogger(TaskImageVolumes.class);

    private final TaskRecord record;
    private final TaskServices services;
    private volatile List<ImageVolume> all;

    /** @param latest the task's last report before the agent was restarted */
    TaskImageVolumes(TaskRecord record, TaskServices services, @Nullable TaskStatus latest) {
        this.record = record;
        this.services = services;
        this.all = latest == null ? List.of() : ImageVolume.in(latest.attached().labels());
    }

    List<ImageVolume> all() {
        return all;
    }

    /**
     * Adds those that its container has. Returns whether any is new.
     *
     * @param found the names in the engine, by path
     */
    boolean add(Map<String, String> found) {
        Map<String, String> fresh = new TreeMap<>(found);
        all.forEach(known -> fresh.remove(known.path()));
        fresh.forEach((path, engine) -> {
            ImageVolume volume = new ImageVolume(path, id(path, engine), engine);
            all = Stream.concat(all.stream(), Stream.of(volume)).toList();
            services.blocking().execute(() -> tie(volume));
        });
        return !fresh.isEmpty();
    }

    /** It has the form of the ids that the scheduler gives. The id of a task starts with that of its app. */
    private String id(String path, String engine) {
        TaskInfo task = record.task();
        String image = String.valueOf(Objects.requireNonNull(task.container()).image());
        String index = task.command().environment().getOrDefault("SLIPWAY_INSTANCE_INDEX", "");
        return task.taskId().value().replaceFirst("^(.*)\\.(instance|marathon)-.*", "$1")
                + "#" + ImageVolume.MARK + ImageVolume.shortName(image) + ":"
                + ImageVolume.flat(task.group() == null ? path : task.name() + ":" + path)
                + "#" + (index.matches("\\d{1,9}") ? index : "0")
                + "-" + Sha256.of(engine).substring(0, 8);
    }

    private void tie(ImageVolume volume) {
        try {
            services.volumes().tie(record.frameworkId(), volume);
        } catch (IOException e) {
            LOG.warn("cannot note volume {}; the next listing does that: {}", volume.id(), e.toString());
        }
    }

    /** Returns the paths at which the task has volumes of earlier images, which its definition does not declare. */
    List<String> inherited() {
        return Stream.ofNullable(record.task().container())
                .flatMap(container -> container.mounts().stream())
                .filter(mount -> mount.source() instanceof ContainerInfo.Source.Named named
                        && named.name().equals(named.id()))
                .map(ContainerInfo.Mount::containerPath)
                .toList();
    }

    /** Returns the container with these volumes, for a start after its end. */
    ContainerInfo mounted(ContainerInfo container) {
        return container.withMounts(Stream.concat(
                        container.mounts().stream(),
                        all.stream()
                                .map(volume -> new ContainerInfo.Mount(
                                        volume.path(),
                                        false,
                                        new ContainerInfo.Source.EngineVolume("", volume.engine(), Map.of()))))
                .toList());
    }
}
