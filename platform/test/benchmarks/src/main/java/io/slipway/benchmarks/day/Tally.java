package io.slipway.benchmarks.day;

import java.util.ArrayList;
import java.util.List;

/** The figures of one simulated day. Processor time is in CPU seconds, waits are in seconds. */
final class Tally {
    final List<Double> instanceWaits = new ArrayList<>();
    final List<Double> buildWaits = new ArrayList<>();
    double used;
    double batchUsed;
    double batchLost;
    int batchKilled;

    /** Forgets the warm-up. */
    void reset() {
        instanceWaits.clear();
        buildWaits.clear();
        used = 0;
        batchUsed = 0;
        batchLost = 0;
        batchKilled = 0;
    }

    static double quantile(List<Double> values, double share) {
        return values.stream()
                .sorted()
                .skip(Math.round(Math.max(0, values.size() - 1) * share))
                .findFirst()
                .orElse(0.0);
    }
}
