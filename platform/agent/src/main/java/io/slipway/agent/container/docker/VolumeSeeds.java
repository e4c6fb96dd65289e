package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.agent.container.ContainerSpec;
import io.slipway.agent.staging.ForeignFiles;
import io.slipway.agent.staging.SharedFolder;
import io.slipway.agent.staging.StagedVolume;
import io.slipway.json.Json;
import io.slipway.mesosapi.ContainerInfo;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Fills empty persistent volumes with what the image has at their paths, with its owners and modes. Engines do that for
 * their own volumes, but not for folders of the host. Blocks.
 *
 * @param agent the value of {@link ContainerRequest#AGENT_LABEL}
 */
record VolumeSeeds(Engine engine, ForeignFiles files, String agent, ContainerSpec spec) {
    private static final Duration COPY_TIMEOUT = Duration.ofMinutes(30);

    /**
     * Must be called before the task's container is created: one without mounts briefly has its name.
     *
     * @param severalUsers whether more than one may use the volumes; then those that the image lacks get the mode 0755
     */
    void fill(String image, ContainerInfo container, boolean severalUsers) throws IOException {
        Map<Path, String> empty = emptyVolumes(container);
        if (empty.isEmpty()) {
            return;
        }
        String name = ContainerRequest.name(spec.id());
        ObjectNode request = Json.object().put("Image", image);
        request.putArray("Entrypoint").add("never-started");
        request.putObject("Labels")
                .put(ContainerRequest.AGENT_LABEL, agent)
                .put(ContainerRequest.CONTAINER_LABEL, spec.id().value());
        JsonNode _ = engine.send(Engine.Call.post("/containers/create?name=" + Engine.encode(name), request));
        for (Map.Entry<Path, String> volume : empty.entrySet()) {
            try (StagedVolume staged = new StagedVolume(files, volume.getKey())) {
                if (copy(name, volume.getValue(), staged) || severalUsers || SharedFolder.isShared(volume.getKey())) {
                    staged.fill();
                }
            }
        }
        engine.remove(name);
    }

    /** Their folders, with their paths in the container. */
    private Map<Path, String> emptyVolumes(ContainerInfo container) throws IOException {
        Map<Path, String> empty = new LinkedHashMap<>();
        for (ContainerInfo.Mount mount : container.mounts()) {
            if (mount.source() instanceof ContainerInfo.Source.HostPath host
                    && mount.containerPath().startsWith("/")) {
                Path source = spec.sandbox().resolve(host.path());
                for (Path folder : spec.folders()) {
                    if (StagedVolume.isPersistent(folder)
                            && Files.exists(source)
                            && Files.isSameFile(source, folder)
                            && StagedVolume.isEmpty(folder)) {
                        empty.putIfAbsent(folder, mount.containerPath());
                    }
                }
            }
        }
        return empty;
    }

    /** With the final dot the engine follows a link, and names the entries relative to the folder. */
    private boolean copy(String container, String path, StagedVolume staged) throws EngineException {
        Engine.Call call =
                Engine.Call.of("GET", "/containers/" + container + "/archive?path=" + Engine.encode(path + "/."));
        try {
            return engine.within(COPY_TIMEOUT, call, body -> unpack(new BufferedInputStream(body), staged));
        } catch (EngineException e) {
            if (!e.isNotFound()) {
                throw new EngineException(
                        500, "cannot copy " + path + " of the image into its new volume: " + e.getMessage(), e);
            }
            return false;
        }
    }

    /** Podman sends an archive without entries for an empty folder. */
    private boolean unpack(BufferedInputStream archive, StagedVolume staged) throws EngineException {
        try {
            archive.mark(1);
            boolean hasEntries = archive.read() > 0;
            archive.reset();
            if (hasEntries) {
                staged.unpack(archive, true, spec.confinement() == null);
            }
            return hasEntries;
        } catch (IOException e) {
            throw new EngineException(500, String.valueOf(e.getMessage()), e);
        }
    }
}
