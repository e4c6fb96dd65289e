package io.slipway.pipeline.timeseries.query.promql;

import org.jspecify.annotations.Nullable;

/**
 * The modifiers of a selector or a subquery.
 *
 * @param atMs the time after {@code @}; null for that of each step
 */
record Shift(@Nullable Long atMs, long offsetMs) {
    static final Shift NONE = new Shift(null, 0);

    /** The times that are read in place of those of {@code steps}. */
    Steps of(Steps steps) {
        return atMs == null
                ? new Steps(steps.startMs() - offsetMs, steps.stepMs(), steps.count(), steps.lookbackMs())
                : new Steps(atMs - offsetMs, 0, steps.count(), steps.lookbackMs());
    }
}
