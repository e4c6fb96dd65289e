package io.slipway.pipeline.timeseries.ingest;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Chunk;
import io.slipway.pipeline.timeseries.model.Deletion;
import io.slipway.pipeline.timeseries.model.Layouts;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.Points;
import io.slipway.pipeline.timeseries.model.RollUps;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.Series;
import io.slipway.pipeline.timeseries.model.Store;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.model.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Deletes points. Neighbours are deleted as one range, because Cassandra refuses to read a partition with very many
 * single deletions. Throws {@link StoreException}s; a deletion that failed can be repeated. Not thread-safe.
 */
public final class PointRemover {
    private static final int BATCH = 5_000;

    private record Place(String metric, Bucket bucket) {}

    private record Key(Tags tags, long atMs) {}

    private final Store store;
    private final Set<String> metrics = new HashSet<>();
    private long found;

    public PointRemover(Store store) {
        this.store = store;
    }

    /** Deletes those points of a selection whose series tags and details together match. */
    public void removeMatching(String metric, Selection selection, Predicate<Tags> matches) {
        remove(metric, selection, key -> matches.test(key.tags()));
    }

    /** Deletes all points of a selection. Roll-ups that lie wholly in it keep only their own names. */
    public void remove(String metric, Selection selection) {
        metrics.add(metric);
        store.delete(metric, selection.startMs(), selection.endMs(), selection.filter());
        var writer = new PointWriter(store);
        List<Point> ends = new ArrayList<>();
        for (RollUps rollUps : RollUps.of(metric, store.metricNames())) {
            String counts = rollUps.name(RollUps.Part.COUNT);
            long lastStartMs = selection.endMs() - rollUps.intervalMs() + 1;
            store.read(counts, selection.startMs(), lastStartMs, selection.filter(), (series, detail, atMs, value) -> {
                if (ends.size() == BATCH) {
                    writer.writeEnds(ends);
                    ends.clear();
                }
                return ends.add(new Point(counts, series, atMs, Value.of(0)));
            });
        }
        writer.writeEnds(ends);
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
        remove(metric, new Selection(times.getMin(), times.getMax(), series::contains), keys::contains);
    }

    private void remove(String metric, Selection selection, Predicate<Key> unwanted) {
        metrics.add(metric);
        Track track = Track.pointsOf(metric);
        List<Deletion> ranges = new ArrayList<>();
        for (Bucket bucket : store.storage().buckets(track, selection.startMs(), selection.endMs())) {
            store.storage().scanWithHidden(track, selection.in(bucket)).forEach((series, chunk) -> {
                addRanges(series, chunk, unwanted, ranges);
                if (ranges.size() >= BATCH) {
                    store.storage().delete(track, ranges);
                    ranges.clear();
                }
            });
        }
        store.storage().delete(track, ranges);
    }

    private void addRanges(Tags series, Chunk chunk, Predicate<Key> unwanted, List<Deletion> ranges) {
        Points points = chunk.points();
        for (int from = 0; from < points.size(); ) {
            int to = from;
            while (to < points.size()
                    && unwanted.test(new Key(series.merge(Tags.parse(points.detail(to))), points.time(to)))) {
                to++;
            }
            if (to > from) {
                ranges.add(new Deletion(
                        chunk.series(),
                        points.time(from),
                        points.detail(from),
                        points.time(to - 1),
                        points.detail(to - 1),
                        Deletion.ANY_VERSION));
            }
            found += to - from;
            from = to + 1;
        }
    }

    /** How many of the points given to {@link #remove(List)} were in the store. */
    public long found() {
        return found;
    }

    /** Takes the metrics that have no points left from the list of metrics. */
    public void finish() {
        metrics.forEach(store::unlist);
    }
}
