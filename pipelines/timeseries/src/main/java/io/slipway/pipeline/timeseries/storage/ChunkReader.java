package io.slipway.pipeline.timeseries.storage;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Cursor;
import io.slipway.pipeline.timeseries.model.Listed;
import io.slipway.pipeline.timeseries.model.Listing;
import io.slipway.pipeline.timeseries.model.PointSource;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.TagFilter;
import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.storage.head.Changes;
import io.slipway.pipeline.timeseries.storage.head.LogView;
import io.slipway.pipeline.timeseries.storage.head.SharedReader;
import io.slipway.pipeline.timeseries.storage.head.Tail;
import io.slipway.pipeline.timeseries.storage.index.SeriesFilter;
import io.slipway.pipeline.timeseries.storage.segments.Overlay;
import io.slipway.pipeline.timeseries.storage.segments.SegmentReader;
import io.slipway.pipeline.timeseries.storage.tables.Manifest;
import io.slipway.pipeline.timeseries.storage.tables.Segment;
import io.slipway.pipeline.timeseries.storage.tables.Versions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Reads chunks with one view of the shared log. Thread-safe.
 *
 * @param cached whether it uses the manifests that earlier queries have read
 */
record ChunkReader(SharedReader shared, LogView view, SegmentReader segments, boolean cached) implements PointSource {
    /** How much of the log a query may hold. The log only grows so far while compactions fail. */
    private static final long MAX_READ_WEIGHT = 8 * ChunkStorage.LOG_WEIGHT;

    /** How many pages all segments of a scan read ahead together. */
    private static final int PAGES_AHEAD = 256;

    private static final int MAX_ATTEMPTS = 5;

    @Override
    public PointSource forQuery() {
        return new ChunkReader(shared, shared.view(), segments, true);
    }

    @Override
    public Cursor scan(Track track, Selection selection) {
        return scan(track, selection, UnaryOperator.identity());
    }

    /** @param chosen makes the manifest to read of a stored one */
    Cursor scan(Track track, Selection selection, UnaryOperator<Manifest> chosen) {
        List<Cursor> buckets = openBuckets(track, selection, (scan, manifest) -> scan.open(chosen.apply(manifest)));
        return Cursor.interleaved(buckets).map(selection::clip);
    }

