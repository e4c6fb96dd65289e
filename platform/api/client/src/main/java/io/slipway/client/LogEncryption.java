package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.List;
import java.util.Optional;

/**
 * Whether the log of a cluster is encrypted.
 *
 * @param key the id of the key for new entries; empty if they are not encrypted
 * @param complete whether every master answers, has that key, and stores nothing in plain text or with an earlier key
 * @param problems what is missing for that in an encrypted log
 */
public record LogEncryption(Optional<String> key, boolean complete, List<String> problems) {

    /** For scripts, which get a missing key as null. */
    public Json json() {
        return Json.object()
                .with("key", key.map(Json::of).orElse(Json.NULL))
                .with("complete", complete)
                .with("problems", Json.texts(problems));
    }
}
