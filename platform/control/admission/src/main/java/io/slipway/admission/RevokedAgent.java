package io.slipway.admission;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;

/**
 * An agent whose certificates were revoked. It may have joined again since, with another key.
 *
 * @param name its hostname
 * @param key the fingerprint of the key with which it was admitted; empty if its certificate was issued without a token
 * @param at when they were revoked
 * @param vacant whether it was a {@link Machine}, whose address the next one may get
 */
public record RevokedAgent(
        String name,
        String key,
        Instant at,

        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean vacant) {}
