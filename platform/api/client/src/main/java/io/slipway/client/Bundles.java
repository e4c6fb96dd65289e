package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Imported bundles: packages with all their files. To import one, send its manifest with {@link #missing}, then the
 * missing files with {@link #send}, and add {@code bundle:<id>} as a repository. Thread-safe.
 */
public final class Bundles {
    private final ApiClient api;

    Bundles(ApiClient api) {
        this.api = api;
    }

    /**
     * Checks a manifest and the space on the masters' disk. Changes nothing.
     *
     * @return the SHA-256 of the missing files, also of the manifest, with the number of bytes that have arrived
     */
    public Map<String, Long> missing(byte[] manifest) {
        Json answer = api.sendBytes("POST", "/package/bundles", "application/json", manifest);
        Map<String, Long> missing = new LinkedHashMap<>();
        answer.get("missing")
                .items()
                .forEach(file -> missing.put(
                        file.get("sha256").text(""), file.get("received").number(0)));
        return missing;
    }

    /**
     * Sends the next part of a file.
     *
     * @param offset the position of the part
     * @param size the size of the whole file
     * @return the position at which to continue
     */
    public long send(String sha256, long offset, long size, byte[] part) {
        String path = "/package/files/" + sha256 + "?offset=" + offset + "&size=" + size;
        return api.sendBytes("PUT", path, "application/octet-stream", part)
                .get("received")
                .number(0);
    }

    /** The imported bundles with their packages, size, and the state of the copy on each master. */
    public List<Json> list() {
        return api.get("/package/bundles").get("bundles").items();
    }
}
