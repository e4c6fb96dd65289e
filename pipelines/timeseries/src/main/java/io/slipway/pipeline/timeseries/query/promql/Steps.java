package io.slipway.pipeline.timeseries.query.promql;

/**
 * The times for which an expression is evaluated.
 *
 * @param stepMs 0 if all are the same time
 * @param lookbackMs how old the last sample of a series may be
 */
record Steps(long startMs, long stepMs, int count, long lookbackMs) {
    long at(int step) {
        return startMs + step * stepMs;
    }

    long endMs() {
        return at(count - 1);
    }

    /** The first step at or after a time; after the last step, the highest of all times. */
    long notBefore(long atMs) {
        return atMs <= startMs
                ? startMs
                : atMs > endMs() ? Long.MAX_VALUE : atMs + Math.floorMod(startMs - atMs, stepMs);
    }
}
