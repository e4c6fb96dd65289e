package io.slipway.pipeline.timeseries.model;

/**
 * What most queries need to know of consecutive points of a series; at least one. The extremes are only NaN if all
 * values are.
 */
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
                lower(min, later.min),
                higher(max, later.max),
                first,
                later.last);
    }

    /** The lower of two values; NaN only if both are. */
    public static double lower(double a, double b) {
        return b < a || Double.isNaN(a) ? b : a;
    }

    /** The higher of two values; NaN only if both are. */
    public static double higher(double a, double b) {
        return b > a || Double.isNaN(a) ? b : a;
    }

    /** What rounding takes from {@code a + b} (Knuth's method). Not finite if the sum is not. */
    public static double roundingError(double a, double b) {
        double sum = a + b;
        double ofB = sum - a;
        return a - (sum - ofB) + (b - ofB);
    }
}
