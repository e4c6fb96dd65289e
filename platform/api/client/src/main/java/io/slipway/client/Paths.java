package io.slipway.client;

import io.slipway.client.json.Json;
import io.slipway.runtime.text.WrittenId;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.Collectors;

/** Encodes ids and values for URLs. */
final class Paths {
    private Paths() {}

    /**
     * The path of an app or group in a collection: {@code /v2/apps} and {@code /shop/cart} give {@code
     * /v2/apps/shop/cart}.
     */
    static String below(String collection, String id) {
        String relative = id.startsWith("/") ? id.substring(1) : id;
        return relative.isEmpty()
                ? collection
                : collection + "/"
                        + Arrays.stream(relative.split("/")).map(Paths::segment).collect(Collectors.joining("/"));
    }

    /** As {@link #below}, but it refuses an id with an empty part, which would name another app or group. */
    static String ofId(String collection, String id) {
        WrittenId.emptyPart(id).ifPresent(why -> {
            throw ClientException.refused(400, "the id " + why, Json.MISSING);
        });
        return below(collection, id);
    }

    /** Encodes a path segment. */
    static String segment(String text) {
        return value(text).replace("+", "%20");
    }

    /** Encodes a query value. */
    static String value(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
