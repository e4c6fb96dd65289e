package io.slipway.pipeline.timeseries.query.aggregation;

import io.slipway.pipeline.timeseries.model.Summary;
import io.slipway.pipeline.timeseries.model.Value;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Applies an {@link Aggregator} in one query, to points and to totals of several. Not thread-safe. */
final class Totals {
    /**
     * Points of one range.
     *
     * @param atMs the time of the first
     * @param number their minimum or maximum if that is asked for, else their sum
     */
    record Total(long atMs, long count, double number) {}

    private final Aggregator aggregator;
    private final long originMs;

    /** By the hash of an hour. Calendars are slow, and each series asks for the same ranges. */
    private final Sampling.@Nullable Range[] known = new Sampling.Range[1 << 14];

    /** @param queryStartMs the start of the first range unless aligned; no point is earlier */
    Totals(Aggregator aggregator, long queryStartMs) {
        this.aggregator = aggregator;
        Sampling sampling = aggregator.sampling();
        originMs = aggregator.align() ? sampling.unit().align(queryStartMs, sampling.zone()) : queryStartMs;
    }

    Sampling.Range rangeOf(long atMs) {
        int slot = (int) (atMs >> 22) & (known.length - 1);
        Sampling.Range range = known[slot];
        if (range == null || atMs < range.startMs() || atMs >= range.endMs()) {
            range = aggregator.sampling().rangeOf(atMs, originMs);
            known[slot] = range;
        }
        return range;
    }

    Total of(Summary points) {
        return new Total(
                points.firstMs(),
                points.count(),
                switch (aggregator.kind()) {
                    case MIN -> points.min();
                    case MAX -> points.max();
                    default -> points.sum();
                });
    }

    /** Leaves one of {@code totals}, which are in the query's order, for each range. */
    void fold(List<Total> totals) {
        int size = 0;
        long endMs = Long.MIN_VALUE;
        for (int i = 0; i < totals.size(); i++) {
            Total next = totals.get(i);
            // As in KairosDB only the end counts, so in descending order everything is in the first range.
            if (next.atMs < endMs) {
                totals.set(size - 1, plus(totals.get(size - 1), next));
            } else {
                endMs = rangeOf(next.atMs).endMs();
                totals.set(size++, next);
            }
        }
        totals.subList(size, totals.size()).clear();
    }

    private Total plus(Total first, Total next) {
        return new Total(
                first.atMs,
                first.count + next.count,
                switch (aggregator.kind()) {
                    case MIN -> Math.min(first.number, next.number);
                    case MAX -> Math.max(first.number, next.number);
                    default -> first.number + next.number;
                });
    }

    /** The result for all points of a range. */
    Sample sample(Total total) {
        long atMs = switch (aggregator.stamp()) {
            case FIRST_POINT -> total.atMs;
            case RANGE_START -> rangeOf(total.atMs).startMs();
            case RANGE_END -> rangeOf(total.atMs).endMs();
        };
        return new Sample(
                atMs,
                switch (aggregator.kind()) {
                    case COUNT -> Value.of(total.count);
                    case AVG -> Value.finite(total.number / total.count);
                    default -> Value.finite(total.number);
                });
    }

    /** Returns one number for each range with samples, which are in the query's order. */
    List<Sample> apply(List<Sample> samples) {
        List<Total> totals = new ArrayList<>(samples.size());
        samples.forEach(
                sample -> totals.add(new Total(sample.atMs(), 1, sample.value().asDouble())));
        fold(totals);
        return totals.stream().map(this::sample).toList();
    }
}
