package io.slipway.pipeline.timeseries.query.kairos;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Chunk;
import io.slipway.pipeline.timeseries.model.Cursor;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.query.aggregation.History;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The time range of a metric's points. It is found without reading all points: by a binary search in the first and the
 * last bucket, which ends when few points or an hour are left.
 *
 * @param startMs at most an hour before the first point
 * @param endMs at most an hour after the last point
 */
record MetricTimeRange(long startMs, long endMs) {
    private static final long PRECISION_MS = 60 * 60 * 1000;

    /**
     * Returns the time range of {@code metric}, or null if it has no points. Reads at most {@code maxPoints} points at
     * once.
     */
    static @Nullable MetricTimeRange of(History history, String metric, int maxPoints, Runnable checkpoint) {
        List<Bucket> buckets = new ArrayList<>(history.buckets(metric, Selection.ALL));
        Predicate<Bucket> isEmpty =
                bucket -> !history.scan(metric, Selection.ALL.in(bucket)).hasNext();
        while (!buckets.isEmpty() && isEmpty.test(buckets.get(0))) {
            buckets.remove(0);
        }
        while (buckets.size() > 1 && isEmpty.test(buckets.get(buckets.size() - 1))) {
            buckets.remove(buckets.size() - 1);
        }
        if (buckets.isEmpty()) {
            return null;
        }
        var search = new Search(history, metric, maxPoints, checkpoint);
        Bucket first = buckets.get(0);
        Bucket last = buckets.get(buckets.size() - 1);
        Sample inFirst = search.read(first.startMs(), first.startMs() + Bucket.LENGTH_MS - 1);
        Sample inLast =
                first.equals(last) ? inFirst : search.read(last.startMs(), last.startMs() + Bucket.LENGTH_MS - 1);
        return new MetricTimeRange(search.start(first.startMs(), inFirst), search.end(last.startMs(), inLast));
    }

    /** Points of a time range, all of them if {@code complete}. */
    private record Sample(int points, boolean complete, long firstMs, long lastMs) {}

    private record Search(History history, String metric, int maxPoints, Runnable checkpoint) {
        Sample read(long startMs, long endMs) {
            int points = 0;
            var times = new LongSummaryStatistics();
            Cursor chunks = history.scan(metric, new Selection(startMs, endMs, Selection.ANY_SERIES));
            while (points <= maxPoints && chunks.hasNext()) {
                checkpoint.run();
                Chunk chunk = chunks.next();
                times.accept(chunk.firstMs());
                times.accept(chunk.lastMs());
                points += chunk instanceof Chunk.Unpacked read ? read.points().size() : 1;
            }
            return new Sample(points, !chunks.hasNext(), times.getMin(), times.getMax());
        }

        /** The start, from a sample of the bucket that starts at {@code from}. */
        long start(long from, Sample sample) {
            while (!sample.complete() && sample.firstMs() - from >= PRECISION_MS) {
                long middle = from + (sample.firstMs() - from) / 2;
                Sample half = read(from, middle);
                if (half.points() == 0) {
                    from = middle + 1;
                } else {
                    sample = half;
                }
            }
            return sample.complete() && sample.points() > 0 ? sample.firstMs() : from;
        }

        /** The end, from a sample of the bucket. */
        long end(long bucketMs, Sample sample) {
            long to = bucketMs + Bucket.LENGTH_MS - 1;
            while (!sample.complete() && to - sample.lastMs() >= PRECISION_MS) {
                long middle = sample.lastMs() + (to - sample.lastMs()) / 2;
                Sample half = read(middle + 1, to);
                if (half.points() == 0) {
                    to = middle;
                } else {
                    sample = half;
                }
            }
            return sample.complete() && sample.points() > 0 ? sample.lastMs() : to;
        }
    }
}
