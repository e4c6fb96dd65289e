package io.slipway.folders.ledger;

import io.slipway.client.Folders;
import java.time.Instant;
import java.util.Optional;

/**
 * Who has applied something, when, and from where.
 *
 * @param user empty on a cluster without logins
 * @param repository whose builds apply the folder
 */
public record Stamp(
        Instant time, String user, Optional<String> commit, Optional<String> buildUrl, Optional<String> repository) {
    /** Returns it as the API shows it. */
    public Folders.Stamp response() {
        return new Folders.Stamp(time, user, commit, buildUrl, repository);
    }
}
