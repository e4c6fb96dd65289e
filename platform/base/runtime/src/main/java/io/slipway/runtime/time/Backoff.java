package io.slipway.runtime.time;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Increasing pauses between attempts (exponential backoff). The limit doubles with each attempt. The pause is a random
 * part of its upper half, so that clients that lost a server do not all return at once. Owner thread only.
 */
public final class Backoff {
    private final long firstMs;
    private final long longestMs;
    private final RandomGenerator random;
    private long limitMs;

    /**
     * Starts with the first limit.
     *
     * @param first the limit of the first pause, at least 1 ms
     * @param longest the maximum limit
     */
    public Backoff(Duration first, Duration longest, RandomGenerator random) {
        this.firstMs = first.toMillis();
        this.longestMs = longest.toMillis();
        this.random = random;
        this.limitMs = firstMs;
    }

    /** The pause before the next attempt. */
    public Duration next() {
        long half = limitMs / 2;
        long pauseMs = half + random.nextLong(half + 1);
        limitMs = Math.min(longestMs, limitMs * 2);
        return Duration.ofMillis(pauseMs);
    }

    /** The next attempts will probably fail too: the limit is the longest at once. */
    public void raise() {
        limitMs = longestMs;
    }

    /** An attempt has succeeded. */
    public void reset() {
        limitMs = firstMs;
    }
}
