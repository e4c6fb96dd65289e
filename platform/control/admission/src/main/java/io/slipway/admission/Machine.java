package io.slipway.admission;

import java.time.Instant;

/**
 * An agent that joined with a reusable token. It keeps its terms when the token is gone.
 *
 * @param name its hostname
 * @param key the fingerprint of the key with which it was admitted
 * @param token the id of the token
 */
public record Machine(String name, String key, String token, Instant joined, Terms terms) {}
