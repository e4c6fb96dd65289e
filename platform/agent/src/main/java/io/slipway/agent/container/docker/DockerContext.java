package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads which engine the user's {@code docker} talks to. Blocks. */
record DockerContext(Map<String, String> environment) {
    private static final Logger LOG = LoggerFactory.getLogger(DockerContext.class);

    /** Such as {@code unix:///run/docker.sock} or {@code ssh://builder}; empty for the default. */
    Optional<String> endpoint() {
        return variable("DOCKER_HOST")
                .or(() -> variable("DOCKER_CONFIG")
                        .map(Path::of)
                        .or(() -> variable("HOME").map(home -> Path.of(home, ".docker")))
                        .flatMap(this::endpointIn));
    }

    private Optional<String> endpointIn(Path folder) {
        String name = variable("DOCKER_CONTEXT")
                .orElseGet(() -> read(folder.resolve("config.json"))
                        .path("currentContext")
                        .asText(""));
        if (name.isEmpty() || name.equals("default")) {
            return Optional.empty();
        }
        try (Stream<Path> contexts = Files.list(folder.resolve("contexts/meta"))) {
            return Optional.of(contexts.map(context -> read(context.resolve("meta.json")))
                    .filter(context -> context.path("Name").asText().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new IOException("no context has this name"))
                    .at("/Endpoints/docker/Host")
                    .asText());
        } catch (IOException e) {
            LOG.warn("ignoring Docker's context '{}' in {}: {}; see 'docker context ls'", name, folder, e.toString());
            return Optional.empty();
        }
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
    }

    private static JsonNode read(Path file) {
        try {
            return Files.exists(file) ? Json.parse(Files.readAllBytes(file)) : Json.object();
        } catch (IOException | JsonException e) {
            LOG.warn("ignoring {}: it is unreadable or not JSON", file); // the cause could quote a login
            return Json.object();
        }
    }
}
