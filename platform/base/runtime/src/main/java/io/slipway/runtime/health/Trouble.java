package io.slipway.runtime.health;

import java.time.Duration;

/** Tells a lasting failure of a repeated action from a short one, such as during an election. Thread-safe. */
public final class Trouble {
    private final long toleratedNanos;
    private String reason = "";
    private long firstNanos;
    private long lastNanos;

    /**
     * Starts without a failure.
     *
     * @param tolerated how long the action may fail; after as long without an attempt, failures are forgotten */
    public Trouble(Duration tolerated) {
        this.toleratedNanos = tolerated.toNanos();
    }

    /**
     * Records an attempt.
     *
     * @param failure why it failed; empty if it succeeded */
    public synchronized void attempted(String failure, long nanos) {
        if (reason.isEmpty() || nanos - lastNanos > toleratedNanos) {
            firstNanos = nanos;
        }
        reason = failure;
        lastNanos = nanos;
    }

    /** The latest failure, if all attempts have failed for the tolerated time; otherwise empty. */
    public synchronized String lasting(long nanos) {
        return lastNanos - firstNanos >= toleratedNanos && nanos - lastNanos <= toleratedNanos ? reason : "";
    }
}
