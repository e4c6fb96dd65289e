package io.slipway.pipeline.timeseries.query.promql;

import io.slipway.pipeline.timeseries.model.Summary;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** Functions of a range of samples, such as {@code rate(requests[5m])}. */
enum WindowFunction {
    RATE,
    INCREASE,
    DELTA,
    IRATE,
    IDELTA,
    DERIV,
    CHANGES,
    RESETS,
    AVG_OVER_TIME,
    SUM_OVER_TIME,
    MIN_OVER_TIME,
    MAX_OVER_TIME,
    COUNT_OVER_TIME,
    FIRST_OVER_TIME,
    LAST_OVER_TIME,
    PRESENT_OVER_TIME,
    STDDEV_OVER_TIME,
    STDVAR_OVER_TIME,
    /** Needs the quantile, before the range. */
    QUANTILE_OVER_TIME,
    /** Needs the seconds from now. */
    PREDICT_LINEAR,
    /** Needs factors for level and trend. */
    HOLT_WINTERS,
    /** The later name of {@link #HOLT_WINTERS}. */
    DOUBLE_EXPONENTIAL_SMOOTHING,
    /** The time of the last sample, in seconds. */
    TIMESTAMP;

    static Optional<WindowFunction> of(String name) {
        return Arrays.stream(values())
                .filter(function -> function.label().equals(name))
                .findFirst();
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The number of parameters in addition to the range. */
    int parameters() {
        return switch (this) {
            case QUANTILE_OVER_TIME, PREDICT_LINEAR -> 1;
            case HOLT_WINTERS, DOUBLE_EXPONENTIAL_SMOOTHING -> 2;
            default -> 0;
        };
    }

    /** Whether the result still belongs to the same metric. */
    boolean keepsName() {
        return this == FIRST_OVER_TIME || this == LAST_OVER_TIME;
    }

    /** Whether {@link #apply(Summary)} is the method to call. */
    boolean needsOnlySummary() {
        return switch (this) {
            case AVG_OVER_TIME, SUM_OVER_TIME, MIN_OVER_TIME, MAX_OVER_TIME -> true;
            case COUNT_OVER_TIME, PRESENT_OVER_TIME, FIRST_OVER_TIME, LAST_OVER_TIME, TIMESTAMP -> true;
            default -> false;
        };
    }

    /** The result for all samples of a range. For an average, their sum is {@link Statistics#SCALE scaled}. */
    double apply(Summary samples) {
        return switch (this) {
            case AVG_OVER_TIME -> samples.sum() / samples.count() / Statistics.SCALE;
            case SUM_OVER_TIME -> samples.sum();
            case MIN_OVER_TIME -> samples.min();
            case MAX_OVER_TIME -> samples.max();
            case COUNT_OVER_TIME -> (double) samples.count();
            case PRESENT_OVER_TIME -> 1;
            case FIRST_OVER_TIME -> samples.first();
            case LAST_OVER_TIME -> samples.last();
            case TIMESTAMP -> samples.lastMs() / 1000.0;
            default -> throw new IllegalStateException(this + " needs each sample");
        };
    }

    /**
     * The result for the samples from {@code from} to {@code to} (exclusive), or {@link Series#NONE}.
     *
     * @param startMs the start of the range, which has no sample
     * @param parameters see {@link #parameters}
     */
    double apply(Samples samples, int from, int to, long startMs, long endMs, double... parameters) {
        int count = to - from;
        if (count == 0) {
            return Series.NONE;
        }
        return switch (this) {
            case CHANGES, RESETS -> steps(samples, from, to);
            case STDVAR_OVER_TIME -> Statistics.variance(samples.values(from, to));
            case STDDEV_OVER_TIME -> Math.sqrt(Statistics.variance(samples.values(from, to)));
            case QUANTILE_OVER_TIME -> Statistics.quantile(parameters[0], samples.values(from, to));

            default -> count < 2 ? Series.NONE : development(samples, from, to, startMs, endMs, parameters);
        };
    }

    /** Functions that need two samples. */
    private double development(Samples samples, int from, int to, long startMs, long endMs, double... parameters) {
        return switch (this) {
            case IRATE, IDELTA -> lastChange(samples, to);
            case DERIV -> Statistics.line(samples, from, to, samples.time(from))[0];
            case PREDICT_LINEAR -> {
                double[] line = Statistics.line(samples, from, to, endMs);
                yield line[1] + line[0] * parameters[0];
            }
            case HOLT_WINTERS, DOUBLE_EXPONENTIAL_SMOOTHING ->
                Statistics.smoothed(samples, from, to, parameters[0], parameters[1]);
            default -> change(samples, from, to, startMs, endMs);
        };
    }

    /** How often the value changed, or a counter was reset. */
    private double steps(Samples samples, int from, int to) {
        int count = 0;
        for (int i = from + 1; i < to; i++) {
            double before = samples.value(i - 1);
            double value = samples.value(i);
            boolean same = value == before || (Double.isNaN(value) && Double.isNaN(before));
            count += (this == RESETS ? value < before : !same) ? 1 : 0;
        }
        return count;
    }

    private double lastChange(Samples samples, int to) {
        double last = samples.value(to - 1);
        double before = samples.value(to - 2);
        if (this == IDELTA) {
            return last - before;
        }
        long ms = samples.time(to - 1) - samples.time(to - 2);
        return ms == 0 ? Series.NONE : (last < before ? last : last - before) * 1000 / ms;
    }

    /**
     * The change over the whole range. As in Prometheus it is extrapolated to the ends of the range, unless the samples
     * end clearly before, and a counter does not start below zero.
     *
     * @see <a href="https://github.com/prometheus/prometheus/blob/main/promql/functions.go">extrapolatedRate</a>
     */
    private double change(Samples samples, int from, int to, long startMs, long endMs) {
        double first = samples.value(from);
        double change = samples.value(to - 1) - first;
        for (int i = from + 1; this != DELTA && i < to; i++) {
            change += samples.value(i) < samples.value(i - 1) ? samples.value(i - 1) : 0; // the counter was reset
        }
        double sampled = (samples.time(to - 1) - samples.time(from)) / 1000.0;
        if (sampled == 0) {
            return Series.NONE;
        }
        double average = sampled / (to - from - 1);
        double before = (samples.time(from) - startMs) / 1000.0;
        double after = (endMs - samples.time(to - 1)) / 1000.0;
        before = before >= average * 1.1 ? average / 2 : before;
        after = after >= average * 1.1 ? average / 2 : after;
        if (this != DELTA && change > 0 && first >= 0) {
            before = Summary.lower(before, sampled * (first / change));
        }
        double whole = change * (sampled + before + after) / sampled;
        return this == RATE ? whole * 1000 / (endMs - startMs) : whole;
    }
}
