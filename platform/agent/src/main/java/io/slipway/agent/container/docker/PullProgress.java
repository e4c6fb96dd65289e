package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.json.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** Adds up what an engine reports while it pulls or loads an image. Thread-safe. */
final class PullProgress {
    private final Map<String, Layer> layers = new HashMap<>();
    private long steps;

    private static final class Layer {
        private long downloaded;
        private long size;
        private long unpacked;
        private String status = "";
    }

    /**
     * Reads a response to its end. Returns the number of steps.
     *
     * @throws EngineException with an error in it, which the engine sends after the status 200
     */
    long read(InputStream body) throws IOException {
        BufferedReader lines = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (!line.isBlank()) {
                add(Json.parse(line));
            }
        }
        return steps();
    }

    private synchronized void add(JsonNode message) throws EngineException {
        if (message.hasNonNull("error") || message.path("errorDetail").hasNonNull("message")) {
            throw new EngineException(
                    500,
                    message.at("/errorDetail/message")
                            .asText(message.path("error").asText()),
                    null);
        }
        Layer layer = layers.computeIfAbsent(message.path("id").asText(), id -> new Layer());
        String status = message.path("status").asText();
        long current = message.at("/progressDetail/current").asLong();
        long before = layer.downloaded + layer.unpacked;
        if (status.equals("Downloading")) {
            layer.downloaded = Math.max(layer.downloaded, current);
            layer.size = Math.max(
                    layer.downloaded, message.at("/progressDetail/total").asLong());
        } else if (status.endsWith("complete")) {
            layer.downloaded = layer.size;
        } else {
            layer.unpacked = Math.max(layer.unpacked, current);
        }
        // The engine counts down to each retry, and then starts again.
        if (layer.downloaded + layer.unpacked > before
                || (status.endsWith("complete") && !status.equals(layer.status))) {
            steps++;
        }
        layer.status = status;
    }

    /** Grows as long as the pull gets further. */
    synchronized long steps() {
        return steps;
    }

    /** For people. The total grows while the engine starts further layers. */
    synchronized String words() {
        long downloaded =
                layers.values().stream().mapToLong(layer -> layer.downloaded).sum();
        long size = layers.values().stream().mapToLong(layer -> layer.size).sum();
        return size == 0
                ? "waiting for the registry"
                : String.format(Locale.ROOT, "%.1f of %.1f MB", downloaded / 1e6, size / 1e6);
    }
}
