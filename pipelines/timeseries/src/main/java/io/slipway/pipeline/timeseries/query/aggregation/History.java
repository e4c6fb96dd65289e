package io.slipway.pipeline.timeseries.query.aggregation;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Chunk;
import io.slipway.pipeline.timeseries.model.Cursor;
import io.slipway.pipeline.timeseries.model.Listed;
import io.slipway.pipeline.timeseries.model.PointSource;
import io.slipway.pipeline.timeseries.model.Points;
import io.slipway.pipeline.timeseries.model.RollUps;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.Storage;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.TextOrder;
import io.slipway.pipeline.timeseries.model.Track;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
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
        return withRollUps(
                metric, selection, storage.scan(Track.pointsOf(metric), selection), (overlap, points, rolled) -> {
                    if (overlap.replaced()) {
                        return Chunk.of(overlap.series(), points);
                    }
                    return overlap.changes() ? rolled.with(overlap.summary(), stamp) : rolled;
                });
    }

    /**
     * Reads those of a metric's points that are in no roll-up's interval.
     *
     * @param overlaps gets the others, series by series
     */
    public Cursor outsideRollUps(String metric, Selection selection, Cursor points, Consumer<Overlap> overlaps) {
        return withRollUps(metric, selection, points, (overlap, inside, rolled) -> {
                    overlaps.accept(overlap);
                    return rolled;
                })
                .map(chunk -> chunk instanceof RolledUp ? null : chunk);
    }

    private Cursor withRollUps(String metric, Selection selection, Cursor points, Choice choice) {
        List<RollUps> all = RollUps.of(metric, metrics);
        if (all.isEmpty()) {
            return points;
        }
        PointSource later = storage.forQuery();
        List<Cursor> rolled = all.stream()
                .map(one -> RolledUp.scan(later, one, selection, stamp))
                .toList();
        // After the other parts, because a roll-up that gets late points changes its span first.
        Map<RollUps, Cursor> spans = new HashMap<>();
        return new Cursor(new Merged(points, Cursor.interleaved(rolled), (inside, interval) -> {
            var rollUps = new RollUps(metric, interval.endMs() - interval.startMs() + 1);
            Points span = spans.computeIfAbsent(
                            rollUps,
                            key -> later.scan(
                                    Track.pointsOf(key.name(RollUps.Part.SPAN)),
                                    new Selection(
                                            key.startOf(selection.startMs()), selection.endMs(), selection.filter())))
                    .take(interval.series(), interval.startMs(), interval.startMs(), null);
            Overlap overlap = Overlap.of(rollUps, interval, span.size() == 0 ? null : span.value(0), inside);
            return choice.of(overlap, inside, interval);
        }));
    }

    /** What is read for an interval with both points and a roll-up. */
    @FunctionalInterface
    private interface Choice {
        @Nullable
        Chunk of(Overlap overlap, Points points, RolledUp rolled);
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

    /** See {@link Storage#list}. */
    public Set<String> list(String metric, Selection selection, Listed listed) {
        tracks(metric).forEach(track -> storage.list(track, selection, listed));
        return listed.found();
    }

    private Stream<Track> tracks(String metric) {
        return Stream.concat(
                        Stream.of(metric),
                        RollUps.of(metric, metrics).stream().map(one -> one.name(RollUps.Part.COUNT)))
                .map(Track::pointsOf);
    }

    /** @param both makes one chunk of the points in an interval and its roll-up */
    private record Merged(Cursor points, Cursor rolled, BiFunction<Points, RolledUp, @Nullable Chunk> both)
            implements Cursor.Chunks {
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
            Points inside = points.take(raw.series(), interval.startMs(), interval.endMs(), null)
                    .finite();
            rolled.next();
            return inside.size() == 0 ? interval : both.apply(inside, interval);
        }
    }
}
