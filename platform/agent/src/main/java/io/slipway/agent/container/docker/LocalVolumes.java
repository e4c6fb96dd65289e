package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.agent.staging.EngineStore;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.agent.VolumeCalls;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Reaches volumes through the engine's API, which also works without root and with an engine in a virtual machine.
 *
 * @param wanted the containers that are no orphans
 */
record LocalVolumes(Engine engine, DockerSettings settings, Set<ContainerId> wanted, Supplier<ContainerId> ids)
        implements EngineStore {
    private static final Duration COPY_TIMEOUT = Duration.ofDays(1);

    @Override
    public Optional<VolumeCalls.EngineVolume> find(String name) throws IOException {
        JsonNode volume =
                name.matches("\\w[\\w.-]*") ? engine.find("/volumes/" + name).orElse(null) : null;
        if (volume == null
                || !volume.path("Name").asText().equals(name)
                || !volume.path("Driver").asText().equals("local")
                || volume.path("Options").has("device")) {
            return Optional.empty();
        }
        JsonNode running = engine.get("/containers/json?filters=" + Engine.encode("{\"volume\":[\"" + name + "\"]}"));
        return Optional.of(new VolumeCalls.EngineVolume(
                name,
                volume.path("Mountpoint").asText(),
                running.valueStream()
                        .map(one -> one.at("/Names/0").asText().replaceFirst("^/", ""))
                        .toList(),
                running.valueStream().anyMatch(one -> one.path("Labels").has("com.docker.compose.container-number"))));
    }

    @Override
    public void export(String name, Reader reader) throws IOException {
        if (find(name).isEmpty()) {
            throw new IOException("the engine has no local volume " + name);
        }
        ContainerId id = ids.get();
        String container = ContainerRequest.name(id);
        ObjectNode request = ContainerRequest.idle(settings, id);
        ContainerRequest.addVolume(
                request.withObject("/HostConfig").put("NetworkMode", "none"),
                new ContainerInfo.Source.EngineVolume("", name, Map.of()),
                "/volume",
                true);
        ImageVolumes.spareMounted(request);
        wanted.add(id);
        try {
            EngineSockets.markUsed(settings);
            PauseImage.provide(engine);
            JsonNode _ = engine.send(Engine.Call.post("/containers/create?name=" + Engine.encode(container), request));
            boolean _ = engine.within(
                    COPY_TIMEOUT,
                    Engine.Call.of("GET", "/containers/" + container + "/archive?path=" + Engine.encode("/volume/.")),
                    body -> {
                        reader.read(body);
                        return true;
                    });
        } finally {
            wanted.remove(id);
            engine.remove(container);
        }
    }

    @Override
    public void delete(String name) throws IOException {
        if (find(name).isPresent()) {
            engine.removeVolume(name);
        }
    }
}
