package io.slipway.client;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.slipway.client.json.JsonRecord;
import io.slipway.client.json.OmitEmpty;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A token with which an agent gets its certificate.
 *
 * @param id the public part of the token
 * @param name the only agent that can use it; empty if any new agent can
 * @param usedBy the agent that has used it; empty if none has
 * @param state {@code valid}, {@code used} or "expired"
 * @param token the complete token, which only the response to its creation has
 * @param caFingerprint the value for the agent's setting {@code ca-fingerprint}, in that response too
 */
public record JoinToken(
        String id,
        String role,
        Instant made,
        Instant expires,
        @OmitEmpty String name,
        @JsonProperty("used_by") @OmitEmpty String usedBy,
        @JsonProperty("used_at") Optional<Instant> usedAt,
        String state,
        Optional<Reuse> reusable,
        @OmitEmpty String token,
        @JsonProperty("ca_fingerprint") @OmitEmpty String caFingerprint)
        implements JsonRecord {
    /**
     * What a token for several agents allows.
     *
     * @param uses how many agents it can admit; empty for any number
     * @param used how many it has admitted
     */
    public record Reuse(Optional<Integer> uses, long used, Machine.Terms terms) {}

    /** The request for a token for one agent. */
    public record Request(Optional<String> role, Optional<String> expires, Optional<String> name)
            implements JsonRecord {}

    /** All tokens. */
    public record Listing(List<JoinToken> tokens) {}

    /** Returns whether several agents can use it. */
    public boolean isReusable() {
        return reusable.isPresent();
    }

    /** Returns whether it is valid until it is revoked; {@link #expires} is then in the year 9999. */
    public boolean neverExpires() {
        return expires.toString().startsWith("9999-");
    }

    /** Returns how many agents a reusable token can admit; empty for any number. */
    public Optional<Integer> uses() {
        return reusable.flatMap(Reuse::uses);
    }

    /** Returns how many agents a reusable token has admitted. */
    public long used() {
        return reusable.map(Reuse::used).orElse(0L);
    }

    /** Returns the attributes of a reusable token's agents, the pool among them. */
    public Map<String, String> attributes() {
        return new TreeMap<>(reusable.map(reuse -> reuse.terms.attributes()).orElse(Map.of()));
    }

    /** Returns whether a reusable token's agents are public ones. */
    public boolean isPublic() {
        return reusable.filter(reuse -> reuse.terms.isPublic()).isPresent();
    }

    /** Returns the release that the token's cloud-init file installs; empty if it has no such file. */
    public Optional<String> release() {
        return reusable.flatMap(reuse -> reuse.terms.release());
    }

    /** Does not contain the secret. */
    @Override
    public String toString() {
        return "join token " + id;
    }
}
