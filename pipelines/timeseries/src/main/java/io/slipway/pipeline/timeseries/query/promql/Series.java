package io.slipway.pipeline.timeseries.query.promql;

import com.fasterxml.jackson.core.io.NumberOutput;
import io.slipway.pipeline.timeseries.ingest.remotewrite.WriteMessage;
import io.slipway.pipeline.timeseries.model.Tags;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The values of an expression for one set of labels.
 *
 * @param labels the name of the metric is {@code __name__}
 * @param values one for each step; {@link #NONE} if there is none
 */
record Series(Map<String, String> labels, double[] values) {
    /** The labels that describe the metric. Results of calculations do not have them. */
    static final List<String> OF_METRIC = List.of(WriteMessage.NAME, "__type__", "__unit__");

    private static final long NONE_BITS = 0x7ff8000000000002L;

    /** In place of a missing value: a NaN that is never stored. Calculations may pass it on, so they ask first. */
    static final double NONE = Double.longBitsToDouble(NONE_BITS);

    /** Whether there is a value, which may be NaN. */
    static boolean isPresent(double value) {
        return Double.doubleToRawLongBits(value) != NONE_BITS;
    }

    /** Missing values for all steps. */
    static double[] none(int steps) {
        var values = new double[steps];
        Arrays.fill(values, NONE);
        return values;
    }

    /** The values that some series have at a step. */
    static double[] valuesAt(List<Series> all, int step) {
        return all.stream()
                .mapToDouble(one -> one.values[step])
                .filter(Series::isPresent)
                .toArray();
    }

    /** The order of the values at a step. NaN is last in both directions. */
    static Comparator<Series> byValue(int step, boolean descending) {
        return Comparator.comparingDouble(one -> descending ? -one.values[step] : one.values[step]);
    }

    boolean has(int step) {
        return isPresent(values[step]);
    }

    /** The labels without those {@link #OF_METRIC}. */
    Map<String, String> unnamed() {
        var rest = new TreeMap<>(labels);
        OF_METRIC.forEach(rest::remove);
        return rest;
    }

    /**
     * Joins series with the same labels into one.
     *
     * @param cause for the error if two of them have a value at the same time
     */
    static List<Series> joined(List<Series> all, String cause) {
        Map<String, Series> byLabels = new LinkedHashMap<>(); // by text: maps of similar labels have equal hashes
        for (Series one : all) {
            byLabels.merge(
                    Tags.of(one.labels).text(),
                    one,
                    (before, next) -> new Series(before.labels, joined(before.values, next, cause)));
        }
        return List.copyOf(byLabels.values());
    }

    private static double[] joined(double[] before, Series one, String cause) {
        double[] values = before.clone();
        for (int i = 0; i < values.length; i++) {
            if (isPresent(values[i]) && one.has(i)) {
                throw new IllegalArgumentException("several series have the labels " + one.labels + cause);
            }
            values[i] = one.has(i) ? one.values[i] : values[i];
        }
        return values;
    }

    /** A value as text in results and labels, without an exponent. */
    static String text(double value) {
        if (Double.isInfinite(value)) {
            return value > 0 ? "+Inf" : "-Inf";
        }
        if (value == Math.rint(value) && Math.abs(value) < 1e15) {
            return Long.toString((long) value);
        }
        String text = NumberOutput.toString(value, true);
        return text.contains("E") ? new BigDecimal(text).stripTrailingZeros().toPlainString() : text;
    }
}
