package io.slipway.pipeline.timeseries.aggregation;

import io.slipway.pipeline.timeseries.core.Bucket;
import io.slipway.pipeline.timeseries.core.Chunk;
import io.slipway.pipeline.timeseries.core.Cursor;
import io.slipway.pipeline.timeseries.core.PointSource;
import io.slipway.pipeline.timeseries.core.Points;
import io.slipway.pipeline.timeseries.core.Selection;
import io.slipway.pipeline.timeseries.core.Storage;
import io.slipway.pipeline.timeseries.core.Tags;
import io.slipway.pipeline.timeseries.core.TextOrder;
import io.slipway.pipeline.timeseries.core.Track;
import java.util.Collection;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a metric over all ages: its points, and its {@link RollUps} where retention has replaced them.
 *
 * @param metrics the names of all metrics
 */
public record History(PointSource storage, Collection<String> metrics, Stamp stamp) {
    /** So many buckets are open at once if the order of chunks does not matter. */
    private static final int BUCKETS_AT_ONCE = 32;

    /** The point that a roll-up is taken for. Either way, an interval of a query that has this point has all of it. */
    public enum Stamp {
        /** For KairosDB, whose intervals include their start: the average, at the start. */
        START,
        /** For PromQL, whose ranges do not: the last value, at the last millisecond. */
        END
    }

    public History {
        metrics = RollUps.counts(metrics);
    }

    /** Reads series by series. */
    public Cursor scan(String metric, Selection selection) {
        // First, because points are deleted only after their roll-ups are written.
        Cursor points = storage.scan(Track.pointsOf(metric), selection);
        List<RollUps> all = RollUps.of(metric, metrics);
        if (all.isEmpty()) {
            return points;
        }
        PointSource later = storage.forQuery();
        List<Cursor> rolled = all.stream()
                .map(one -> RolledUp.scan(later, one, selection, stamp))
                .toList();
        return new Cursor(new Merged(points, Cursor.interleaved(rolled)));
    }

    /** Reads any length of time in little memory. Chunks of a series are in order, but others come between them. */
    public void forEach(String metric, Selection selection, BiConsumer<Tags, Chunk> reader) {
        if (selection.endMs() - selection.startMs() < BUCKETS_AT_ONCE * Bucket.LENGTH_MS) {
            scan(metric, selection).forEach(reader);
            return;
        }
        List<Bucket> buckets = buckets(metric, selection);
        for (int from = 0; from < buckets.size(); from += BUCKETS_AT_ONCE) {
            Bucket last = buckets.get(Math.min(buckets.size(), from + BUCKETS_AT_ONCE) - 1);
            scan(metric, selection.in(buckets.get(from), last)).forEach(reader);
        }
    }

    /** See {@link Storage#buckets}. */
    public List<Bucket> buckets(String metric, Selection selection) {
        return tracks(metric)
                .flatMap(track -> storage.buckets(track, selection.startMs(), selection.endMs()).stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** See {@link Storage#series}. */
    public List<String> series(String metric, Selection selection) {
        return tracks(metric)
                .flatMap(track -> storage.series(track, selection).stream())
                .distinct()
                .toList();
    }

    private Stream<Track> tracks(String metric) {
        return Stream.concat(
                        Stream.of(metric),
                        RollUps.of(metric, metrics).stream().map(one -> one.name(RollUps.Part.COUNT)))
                .map(Track::pointsOf);
    }

    /**
     * An interval can have both points and a roll-up: before the points are deleted, or if some came late. Whichever
     * stands for more points counts, so that nothing is counted twice.
     */
    private record Merged(Cursor points, Cursor rolled) implements Cursor.Chunks {
        @Override
        public @Nullable Chunk next() {
            Chunk raw = points.peek();
            if (!(rolled.peek() instanceof RolledUp interval)) {
                return raw == null ? null : points.next();
            }
            int order = raw == null ? 1 : TextOrder.compareSeries(raw.series(), interval.series());
            if (raw == null || order > 0 || (order == 0 && raw.firstMs() > interval.endMs())) {
                return rolled.next();
            }
            if (order < 0 || raw.lastMs() < interval.startMs()) {
                return points.next();
            }
            if (raw.firstMs() < interval.startMs()) {
                return Chunk.of(raw.series(), points.take(raw.points().countBefore(interval.startMs(), "")));
            }
            Points inside = points.take(raw.series(), interval.startMs(), interval.endMs(), null);
            rolled.next();
            return inside.size() >= interval.count() ? Chunk.of(raw.series(), inside) : interval;
        }
    }
}
