package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.Optional;

/**
 * An agent that joined with a reusable token.
 *
 * @param json the complete object
 */
public record Machine(Json json) {
    /** Its hostname. */
    public String name() {
        return json.get("name").text("");
    }

    /** The fingerprint of its key. */
    public String key() {
        return json.get("key").text("");
    }

    /** The id of the token with which it joined. */
    public String token() {
        return json.get("token").text("");
    }

    /** {@code active}, {@code silent}, {@code unreachable}, {@code switched-off} or {@code unregistered}. */
    public String state() {
        return json.get("state").text("");
    }

    /** Its version of Slipway; empty while it is not registered. */
    public Optional<String> version() {
        return json.get("version").text();
    }

    /** The release that its cloud-init file has installed; empty if it was set up in another way. */
    public Optional<String> release() {
        return json.at("terms", "release").text();
    }

    /** Whether it has volumes, and so is never forgotten. */
    public boolean holdsData() {
        return json.get("holds_data").flag(false);
    }
}
