package io.slipway.folders.ledger;

import io.slipway.runtime.format.Since;
import java.time.Instant;
import java.util.Optional;

/**
 * Who has applied something, when, and from where.
 *
 * @param user empty on a cluster without logins
 * @param repository whose builds apply the folder
 */
public record Stamp(
        Instant time,
        String user,
        Optional<String> commit,
        Optional<String> buildUrl,

        @Since(level = 4, feature = "a folder that belongs to a repository")
        Optional<String> repository) {}
