package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.agent.container.ContainerExit;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What the next agent process must know about a container. The files are not synced: containers end with their machine.
 * Every method blocks.
 *
 * @param folder the container's records
 */
record ContainerRecords(Path folder) {
    private static final String CREATING = "docker-creating.json";
    private static final String STARTED = "docker-started.json";
    private static final String OUTPUT = "docker-output.json";
    private static final String EXIT = "docker-exit.json";

    /** Must be called before the engine is asked for the container. */
    void saveCreating() throws IOException {
        write(CREATING, Json.object());
    }

    /** Whether the engine may have the container. */
    boolean isCreating() {
        return Files.exists(folder.resolve(CREATING));
    }

    void saveStarted(Started started) throws IOException {
        write(STARTED, started.toJson());
    }

    Optional<Started> started() throws IOException {
        return read(STARTED).map(Started::fromJson);
    }

    /** Saves how far the output has been copied. */
    void saveOutput(JsonNode position) throws IOException {
        write(OUTPUT, position);
    }

    Optional<JsonNode> output() throws IOException {
        return read(OUTPUT);
    }

    /** Must be called before the container is removed. */
    void saveExit(ContainerExit exit) throws IOException {
        ObjectNode json = Json.object().put("code", exit.code()).put("problem", exit.problem());
        if (exit.outOfMemory() != null) {
            json.put("memoryLimit", exit.outOfMemory().limitBytes());
        }
        write(EXIT, json);
    }

    /** Must be called before the container is created again. */
    void forgetRun() throws IOException {
        for (String name : List.of(STARTED, OUTPUT, EXIT)) {
            Files.deleteIfExists(folder.resolve(name));
        }
    }

    Optional<ContainerExit> exit() throws IOException {
        return read(EXIT)
                .map(json -> new ContainerExit(
                        json.path("code").isInt() ? json.path("code").intValue() : null,
                        json.has("memoryLimit")
                                ? outOfMemory(json.path("memoryLimit").asLong())
                                : null,
                        json.path("problem").asText()));
    }

    /** Engines tell neither the highest usage nor how many processes were killed. */
    static ContainerExit.OutOfMemory outOfMemory(long limitBytes) {
        return new ContainerExit.OutOfMemory(limitBytes, 0, 1, false);
    }

    private void write(String name, JsonNode json) throws IOException {
        WholeFile.replace(folder.resolve(name), Json.bytes(json));
    }

    /** A damaged file counts as missing: then the engine is asked. */
    private Optional<JsonNode> read(String name) throws IOException {
        try {
            return Optional.of(Json.parse(Files.readAllBytes(folder.resolve(name))));
        } catch (NoSuchFileException | JsonException e) {
            return Optional.empty();
        }
    }
}
