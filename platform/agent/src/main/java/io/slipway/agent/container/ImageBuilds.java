package io.slipway.agent.container;

import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.PersistentVolume;
import io.slipway.mesosapi.TaskInfo;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The wish of a process to build images.
 *
 * @param cacheMb the size of its volume at {@code cache}, which then has buildah's storage; 0 without one
 */
public record ImageBuilds(long cacheMb) {
    private static final String CACHE = "cache";

    /** Empty for a task that builds none. */
    public static Optional<ImageBuilds> of(TaskInfo task) {
        if (!task.buildsImages()) {
            return Optional.empty();
        }
        Stream<Long> persistent = task.volumes().stream()
                .filter(volume -> task.group() == null && volume.containerPath().equals(CACHE))
                .map(PersistentVolume::sizeMb);
        Stream<Long> named = Stream.ofNullable(task.container())
                .flatMap(container -> container.mounts().stream())
                .filter(mount -> mount.containerPath().equals(CACHE))
                .map(mount -> mount.source() instanceof ContainerInfo.Source.Named volume ? volume.sizeMb() : 0L);
        return Optional.of(
                new ImageBuilds(Stream.concat(persistent, named).findFirst().orElse(0L)));
    }
}
