package io.slipway.client;

import io.slipway.client.json.Json;
import java.time.Instant;

/**
 * A token with which an agent gets its certificate.
 *
 * @param json the complete object
 */
public record JoinToken(Json json) {
    /** The public part of the token. */
    public String id() {
        return json.get("id").text("");
    }

    /** The complete token. Only available when it was created; otherwise empty. */
    public String token() {
        return json.get("token").text("");
    }

    /**
     * The value for the agent's setting {@code ca-fingerprint}. Only available when the token was created; otherwise
     * empty.
     */
    public String caFingerprint() {
        return json.get("ca_fingerprint").text("");
    }

    /** The name of the only agent that can use the token; empty if any new agent can. */
    public String name() {
        return json.get("name").text("");
    }

    public Instant expires() {
        return Instant.parse(json.get("expires").text(Instant.EPOCH.toString()));
    }

    /** {@code valid}, {@code used} or {@code expired}. */
    public String state() {
        return json.get("state").text("");
    }

    /** The agent that has used the token; empty if none has. */
    public String usedBy() {
        return json.get("used_by").text("");
    }

    /** Does not contain the secret. */
    @Override
    public String toString() {
        return "join token " + id();
    }
}
