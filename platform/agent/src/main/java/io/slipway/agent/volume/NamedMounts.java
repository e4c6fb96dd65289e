package io.slipway.agent.volume;

import io.slipway.agent.staging.SharedFolder;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.ContainerInfo.Mount;
import io.slipway.mesosapi.ContainerInfo.Source;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.PersistentVolume;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.agent.VolumeCalls;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The named volumes of one task. Each is a folder of the agent, or a volume of the engine. */
public record NamedMounts(Volumes volumes, TaskInfo task) {
    private static Volumes.Place place(Source.Named volume) {
        return new Volumes.Place(new FrameworkId(volume.owner()), volume.id(), volume.disk());
    }

    /** The folder of each that has one. */
    public Map<Source.Named, Path> folders() {
        Map<Source.Named, Path> all = new LinkedHashMap<>();
        task.namedVolumes().stream()
                .filter(one -> one.engine() == null)
                .forEach(one -> all.put(one, volumes.folder(place(one))));
        return all;
    }

    /** Whether the size of a mount is that of its volume. Otherwise the instance that owns the volume knows it. */
    public static boolean knowsSize(Source.Named volume) {
        return volume.exclusive() || volume.id().contains("#named-");
    }

    /** The container with ordinary mounts in their place. A task without an image has links to the folders instead. */
    public ContainerInfo mounted(ContainerInfo container) {
        List<Mount> mounts = new ArrayList<>();
        for (Mount mount : container.mounts()) {
            if (!(mount.source() instanceof Source.Named named)) {
                mounts.add(mount);
            } else if (named.engine() != null) {
                mounts.add(new Mount(
                        mount.containerPath(),
                        mount.readOnly(),
                        new Source.EngineVolume("", named.engine(), Map.of())));
            } else if (container.image() != null) {
                mounts.add(new Mount(
                        mount.containerPath(),
                        mount.readOnly(),
                        new Source.HostPath(volumes.folder(place(named)).toString())));
            }
        }
        return container.withMounts(mounts);
    }

    /**
     * Creates the new ones, and checks that the others have their data. Blocks.
     *
     * @throws IllegalArgumentException if one cannot be used; the message is for the task's owner
     */
    public void provide(Path sandbox) throws IOException {
        ContainerInfo container = Objects.requireNonNullElse(task.container(), ContainerInfo.of(List.of()));
        for (Mount mount : container.mounts()) {
            if (!(mount.source() instanceof Source.Named named)) {
                continue;
            }
            if (named.engine() != null) {
                checkInEngine(named, named.engine());
                continue;
            }
            Path folder = container.image() == null
                    ? volumes.link(
                            task.agentId(),
                            place(named),
                            new PersistentVolume(named.id(), mount.containerPath(), named.sizeMb()),
                            sandbox)
                    : volumes.provide(task.agentId(), place(named));
            if (!named.exclusive()) {
                SharedFolder.mark(folder);
            }
        }
    }

    private void checkInEngine(Source.Named volume, String name) throws IOException {
        EngineBacked backed = new EngineBacked(volumes, volume.owner());
        backed.tie(volume.id(), name);
        Optional<VolumeCalls.EngineVolume> found = backed.find(volume.id());
        if (found.isEmpty()) {
            volumes.ledger().requireNew(volume.id(), "the engine's volume " + name);
        } else if (found.get().ofCompose()) {
            throw new IllegalArgumentException("volume " + volume.name() + " is the engine's volume " + name
                    + ", which a container of Compose uses; run 'docker compose down'");
        }
    }
}
