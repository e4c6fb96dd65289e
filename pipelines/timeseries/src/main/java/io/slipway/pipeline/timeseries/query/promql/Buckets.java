package io.slipway.pipeline.timeseries.query.promql;

import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** A histogram at one time: its upper bounds in order, each with the number of observations up to it. */
final class Buckets {
    /** Counts that differ by a smaller share are the same but for rounding. */
    private static final double TOLERANCE = 1e-12;

    private final double[] bounds;
    private final double[] counts;
    private int last = -1;

    private Buckets(int most) {
        bounds = new double[most];
        counts = new double[most];
    }

    /** Null if no series has a value at the step. Bounds such as {@code 1} and {@code 1.0} are one bucket. */
    static @Nullable Buckets at(SortedMap<Double, List<Series>> byBound, int step) {
        var buckets = new Buckets(byBound.size());
        byBound.forEach((bound, all) -> {
            for (Series one : all) {
                if (one.has(step)) {
                    if (buckets.last < 0 || buckets.bounds[buckets.last] != bound) {
                        buckets.bounds[++buckets.last] = bound;
                    }
                    buckets.counts[buckets.last] += one.values()[step];
                }
            }
        });
        return buckets.last < 0 ? null : buckets;
    }

    /** @param parameters the quantile from 0 to 1 */
    double quantile(double... parameters) {
        double quantile = parameters[0];
        if (quantile < 0 || quantile > 1) {
            return quantile < 0 ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
        }
        for (int i = 1; i <= last; i++) { // counts never fall, but they may be read at slightly different times
            if (counts[i] - counts[i - 1] < TOLERANCE * (counts[i] + counts[i - 1])) {
                counts[i] = counts[i - 1];
            }
        }
        if (last == 0 || !isComplete() || Double.isNaN(quantile)) {
            return Double.NaN;
        }
        double rank = quantile * counts[last];
        int at = 0;
        while (at < last && (counts[at] < rank || Double.isNaN(counts[at] + rank))) {
            at++;
        }
        if (at == last) {
            return bounds[last - 1];
        }
        return at == 0 && bounds[0] <= 0
                ? bounds[0]
                : start(at) + (bounds[at] - start(at)) * ((rank - before(at)) / (counts[at] - before(at)));
    }

    /** @param parameters the two values between which the share of observations is wanted */
    double fraction(double... parameters) {
        if (!isComplete() || Double.isNaN(parameters[0]) || Double.isNaN(parameters[1])) {
            return Double.NaN;
        }
        return parameters[0] >= parameters[1] ? 0 : (upTo(parameters[1]) - upTo(parameters[0])) / counts[last];
    }

    /** The number of observations up to a value. */
    private double upTo(double value) {
        int at = 0;
        while (at <= last && bounds[at] <= value && start(at) < value) {
            at++;
        }
        if (at > last || value <= start(at)) {
            return Math.min(counts[last], before(at));
        }
        double share = Double.isInfinite(start(at)) ? 1 : (value - start(at)) / (bounds[at] - start(at));
        return Math.min(counts[last], before(at) + (counts[at] - before(at)) * share);
    }

    private boolean isComplete() {
        return bounds[last] == Double.POSITIVE_INFINITY && counts[last] != 0;
    }

    private double start(int bucket) {
        return bucket > 0 ? bounds[bucket - 1] : bounds[0] > 0 ? 0 : Double.NEGATIVE_INFINITY;
    }

    private double before(int bucket) {
        return bucket > 0 ? counts[bucket - 1] : 0;
    }
}
