package io.slipway.runtime.testing;

import io.slipway.runtime.time.Clock;
import java.time.Duration;
import java.time.Instant;

/**
 * The error of a machine's clock.
 *
 * @param ahead how far its wall clock is ahead of the true time; negative if it is behind
 * @param rate its speed relative to the true time; also applies to its monotonic clock and timers
 */
public record ClockError(Duration ahead, double rate) {
    /** No error. */
    public static final ClockError EXACT = new ClockError(Duration.ZERO, 1);

    /** @throws IllegalArgumentException if the rate is not above 0 */
    public ClockError {
        if (!(rate > 0)) {
            throw new IllegalArgumentException("rate " + rate + ": expected more than 0");
        }
    }

    /** The inexact clock of a machine, based on the {@code exact} time. */
    Clock on(Clock exact) {
        if (equals(EXACT)) {
            return exact;
        }
        return new Clock() {
            @Override
            public Instant now() {
                return exact.now().plus(ahead);
            }

            @Override
            public long nanoTime() {
                return (long) (exact.nanoTime() * rate);
            }
        };
    }

    /** The true duration until this clock has advanced by {@code shown}. */
    Duration truly(Duration shown) {
        return rate == 1 ? shown : Duration.ofNanos((long) Math.ceil(shown.toNanos() / rate));
    }
}
