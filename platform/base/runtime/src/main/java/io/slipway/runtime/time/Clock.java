package io.slipway.runtime.time;

import java.time.Instant;

/** The source of time for a component. Thread-safe. */
public interface Clock {
    /** The wall-clock time in whole milliseconds; it may jump. For messages and API fields. */
    Instant now();

    /** Nanoseconds since an arbitrary time; they never decrease. For durations and time-outs. */
    long nanoTime();

    /** The machine's clocks. */
    static Clock system() {
        return SystemClock.INSTANCE;
    }
}
