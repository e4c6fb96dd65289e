package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.mesosapi.ContainerId;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Removes containers and images that this agent has put into the engine and no longer needs. Blocks. */
record EngineCleanup(Engine engine, DockerSettings settings, ImageRecords images) {
    private static final Logger LOG = LoggerFactory.getLogger(EngineCleanup.class);

    /** Images are deleted when more of the engine's disk is used than this, and down to {@link #ENOUGH}. */
    private static final double TOO_FULL = 0.85;

    private static final double ENOUGH = 0.75;
    private static final Pattern ROOT = Pattern.compile("(?m)^\\s*root\\s*=\\s*[\"']([^\"']+)");
    private static final Duration MIN_AGE = Duration.ofHours(1);

    /** The part of a disk that is used, 0 to 1. */
    @FunctionalInterface
    interface Disk {
        double used() throws IOException;
    }

    /** Deletes an image, and returns whether it is gone. */
    @FunctionalInterface
    interface Deletion {
        boolean delete(String image) throws IOException;
    }

    /** @param wanted whether a container is being launched or watched */
    void removeOrphans(Predicate<ContainerId> wanted) throws EngineException {
        ObjectNode filters = Json.object();
        filters.putArray("label").add(ContainerRequest.AGENT_LABEL + "=" + settings.agent());
        for (JsonNode container : engine.get("/containers/json?all=1&filters=" + Engine.encode(filters))) {
            String id = container
                    .path("Labels")
                    .path(ContainerRequest.CONTAINER_LABEL)
                    .asText();
            if (!id.isEmpty() && !wanted.test(new ContainerId(id))) {
                LOG.info("removing container {} from the engine: it belongs to no task", id);
                engine.remove(container.path("Id").asText());
            }
        }
    }

    /** Does nothing if the engine's disk is not one of this machine. */
    void deleteImages(Instant now) throws IOException {
        Path root = imageFolder(engine.info(), Path.of("/etc/containerd/config.toml"));
        if (root.isAbsolute() && Files.isDirectory(root)) {
            FileStore disk = Files.getFileStore(root);
            deleteImages(images, now, () -> 1 - (double) disk.getUsableSpace() / disk.getTotalSpace(), this::delete);
        }
    }

    /**
     * With the image store of containerd, images lie in the root of that daemon, unless Docker runs one of its own.
     *
     * @param containerd the settings of the machine's containerd
     */
    static Path imageFolder(JsonNode info, Path containerd) throws IOException {
        Path docker = Path.of(info.path("DockerRootDir").asText(""));
        if (!info.path("DriverStatus").toString().contains("io.containerd.snapshotter")
                || !Files.isDirectory(docker)
                || Files.isDirectory(docker.resolve("containerd/daemon"))) {
            return docker;
        }
        String settings = Files.isReadable(containerd) ? Files.readString(containerd) : "";
        Matcher root = ROOT.matcher(settings.split("(?m)^\\s*\\[", 2)[0]); // plugins have roots too
        return Path.of(root.find() ? root.group(1) : "/var/lib/containerd");
    }

    static void deleteImages(ImageRecords images, Instant now, Disk disk, Deletion deletion) throws IOException {
        if (disk.used() <= TOO_FULL) {
            return;
        }
        for (String image : images.unusedSince(now.minus(MIN_AGE))) {
            if (disk.used() > ENOUGH && deletion.delete(image)) {
                LOG.info("deleted the image {}: the engine's disk is nearly full", image);
                images.remove(image);
            }
        }
    }

    /** Deletes all own images that no container has, and returns their names. */
    List<String> deleteUnusedImages() throws EngineException {
        Set<String> used = Set.copyOf(engine.get("/containers/json?all=1").findValuesAsText("ImageID"));
        List<String> deleted = new ArrayList<>();
        for (String image : images.names()) {
            // Of an image with several names, the engine would remove all but one, even while a container has it.
            Optional<String> id = engine.find("/images/" + image + "/json")
                    .map(found -> found.path("Id").asText());
            if (id.filter(used::contains).isEmpty() && delete(image)) {
                images.remove(image);
                id.ifPresent(present -> deleted.add(image));
            }
        }
        LOG.info("deleted the unused images {} on request", deleted);
        return deleted;
    }

    /** The engine refuses it while a container has the image. */
    private boolean delete(String image) throws EngineException {
        try {
            JsonNode _ = engine.send(Engine.Call.of("DELETE", "/images/" + image));
            return true;
        } catch (EngineException e) {
            if (e.isUnanswered()) {
                throw e;
            }
            return e.isNotFound();
        }
    }
}
