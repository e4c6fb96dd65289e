package io.slipway.access.users;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * A long-lived token of a program. Only these fields are stored: the signed token is returned once, when it is created.
 *
 * @param id the id of the token ({@code jti})
 * @param uid the user
 * @param name a description by the user
 * @param key the id of the key that signed it
 * @param used about when the leader last saw it; empty if it has not
 */
public record ApiToken(
        String id, String uid, String name, String key, Instant created, Instant expires, Optional<Instant> used) {
    /** Each recorded use is a write to the log. */
    private static final Duration USE_PRECISION = Duration.ofMinutes(10);

    /** A new one. */
    public ApiToken(String id, String uid, String name, String key, Instant created, Instant expires) {
        this(id, uid, name, key, created, expires, Optional.empty());
    }

    /** Whether a use at this time is worth recording. */
    boolean isNewUse(Instant now) {
        return used.filter(last -> now.isBefore(last.plus(USE_PRECISION))).isEmpty();
    }

    ApiToken usedAt(Instant now) {
        return new ApiToken(id, uid, name, key, created, expires, Optional.of(now.truncatedTo(ChronoUnit.SECONDS)));
    }
}
