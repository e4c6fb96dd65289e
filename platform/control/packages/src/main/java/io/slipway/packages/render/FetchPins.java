package io.slipway.packages.render;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.artifacts.image.ImageArchive;
import io.slipway.artifacts.image.ImageName;
import java.util.Map;

/**
 * Adds the SHA-256 to files that apps fetch, if an imported bundle has them. Agents then get them from the masters, and
 * need no access to the original address. The same goes for the images of apps. Pure.
 */
public final class FetchPins {
    private FetchPins() {}

    /**
     * Changes a rendered app, pod or group.
     *
     * @param hashes the SHA-256 of the files in bundles by their URL
     */
    public static ObjectNode add(ObjectNode rendered, Map<String, String> hashes) {
        if (!hashes.isEmpty()) {
            addBelow(rendered, hashes);
        }
        return rendered;
    }

    private static void addBelow(JsonNode json, Map<String, String> hashes) {
        if (json instanceof ObjectNode object) {
            replaceUris(object, hashes);
            pinImage(object, hashes);
        }
        for (JsonNode item : json.path("fetch")) {
            String sha256 = hashes.get(item.path("uri").asText());
            if (sha256 != null
                    && item instanceof ObjectNode fetch
                    && item.path("sha256").isMissingNode()) {
                fetch.put("sha256", sha256);
            }
        }
        json.forEach(inner -> addBelow(inner, hashes));
    }

    private static void pinImage(ObjectNode app, Map<String, String> hashes) {
        ImageName.find(app.at("/container/docker/image").asText())
                .map(image -> hashes.get(ImageArchive.source(image)))
                .ifPresent(sha256 -> {
                    ObjectNode labels = app.path("labels") instanceof ObjectNode own ? own : app.putObject("labels");
                    labels.put(ImageArchive.LABEL, sha256);
                });
    }

    /** The older field {@code uris} has no room for a hash. An app has either it or {@code fetch}. */
    private static void replaceUris(ObjectNode app, Map<String, String> hashes) {
        boolean known = false;
        for (JsonNode uri : app.path("uris")) {
            known |= hashes.containsKey(uri.asText());
        }
        if (known && app.path("fetch").isEmpty()) {
            JsonNode uris = app.remove("uris");
            ArrayNode fetch = app.putArray("fetch");
            uris.forEach(uri -> fetch.addObject().put("uri", uri.asText()));
        }
    }
}
