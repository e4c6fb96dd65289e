package io.slipway.artifacts.cache;

import java.time.Duration;

/**
 * The limits of the cache.
 *
 * @param maxAge files that were not used for this time are deleted
 * @param maxBytes above this size, the least recently used files are deleted
 */
public record CacheLimits(Duration maxAge, long maxBytes) {
    /** 30 days, 10 GiB. */
    public static final CacheLimits DEFAULT = new CacheLimits(Duration.ofDays(30), 10L << 30);

    /** Validates. */
    public CacheLimits {
        if (maxAge.isNegative() || maxAge.isZero() || maxBytes < 0) {
            throw new IllegalArgumentException(
                    "age " + maxAge + " and size " + maxBytes + " of the cache, expected above zero, and zero or more");
        }
    }
}
