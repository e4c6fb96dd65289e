package io.slipway.benchmarks;

import java.util.Arrays;
import java.util.Locale;

/**
 * The result of a benchmark.
 *
 * @param name the benchmark
 * @param value the figure
 * @param unit its unit
 * @param against the reference
 * @param againstValue the reference's figure, in the same unit
 */
public record Result(String name, double value, String unit, String against, double againstValue) {
    /** This figure divided by the reference's. */
    public double ratio() {
        return value / againstValue;
    }

    /** Prints the result as text, and if {@code json} also as one JSON object on the last line. */
    public void print(boolean json) {
        System.out.printf(
                Locale.ROOT,
                "%s: %.1f %s; %s: %.1f %s; ratio %.2f%n",
                name,
                value,
                unit,
                against,
                againstValue,
                unit,
                ratio());
        if (json) {
            System.out.printf(
                    Locale.ROOT,
                    "{\"name\":\"%s\",\"value\":%.3f,\"unit\":\"%s\",\"against\":\"%s\",\"against_value\":%.3f,"
                            + "\"ratio\":%.4f}%n",
                    name,
                    value,
                    unit,
                    against,
                    againstValue,
                    ratio());
        }
    }

    /** The median of {@code values}; the upper one of the two in the middle. */
    public static double median(double[] values) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        return sorted[sorted.length / 2];
    }
}
