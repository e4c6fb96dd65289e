package io.slipway.pipeline.timeseries.query.promql;

import java.util.Arrays;

/** Calculations with several values, with the results of Prometheus. */
final class Statistics {
    /** Values are multiplied with this before they are added for an average, so that their sum does not overflow. */
    static final double SCALE = 0x1p-40;

    private Statistics() {}

    /** The mean square deviation from the mean. */
    static double variance(double[] values) {
        // From the first value, so that equal values give exactly 0.
        double mean = values[0]
                + Arrays.stream(values).map(value -> value - values[0]).sum() / values.length;
        return Arrays.stream(values)
                        .map(value -> (value - mean) * (value - mean))
                        .sum()
                / values.length;
    }

    /** The quantile from 0 to 1, interpolated between two values. NaN is the lowest. */
    static double quantile(double quantile, double[] values) {
        if (values.length == 0 || Double.isNaN(quantile)) {
            return Double.NaN;
        }
        if (quantile < 0 || quantile > 1) {
            return quantile < 0 ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
        }
        double[] sorted = values.clone();
        Arrays.sort(sorted); // NaN comes last
        int nans = (int) Arrays.stream(values).filter(Double::isNaN).count();
        double rank = quantile * (sorted.length - 1);
        if (rank < nans) {
            return Double.NaN;
        }
        double lower = sorted[(int) rank - nans];
        double weight = rank % 1;
        double upper = weight == 0 ? lower : sorted[(int) rank - nans + 1];
        return lower == upper ? lower : lower * (1 - weight) + upper * weight;
    }

    /**
     * The line through samples with the smallest squares.
     *
     * @param atMs the time of the second result
     * @return the slope in units per second, and the value at {@code atMs}
     */
    static double[] line(Samples samples, int from, int to, long atMs) {
        double meanX = 0;
        double meanY = 0;
        double first = samples.value(from); // values count from it, so that a constant has exactly no slope
        for (int i = from; i < to; i++) {
            meanX += (samples.time(i) - atMs) / 1000.0 / (to - from);
            meanY += (samples.value(i) - first) / (to - from);
        }
        double products = 0;
        double squares = 0;
        for (int i = from; i < to; i++) {
            double x = (samples.time(i) - atMs) / 1000.0 - meanX;
            products += x * (samples.value(i) - first - meanY);
            squares += x * x;
        }
        double slope = products / squares;
        return new double[] {slope, first + meanY - slope * meanX};
    }

    /** Smooths values and their trend (Holt's linear method) and returns the last smoothed one. */
    static double smoothed(Samples samples, int from, int to, double level, double trend) {
        double before = 0;
        double smooth = samples.value(from);
        double slope = samples.value(from + 1) - smooth;
        for (int i = from + 1; i < to; i++) {
            slope = i == from + 1 ? slope : trend * (smooth - before) + (1 - trend) * slope;
            before = smooth;
            smooth = level * samples.value(i) + (1 - level) * (before + slope);
        }
        return smooth;
    }
}
