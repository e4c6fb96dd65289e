package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.mesosapi.ContainerInfo;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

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
}
