package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The images that this agent has pulled or loaded, by name: with which logins, and when they were last used. Images
 * that others have put into the engine are not in it. Blocks; thread-safe.
 */
final class ImageRecords {
    /** The origin of an image that needs no login. */
    static final String OPEN = "open";

    private static final Logger LOG = LoggerFactory.getLogger(ImageRecords.class);
    private static final Duration PRECISION = Duration.ofMinutes(10);

    private final Path file;
    private final ObjectNode images;

    ImageRecords(Path file) throws IOException {
        this.file = file;
        JsonNode saved = Json.object();
        try {
            saved = Json.parse(Files.readAllBytes(file));
        } catch (NoSuchFileException e) {
            LOG.debug("no images yet", e);
        } catch (JsonException e) {
            LOG.error("{} is damaged; the images that the engine has will not be cleaned up: {}", file, e.getMessage());
        }
        this.images = saved instanceof ObjectNode object ? object : Json.object();
    }

    /** Whether the image came from this origin: {@link #OPEN}, one of a login, or the hash of an archive. */
    synchronized boolean has(String image, String origin) {
        return images.path(image).path("origins").has(origin);
    }

    /** Whether a task with a login of this origin may use the engine's copy without asking the registry. */
    synchronized boolean mayUse(String image, String origin) {
        if (images.has(image)) {
            return has(image, OPEN) || has(image, origin);
        }
        // The engine also finds an image by its digest if it was pulled by a tag.
        int digest = image.indexOf('@');
        List<String> tags = digest < 0
                ? List.of()
                : names().stream()
                        .filter(name -> name.startsWith(image.substring(0, digest) + ":"))
                        .toList();
        return tags.stream().allMatch(tag -> mayUse(tag, origin));
    }

    /** @param own whether the engine did not have it before, so that it may be deleted again */
    synchronized void add(String image, List<String> origins, boolean own, Instant now) {
        if (own || images.has(image)) {
            ObjectNode record = images.withObjectProperty(image).put("used", now.toEpochMilli());
            ObjectNode known = own ? record.putObject("origins") : record.withObjectProperty("origins");
            origins.forEach(origin -> known.put(origin, true));
            save();
        }
    }

    synchronized void used(String image, Instant now) {
        if (images.path(image) instanceof ObjectNode record
                && now.toEpochMilli() - record.path("used").asLong() > PRECISION.toMillis()) {
            record.put("used", now.toEpochMilli());
            save();
        }
    }

    synchronized List<String> names() {
        return images.properties().stream().map(Map.Entry::getKey).toList();
    }

    /** The images that were last used before {@code limit}, the oldest first. */
    synchronized List<String> unusedSince(Instant limit) {
        return images.properties().stream()
                .filter(image -> image.getValue().path("used").asLong() < limit.toEpochMilli())
                .sorted(Comparator.comparingLong(
                        image -> image.getValue().path("used").asLong()))
                .map(Map.Entry::getKey)
                .toList();
    }

    synchronized void remove(String image) {
        images.remove(image);
        save();
    }

    private void save() {
        try {
            long _ = WholeFile.write(file, out -> out.write(Json.bytes(images)));
        } catch (IOException e) {
            LOG.warn("cannot write {}; retrying with the next change: {}", file, e.getMessage());
        }
    }
}
