package io.slipway.client;

import io.slipway.client.json.Json;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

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

    /** Whether several agents can use it. */
    public boolean isReusable() {
        return json.get("reusable").isObject();
    }

    /** Whether it is valid until it is revoked; {@link #expires} is then in the year 9999. */
    public boolean neverExpires() {
        return json.get("expires").text("").startsWith("9999-");
    }

    /** How many agents a reusable token can admit; empty for any number. */
    public Optional<Integer> uses() {
        return json.at("reusable", "uses").number().map(BigDecimal::intValue);
    }

    /** How many agents a reusable token has admitted. */
    public long used() {
        return json.at("reusable", "used").number(0);
    }

    /** The attributes of a reusable token's agents, the pool among them. */
    public Map<String, String> attributes() {
        Map<String, String> all = new TreeMap<>();
        json.at("reusable", "terms", "attributes").fields().forEach((name, value) -> all.put(name, value.text("")));
        return all;
    }

    /** Whether a reusable token's agents are public ones. */
    public boolean isPublic() {
        return json.at("reusable", "terms", "public").flag(false);
    }

    /** The release that the token's cloud-init file installs; empty if it has no such file. */
    public Optional<String> release() {
        return json.at("reusable", "terms", "release").text();
    }

    /** Does not contain the secret. */
    @Override
    public String toString() {
        return "join token " + id();
    }
}
