package io.slipway.runtime.skew;

import java.time.Duration;
import java.time.Instant;

/** Compares stored times with the wall clock, which may have been far ahead when they were stored. Pure. */
public final class StoredTimes {
    /** Smaller differences between the clocks of leaders are waited out. */
    public static final Duration TOLERANCE = Duration.ofMinutes(10);

    private StoredTimes() {}

    /** Whether the time of a past event is so far in the future that a clock is or was wrong. */
    public static boolean isAhead(Instant event, Instant now) {
        return event.isAfter(now.plus(TOLERANCE));
    }

    /** Whether a wait is over. One that began {@linkplain #isAhead ahead} is, because it could last for years. */
    public static boolean hasPassed(Instant since, Duration wait, Instant now) {
        return !since.plus(wait).isAfter(now) || isAhead(since, now);
    }
}
