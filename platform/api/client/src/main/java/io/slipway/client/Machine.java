package io.slipway.client;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.slipway.client.json.JsonRecord;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An agent that joined with a reusable token.
 *
 * @param name its hostname
 * @param key the fingerprint of its key
 * @param token the id of the token with which it joined
 * @param state {@code active}, {@code silent}, {@code unreachable}, {@code switched-off} or {@code unregistered}
 * @param version of Slipway; empty while it is not registered
 * @param holdsData whether it has volumes, and so is never forgotten
 */
public record Machine(
        String name,
        String key,
        String token,
        @JsonProperty("joined_at") Instant joinedAt,
        String state,
        Optional<String> version,
        @JsonProperty("holds_data") boolean holdsData,
        Terms terms)
        implements JsonRecord {
    /**
     * What a reusable token sets for its agents.
     *
     * @param release the one that its cloud-init file installs; empty if it has no such file
     */
    public record Terms(
            Map<String, String> attributes,
            @JsonProperty("public") boolean isPublic,
            @JsonProperty("forget_after_seconds") long forgetAfterSeconds,
            Optional<String> release) {}

    /** All such agents. */
    public record Listing(List<Machine> machines) {}

    /** Returns the release that its cloud-init file has installed; empty if it was set up in another way. */
    public Optional<String> release() {
        return terms.release;
    }
}
