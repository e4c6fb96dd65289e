package io.slipway.pipeline.timeseries.query;

import io.slipway.pipeline.timeseries.aggregation.MetricQuery;
import io.slipway.pipeline.timeseries.core.Bucket;
import io.slipway.pipeline.timeseries.core.Layouts;
import io.slipway.pipeline.timeseries.core.Point;
import io.slipway.pipeline.timeseries.core.Series;
import io.slipway.pipeline.timeseries.core.Store;
import io.slipway.pipeline.timeseries.core.StoreException;
import io.slipway.pipeline.timeseries.core.StoredPoint;
import io.slipway.pipeline.timeseries.core.Tags;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Deletes points. Neighbours are deleted as one range, because Cassandra refuses to read a partition with very many
 * single deletions. Throws {@link StoreException}s; a deletion that failed can be repeated. Not thread-safe.
 */
public final class PointRemover {
    private static final int MAX_IN_FLIGHT = 32;

    private record Place(String metric, Bucket bucket) {}

    private record Key(Tags tags, long atMs) {}

    private final Store store;
    private final Set<String> metrics = new HashSet<>();
    private final List<CompletableFuture<Void>> inFlight = new ArrayList<>();
    private @Nullable StoredPoint first;
    private @Nullable StoredPoint last;
    private long found;

    public PointRemover(Store store) {
        this.store = store;
    }

    /** Deletes the points that {@code query} matches. */
    void remove(MetricQuery query) {
        store.delete(query.metric(), query.startMs(), query.endMs(), query::matches);
        remove(
                query.metric(),
                query.startMs(),
                query.endMs(),
                series -> query.mayMatch(series) && !query.matches(series),
                key -> query.matches(key.tags()));
    }

    /** Deletes the points with the metric, tags and time of one of {@code points}. */
    public void remove(List<Point> points) {
        Layouts layouts = store.layouts();
        points.stream()
                .collect(Collectors.groupingBy(point -> new Place(point.metric(), Bucket.of(point.atMs()))))
                .forEach((place, some) -> remove(place.metric(), some, layouts));
    }

    private void remove(String metric, List<Point> points, Layouts layouts) {
        Set<Key> keys = new HashSet<>();
        Set<Tags> series = new HashSet<>();
        var times = new LongSummaryStatistics();
        for (Point point : points) {
            keys.add(new Key(point.tags(), point.atMs()));
            series.add(Series.of(point, layouts).tags());
            times.accept(point.atMs());
        }
        remove(metric, times.getMin(), times.getMax(), series::contains, keys::contains);
    }

    private void remove(String metric, long startMs, long endMs, Predicate<Tags> filter, Predicate<Key> unwanted) {
        metrics.add(metric);
        first = null;
        store.read(metric, startMs, endMs, filter, (series, detail, atMs, value) -> {
            if (unwanted.test(new Key(series.merge(Tags.parse(detail)), atMs))) {
                extendRange(StoredPoint.read(metric, series, detail, atMs, value));
            } else {
                endRange();
            }
            return true;
        });
        endRange();
        await();
    }

    /** How many of the points given to {@link #remove(List)} were in the store. */
    public long found() {
        return found;
    }

    /** Takes the metrics that have no points left from the list of metrics. */
    public void finish() {
        metrics.forEach(store::unlist);
    }

    private void extendRange(StoredPoint point) {
        if (first != null
                && !(first.series().equals(point.series()) && first.bucket().equals(point.bucket()))) {
            endRange();
        }
        first = first == null ? point : first;
        last = point;
        found++;
    }

    private void endRange() {
        if (first != null && last != null) {
            inFlight.add(store.delete(first, last).toCompletableFuture());
        }
        first = null;
        if (inFlight.size() >= MAX_IN_FLIGHT) {
            await();
        }
    }

    private void await() {
        try {
            inFlight.forEach(CompletableFuture::join);
        } catch (CompletionException e) {
            throw e.getCause() instanceof StoreException failure ? failure : e;
        } finally {
            inFlight.clear();
        }
    }
}
