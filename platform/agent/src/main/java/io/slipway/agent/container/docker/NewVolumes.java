package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.runtime.codes.FixedWording;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The folders of the host and the named volumes that a container is the first to use. The engine would create them for
 * root, so they are given to the container's user. Existing ones are never changed. The methods block.
 */
record NewVolumes(List<Path> folders, List<String> named) {

    /** Must be called before the container is created. */
    static NewVolumes of(Engine engine, ContainerInfo container) throws EngineException {
        List<Path> folders = new ArrayList<>();
        List<String> named = new ArrayList<>();
        for (ContainerInfo.Mount mount : container.mounts()) {
            if (mount.readOnly()) {
                continue;
            }
            if (mount.source() instanceof ContainerInfo.Source.HostPath host
                    && host.path().startsWith("/")
                    && Files.notExists(Path.of(host.path()), LinkOption.NOFOLLOW_LINKS)) {
                folders.add(Path.of(host.path()));
            } else if (mount.source() instanceof ContainerInfo.Source.EngineVolume volume
                    && engine.find("/volumes/" + Engine.encode(volume.name())).isEmpty()) {
                named.add(volume.name());
            }
        }
        return new NewVolumes(folders, named);
    }

    /** Must be called before the container is started. Storage that a driver mounts keeps its owner. */
    void give(Engine engine, FolderOwner owner) throws EngineException {
        for (Path folder : folders) {
            owner.giveNew(folder);
        }
        for (String name : named) {
            JsonNode volume = engine.get("/volumes/" + Engine.encode(name));
            Path folder = Path.of(volume.path("Mountpoint").asText());
            if (volume.path("Driver").asText().equals("local") && folder.isAbsolute() && Files.isDirectory(folder)) {
                owner.giveNew(folder);
            }
        }
    }

    /** Adds to a warning that a started container has a {@code VOLUME} of its image, which is deleted with it. */
    static Optional<String> withUnkept(Optional<String> warning, JsonNode inspected) {
        return Stream.concat(warning.stream(), unkept(inspected).stream()).reduce((one, other) -> one + "; " + other);
    }

    private static Optional<String> unkept(JsonNode inspected) {
        return inspected
                .path("Mounts")
                .valueStream()
                .filter(mount -> mount.path("Name").asText().matches("[0-9a-f]{64}"))
                .map(mount -> mount.path("Destination").asText())
                .filter(path -> !path.matches("(/var)?/(tmp|run|log|cache)(/.*)?"))
                .sorted()
                .findFirst()
                .map(path -> FixedWording.UNKEPT_VOLUME.with(
                        path + " is deleted when the task ends; a persistent volume there keeps it"));
    }
}