    /** Opens each bucket of a selection, and all again if a log was trimmed meanwhile. */
    private <T> List<T> openBuckets(Track track, Selection selection, BiFunction<Scan, Manifest, T> open) {
        List<Manifest> manifests = manifests(track, selection.startMs(), selection.endMs(), cached);
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            var scan = new Scan(selection, Math.max(1, PAGES_AHEAD / Math.max(8, manifests.size())));
            List<T> buckets = new ArrayList<>();
            manifests.forEach(one -> buckets.add(open.apply(scan, one)));
            manifests = scan.replayed.isEmpty()
                    ? List.of()
                    : manifests(track, selection.startMs(), selection.endMs(), false);
            if (manifests.stream().noneMatch(scan::missedChanges)) {
                return buckets;
            }
        }
        throw StoreException.retry("metric " + track.metric() + " was compacted while it was read; try again");
    }

    /** One attempt to open buckets. */
    private final class Scan {
        private final Selection selection;
        private final SeriesFilter filter;
        private final int pagesAtOnce;
        private final Map<Bucket, List<Versions>> replayed = new HashMap<>();
        private long weightLeft = MAX_READ_WEIGHT;

        Scan(Selection selection, int pagesAtOnce) {
            this.selection = selection;
            this.pagesAtOnce = pagesAtOnce;
            filter = new SeriesFilter(selection);
        }

        Cursor open(Manifest manifest) {
            Cursor points = Cursor.of(List.of());
            for (Manifest.Layer layer : manifest.layers()) {
                Segment segment = layer.segment();
                if (segment == null) {
                    points = replay(manifest, layer.versions()).over(points);
                } else if (selection.overlaps(
                        segment.content().firstMs(), segment.content().lastMs())) {
                    points = Overlay.of(points, segments.open(manifest, segment, filter, pagesAtOnce));
                }
            }
            return points;
        }

        /**
         * Returns what asks the indexes of all layers. If a deletion in the log may have removed some of their series,
         * it reads the chunks instead.
         */
        List<Consumer<Listed>> list(Manifest manifest, TagFilter indexable, Listing listing) {
            List<Consumer<Listed>> sources = new ArrayList<>();
            for (Manifest.Layer layer : manifest.layers()) {
                Segment segment = layer.segment();
                Tail.Replay recent = segment == null ? view.inMemory(manifest, layer.versions(), filter) : null;
                if (segment != null) {
                    sources.add(listed -> segments.list(manifest, segment, indexable, listed));
                } else if (recent != null) {
                    sources.add(recent::list);
                } else {
                    Changes changes = replay(manifest, layer.versions());
                    weightLeft += changes.weight(); // they are not kept
                    if (changes.hasDeletions()) {
                        return List.of(list(open(manifest), listing));
                    }
                    sources.add(list(changes.over(Cursor.of(List.of())), listing));
                }
            }
            return List.copyOf(sources);
        }

        private static Consumer<Listed> list(Cursor chunks, Listing listing) {
            Set<String> found = new HashSet<>();
            while (chunks.hasNext()) {
                listing.of(chunks.next().series(), found::add);
            }
            return listed -> listed.found().addAll(found);
        }

        private Changes replay(Manifest manifest, Versions versions) {
            Changes changes = view.read(manifest, versions, filter, weightLeft);
            weightLeft -= changes.weight();
            if (weightLeft < 0 || !changes.versions().equals(versions)) {
                throw StoreException.retry("metric " + manifest.track().metric()
                        + " has too many points that are not compacted yet; try again later, and"
                        + " look at 'slipway health'");
            }
            if (changes.areFromTables()) {
                replayed.computeIfAbsent(manifest.bucket(), bucket -> new ArrayList<>())
                        .add(versions);
            }
            return changes;
        }

        /** Whether the log was trimmed while it was read. */
        boolean missedChanges(Manifest now) {
            return replayed.getOrDefault(now.bucket(), List.of()).stream().anyMatch(now::isTrimmed);
        }
    }

    @Override
    public Set<String> series(Track track, Selection selection) {
        return series(track, selection, UnaryOperator.identity());
    }

    Set<String> series(Track track, Selection selection, UnaryOperator<Manifest> chosen) {
        Set<String> series = new LinkedHashSet<>();
        for (Bucket bucket : buckets(track, selection.startMs(), selection.endMs())) {
            Cursor chunks = scan(track, new Selection(bucket.startMs(), bucket.lastMs(), selection.filter()), chosen);
            while (chunks.hasNext()) {
                series.add(chunks.next().series());
            }
        }
        return series;
    }

    @Override
    public void list(Track track, Selection selection, Listed listed) {
        if (!(selection.filter() instanceof TagFilter indexable)) {
            PointSource.super.list(track, selection, listed);
            return;
        }
        for (Bucket bucket : buckets(track, selection.startMs(), selection.endMs())) {
            var whole = new Selection(bucket.startMs(), bucket.lastMs(), indexable);
            openBuckets(track, whole, (scan, manifest) -> scan.list(manifest, indexable, listed.listing()))
                    .forEach(sources -> sources.forEach(source -> source.accept(listed)));
        }
    }

    @Override
    public List<Bucket> buckets(Track track, long startMs, long endMs) {
        return manifests(track, startMs, endMs, cached).stream()
                .map(Manifest::bucket)
                .toList();
    }

    private List<Manifest> manifests(Track track, long startMs, long endMs, boolean fromCache) {
        return startMs > endMs ? List.of() : view.manifests(track, Bucket.of(startMs), Bucket.of(endMs), fromCache);
    }

    @Override
    public List<String> metricNames() {
        return view.tracks(cached).stream()
                .map(Track::metric)
                .distinct()
                .sorted()
                .toList();
    }
}
