package io.slipway.runtime.time;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** When a periodic check is due whose last attempt is on record. Pure. */
public final class Periodic {
    private static final Duration RETRY = Duration.ofHours(1);

    private Periodic() {}

    /** It is due at first, and within an hour of a failure. A clock that was far ahead does not hold it up. */
    public static boolean isDue(Duration period, Optional<Instant> tried, boolean failed, Instant now) {
        Duration wait = failed && period.compareTo(RETRY) > 0 ? RETRY : period;
        return tried.map(time -> Duration.between(time, now).abs().compareTo(wait) >= 0)
                .orElse(true);
    }
}
