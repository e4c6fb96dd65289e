package io.slipway.pipeline.timeseries.core;

/** What most queries need to know of consecutive points of a series; at least one. */
public record Summary(
        long firstMs, long lastMs, long count, double sum, double min, double max, double first, double last) {
    /** That of one point. */
    public static Summary of(long atMs, double value) {
        return new Summary(atMs, atMs, 1, value, value, value, value, value);
    }

    /** That of these points and the following ones. */
    public Summary plus(Summary later) {
        return new Summary(
                firstMs,
                later.lastMs,
                count + later.count,
                sum + later.sum,
                Math.min(min, later.min),
                Math.max(max, later.max),
                first,
                later.last);
    }
}
