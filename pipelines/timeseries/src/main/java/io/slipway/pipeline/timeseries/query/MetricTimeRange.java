package io.slipway.pipeline.timeseries.query;

import io.slipway.pipeline.timeseries.aggregation.QueryJson;
import io.slipway.pipeline.timeseries.core.Bucket;
import io.slipway.pipeline.timeseries.core.Store;
import java.util.ArrayList;
import java.util.List;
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
    static @Nullable MetricTimeRange of(Store store, String metric, int maxPoints) {
        List<Bucket> buckets = new ArrayList<>(store.buckets(metric, QueryJson.FIRST_MS, QueryJson.LAST_MS));
        while (!buckets.isEmpty() && !store.hasPoints(metric, buckets.get(0))) {
            buckets.remove(0);
        }
        while (buckets.size() > 1 && !store.hasPoints(metric, buckets.get(buckets.size() - 1))) {
            buckets.remove(buckets.size() - 1);
        }
        if (buckets.isEmpty()) {
            return null;
        }
        var search = new Search(store, metric, maxPoints);
        Bucket first = buckets.get(0);
        Bucket last = buckets.get(buckets.size() - 1);
        Sample inFirst = search.read(first.startMs(), first.startMs() + Bucket.LENGTH_MS - 1);
        Sample inLast =
                first.equals(last) ? inFirst : search.read(last.startMs(), last.startMs() + Bucket.LENGTH_MS - 1);
        return new MetricTimeRange(search.start(first.startMs(), inFirst), search.end(last.startMs(), inLast));
    }

    /** Points of a time range, all of them if {@code complete}. */
    private record Sample(int points, boolean complete, long firstMs, long lastMs) {}

    private record Search(Store store, String metric, int maxPoints) {
        Sample read(long startMs, long endMs) {
            int[] points = {0};
            long[] ends = {Long.MAX_VALUE, Long.MIN_VALUE};
            store.read(metric, startMs, endMs, tags -> true, (series, detail, atMs, value) -> {
                ends[0] = Math.min(ends[0], atMs);
                ends[1] = Math.max(ends[1], atMs);
                return ++points[0] <= maxPoints;
            });
            return new Sample(points[0], points[0] <= maxPoints, ends[0], ends[1]);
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
