package io.slipway.admission;

import java.time.Instant;
import java.util.Optional;

/**
 * A join token as it is stored: without its secret.
 *
 * @param id its public part
 * @param digest the SHA-256 of its secret part, in hexadecimal
 * @param name the only agent for which it is valid; empty if it is valid for any agent that was never admitted
 * @param made when it was created
 * @param expires from when on it is not valid
 * @param use the agent that was admitted with it; empty if none was yet
 */
public record JoinToken(
        String id, String digest, Optional<String> name, Instant made, Instant expires, Optional<Use> use) {
    /**
     * The agent that was admitted.
     *
     * @param name its hostname
     * @param key the fingerprint of its key
     * @param at when it was admitted
     */
    public record Use(String name, String key, Instant at) {}

    JoinToken usedBy(Use by) {
        return new JoinToken(id, digest, name, made, expires, Optional.of(by));
    }

    @Override
    public String toString() {
        return "join token " + id;
    }
}
