package io.slipway.pipeline.timeseries.prometheus;

import com.fasterxml.jackson.core.io.NumberOutput;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The values of an expression for one set of labels.
 *
 * @param labels the name of the metric is {@code __name__}
 * @param values one for each step; NaN if there is none
 */
record Series(Map<String, String> labels, double[] values) {
    /** The labels without the name of the metric: results of calculations have none. */
    Map<String, String> unnamed() {
        var rest = new TreeMap<>(labels);
        rest.remove(WriteMessage.NAME);
        return rest;
    }

    /**
     * Joins series with the same labels into one.
     *
     * @param cause for the error if two of them have a value at the same time
     */
    static List<Series> joined(List<Series> all, String cause) {
        Map<Map<String, String>, double[]> byLabels = new LinkedHashMap<>();
        for (Series one : all) {
            double[] before = byLabels.putIfAbsent(one.labels, one.values);
            if (before != null) {
                byLabels.put(one.labels, joined(before, one, cause));
            }
        }
        List<Series> result = new ArrayList<>();
        byLabels.forEach((labels, values) -> result.add(new Series(labels, values)));
        return result;
    }

    private static double[] joined(double[] before, Series one, String cause) {
        double[] values = before.clone();
        for (int i = 0; i < values.length; i++) {
            if (!Double.isNaN(values[i]) && !Double.isNaN(one.values[i])) {
                throw new IllegalArgumentException("several series have the labels " + one.labels + cause);
            }
            values[i] = Double.isNaN(values[i]) ? one.values[i] : values[i];
        }
        return values;
    }

    /** A value as text in results and labels. */
    static String text(double value) {
        if (Double.isInfinite(value)) {
            return value > 0 ? "+Inf" : "-Inf";
        }
        return value == Math.rint(value) && Math.abs(value) < 1e15
                ? Long.toString((long) value)
                : NumberOutput.toString(value, true);
    }
}
