package io.slipway.pipeline.timeseries.query.promql;

import io.slipway.pipeline.timeseries.model.Summary;
import java.util.Arrays;

/** The sum, average, extreme or count of a group of series that come one by one. Not thread-safe. */
final class RunningTotal {
    private final Aggregation.Kind kind;
    private final double[] totals;

    /** What rounding has taken from each sum. */
    private final double[] errors;

    private final int[] counts;
    private String rank;

    RunningTotal(Aggregation.Kind kind, int steps, String rank) {
        this.kind = kind;
        this.rank = rank;
        totals = new double[steps];
        errors = new double[steps];
        counts = new int[steps];
    }

    void add(String rankOfSeries, double[] values) {
        rank = rankOfSeries.compareTo(rank) < 0 ? rankOfSeries : rank;
        for (int i = 0; i < values.length; i++) {
            if (Series.isPresent(values[i])) {
                double value = kind == Aggregation.Kind.AVG ? values[i] * Statistics.SCALE : values[i];
                totals[i] = counts[i]++ == 0 ? value : plus(i, totals[i], value);
            }
        }
    }

    private double plus(int step, double total, double value) {
        if (kind == Aggregation.Kind.MIN || kind == Aggregation.Kind.MAX) {
            return kind == Aggregation.Kind.MIN ? Summary.lower(total, value) : Summary.higher(total, value);
        }
        double error = Summary.roundingError(total, value);
        errors[step] += Double.isFinite(error) ? error : 0;
        return total + value;
    }

    /** The lowest of its series. */
    String rank() {
        return rank;
    }

    /** Must only be called once. */
    double[] values() {
        Arrays.setAll(
                totals,
                i -> counts[i] == 0
                        ? Series.NONE
                        : switch (kind) {
                            case COUNT -> counts[i];
                            case GROUP -> 1;
                            case AVG -> (totals[i] + errors[i]) / counts[i] / Statistics.SCALE;
                            default -> totals[i] + errors[i];
                        });
        return totals;
    }
}
