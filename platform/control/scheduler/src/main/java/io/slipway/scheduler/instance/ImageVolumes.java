package io.slipway.scheduler.instance;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.template.ContainerTemplate;
import io.slipway.marathonapi.template.TaskTemplate;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.ImageVolume;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Which of the volumes that agents have created for the {@code VOLUME}s of images a definition gets. Such a volume
 * belongs to an instance, as a persistent one does, but no definition has it and nothing is reserved for it. It stays
 * at its path when the image changes, until the definition mounts something there or calls the path scratch space.
 * Pure.
 */
public final class ImageVolumes {
    private ImageVolumes() {}

    /** Returns those among the volumes that the tasks of this definition get without asking. */
    public static List<VolumeLocation> of(RunSpec spec, List<VolumeLocation> volumes) {
        return volumes.isEmpty()
                ? volumes
                : volumes.stream().filter(volume -> isMounted(spec, volume)).toList();
    }

    /** Returns whether the tasks of this definition get the volume without asking. */
    public static boolean isMounted(RunSpec spec, VolumeLocation volume) {
        if (!volume.app().equals(spec.id()) || !volume.isOfImage()) {
            return false;
        }
        String path = path(volume);
        return container(spec, volume)
                        .filter(container ->
                                container.image() != null && !mounted(container).contains(path))
                        .isPresent()
                && ImageVolume.isKept(path, label -> spec.labels().getOrDefault(label, ""))
                && volume.names().stream().noneMatch(DataUse.of(spec).named()::containsKey);
    }

    /** Returns whether it is the volume of this instance on this agent. An app on every node has one on each. */
    public static boolean isFor(RunSpec spec, VolumeLocation volume, int index, AgentId agent) {
        return volume.agentId().equals(agent) && (spec.isOnEveryNode() || volume.index() == index);
    }

    /** Returns the container of this definition that the volume was created for. */
    public static Optional<ContainerTemplate> container(RunSpec spec, VolumeLocation volume) {
        return TaskTemplate.of(spec).containers().stream()
                .filter(container -> volume.containerPath()
                        .equals(spec instanceof AppDefinition ? path(volume) : container.name() + ":" + path(volume)))
                .findFirst();
    }

    /** Returns its path in the container. The record of a pod's volume has the name of the container before it. */
    public static String path(VolumeLocation volume) {
        return volume.containerPath().substring(volume.containerPath().indexOf('/'));
    }

    /** Returns the paths at which the definition of a container mounts something. */
    public static List<String> mounted(ContainerTemplate container) {
        return Stream.concat(
                        container.mounts().stream().map(mount -> mount.path().replaceFirst("/+$", "")),
                        Stream.ofNullable(container.image())
                                .flatMap(image -> image.parameters().stream())
                                .flatMap(one -> ImageVolume.pathOfParameter(one.key(), one.value()).stream()))
                .toList();
    }
}
