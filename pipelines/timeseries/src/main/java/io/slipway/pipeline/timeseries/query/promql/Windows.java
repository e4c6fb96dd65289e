package io.slipway.pipeline.timeseries.query.promql;

import io.slipway.pipeline.timeseries.model.Chunk;
import io.slipway.pipeline.timeseries.model.Points;
import io.slipway.pipeline.timeseries.model.Summary;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Applies a function to the range before each step, for one series whose chunks come in order. It holds only the range
 * that is still open, and only its summaries if the function needs no more. Not thread-safe.
 */
final class Windows {
    private final WindowFunction function;
    private final Steps ends;
    private final long rangeMs;
    private final double[][] parameters;
    private final double[] values;
    private final Samples samples = new Samples();

    /** Each lies between two neighbouring starts or ends of ranges. */
    private final Deque<Summary> summaries = new ArrayDeque<>();

    private final @Nullable Points seriesEnds;
    private long intervalStartMs = Long.MAX_VALUE;
    private long intervalEndMs = Long.MIN_VALUE;
    private int step;

    /**
     * @param ends the last millisecond of each range
     * @param parameters the values of each for all steps
     * @param seriesEnds times from which the series has no last value
     */
    Windows(WindowFunction function, Steps ends, long rangeMs, double[][] parameters, @Nullable Points seriesEnds) {
        this.function = function;
        this.ends = ends;
        this.rangeMs = rangeMs;
        this.parameters = parameters;
        this.seriesEnds = seriesEnds;
        values = new double[ends.count()];
    }

    void add(Chunk chunk) {
        finishBefore(chunk.firstMs());
        if (step == values.length || chunk.lastMs() <= ends.at(step) - rangeMs) {
            return; // between two ranges
        }
        if (function == WindowFunction.AVG_OVER_TIME) {
            chunk.summarize(this::intervalEnd, summary -> add(scaled(summary, chunk)));
        } else if (function.needsOnlySummary()) {
            chunk.summarize(this::intervalEnd, this::add);
        } else {
            samples.addAll(chunk.points());
        }
    }

    /** The same with a sum that does not overflow; see {@link Statistics#SCALE}. */
    private static Summary scaled(Summary of, Chunk chunk) {
        double sum = of.sum() * Statistics.SCALE;
        if (!Double.isFinite(sum)) {
            Points points = chunk.points().between(of.firstMs(), of.lastMs());
            sum = IntStream.range(0, points.size())
                    .mapToDouble(i -> points.number(i) * Statistics.SCALE)
                    .sum();
        }
        return new Summary(of.firstMs(), of.lastMs(), of.count(), sum, of.min(), of.max(), of.first(), of.last());
    }

    private void add(Summary summary) {
        finishBefore(summary.firstMs());
        Summary last = summaries.peekLast();
        summaries.add(
                last != null && summary.firstMs() <= intervalEnd(last.lastMs())
                        ? summaries.removeLast().plus(summary)
                        : summary);
    }

    /** The number of samples that it holds. */
    int held() {
        return samples.size();
    }

    /** The values of all steps. */
    double[] finish() {
        finishBefore(Long.MAX_VALUE);
        return values;
    }

    /** The first time from {@code atMs} on at which a range ends, or after which one begins. */
    private long intervalEnd(long atMs) {
        if (atMs < intervalStartMs || atMs > intervalEndMs) {
            intervalStartMs = atMs;
            intervalEndMs = Math.min(ends.notBefore(atMs), ends.notBefore(atMs + rangeMs) - rangeMs);
        }
        return intervalEndMs;
    }

    private void finishBefore(long atMs) {
        int from = 0;
        int to = 0;
        for (; step < values.length && ends.at(step) < atMs; step++) {
            long endMs = ends.at(step);
            if (step > 0 && ends.stepMs() == 0 && parameters.length == 0) {
                values[step] = values[0];
                continue;
            }
            if (function.needsOnlySummary()) {
                values[step] = ofSummaries(endMs);
                continue;
            }
            from = samples.until(endMs - rangeMs, from);
            to = samples.until(endMs, Math.max(from, to));
            var numbers = new double[parameters.length];
            for (int i = 0; i < numbers.length; i++) {
                numbers[i] = parameters[i][step];
            }
            values[step] = function.apply(samples, from, to, endMs - rangeMs, endMs, numbers);
        }
        samples.dropFirst(samples.until(ends.at(step) - rangeMs, from));
    }

    private double ofSummaries(long endMs) {
        while (!summaries.isEmpty() && summaries.element().lastMs() <= endMs - rangeMs) {
            summaries.remove();
        }
        Summary all = null;
        for (Summary one : summaries) {
            all = all == null ? one : all.plus(one);
        }
        return all == null
                        || (seriesEnds != null
                                && seriesEnds.between(all.lastMs() + 1, endMs).size() > 0)
                ? Series.NONE
                : function.apply(all);
    }
}
