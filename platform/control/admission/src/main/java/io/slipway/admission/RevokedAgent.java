package io.slipway.admission;

import java.time.Instant;

/**
 * An agent whose certificates were revoked. It may have joined again since, with another key.
 *
 * @param name its hostname
 * @param key the fingerprint of the key with which it was admitted; empty if its certificate was issued without a token
 * @param at when they were revoked
 */
public record RevokedAgent(String name, String key, Instant at) {}
