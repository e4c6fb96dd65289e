package io.slipway.pipeline.timeseries.chunks;

import io.slipway.pipeline.timeseries.core.Bucket;
import io.slipway.pipeline.timeseries.core.Chunk;
import io.slipway.pipeline.timeseries.core.Cursor;
import io.slipway.pipeline.timeseries.core.Deletion;
import io.slipway.pipeline.timeseries.core.Points;
import io.slipway.pipeline.timeseries.core.Selection;
import io.slipway.pipeline.timeseries.core.Series;
import io.slipway.pipeline.timeseries.core.Storage;
import io.slipway.pipeline.timeseries.core.StoreException;
import io.slipway.pipeline.timeseries.core.StoredPoint;
import io.slipway.pipeline.timeseries.core.Track;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Keeps points in compressed chunks. Any number of processes can use the same tables. Thread-safe. */
public final class ChunkStorage implements Storage {
    /** The weight of a track's log at which its writer compacts it: half a million points. */
    public static final long LOG_WEIGHT = 8L << 20;

    /** How much of the log a query may hold. The log only grows so far while compactions fail. */
    private static final long MAX_READ_WEIGHT = 8 * LOG_WEIGHT;

    private static final long CACHE_BYTES = 24L << 20;

    /** How many pages all segments of a scan read ahead together. */
    private static final int PAGES_AHEAD = 256;

    /** Points of one series with this weight fit into one block, whatever their details are. */
    private static final int ONE_BLOCK_WEIGHT = 192 * 1024;

    private static final int MAX_ATTEMPTS = 5;

    private final ChunkTables tables;
    private final InstantSource clock;
    private final SegmentReader segments;
    private final Compactor compactor;
    private final LogWriter log;

    /**
     * @param ids random numbers
     * @param background runs the compactions of what this process writes
     * @param logWeight see {@link #LOG_WEIGHT}
     */
    public ChunkStorage(
            ChunkTables tables, InstantSource clock, LongSupplier ids, Executor background, long logWeight) {
        this.tables = tables;
        this.clock = clock;
        segments = new SegmentReader(tables, CACHE_BYTES);
        compactor = new Compactor(tables, clock, ids, 2 * logWeight);
        log = new LogWriter(tables, clock, compactor, background, logWeight);
    }

    /**
     * The work that one process of a keyspace has to do regularly.
     *
     * @param compactAfter how long changes stay in the log
     * @param keepReplaced how long data stays after a compaction has replaced it
     */
    public Upkeep upkeep(Duration compactAfter, Duration keepReplaced) {
        return new Upkeep(tables, compactor, new Cleaner(tables, clock, keepReplaced), compactAfter);
    }

    @Override
    public CompletionStage<Void> write(Track track, List<StoredPoint> points) {
        Map<Bucket, List<byte[]>> entries = new LinkedHashMap<>();
        long weight = 0;
        for (var bucket : grouped(points).entrySet()) {
            List<byte[]> blocks = new ArrayList<>();
            var writer = new BlockWriter(false, parts -> blocks.add(LogEntries.ofBlock(parts)));
            bucket.getValue().forEach((series, some) -> writer.add(Series.tagsOf(series), some.build()));
            weight += writer.finish();
            entries.put(bucket.getKey(), blocks);
        }
        return log.append(track, entries, weight);
    }

    /**
     * Writes new values for the keys of a chunk, without replacing a change that their reader has not seen.
     *
     * @param values reads the points for a part of the keys, null if there are none. It may be called again
     */
    void rewrite(Track track, Chunk keys, Cursor.Change values) {
        Points all = keys.points();
        for (int from = 0, to = 0; from < all.size(); from = to) {
            long weight = BlockWriter.weight(keys.series(), 0);
            for (; to < all.size() && weight < ONE_BLOCK_WEIGHT; to++) {
                weight += BlockWriter.weight(all.detail(to));
            }
            Chunk part = new Chunk.Unpacked(keys.series(), all.slice(from, to));
            log.appendAfterReading(
                    track,
                    Bucket.of(keys.firstMs()),
                    () -> Optional.ofNullable(values.apply(part)).map(ChunkStorage::entryOf),
                    weight);
        }
    }

    private static byte[] entryOf(Chunk chunk) {
        List<byte[]> blocks = new ArrayList<>();
        var writer = new BlockWriter(false, parts -> blocks.add(LogEntries.ofBlock(parts)));
        writer.add(chunk.series(), chunk.points());
        writer.finish();
        if (blocks.size() != 1) {
            throw new IllegalStateException(chunk.count() + " points need " + blocks.size() + " blocks, expected 1");
        }
        return blocks.get(0);
    }

    private Map<Bucket, Map<String, Points.Builder>> grouped(List<StoredPoint> points) {
        long nowUs = log.nextVersion();
        Map<Bucket, Map<String, Points.Builder>> grouped = new LinkedHashMap<>();
        StoredPoint last = null;
        Points.Builder series = null;
        for (StoredPoint point : points) {
            if (series == null || !point.isBeside(last)) {
                series = grouped.computeIfAbsent(point.bucket(), bucket -> new LinkedHashMap<>())
                        .computeIfAbsent(point.series(), text -> new Points.Builder(1));
            }
            series.add(point.atMs(), point.value(), point.detail(), point.versionUs() == 0 ? nowUs : point.versionUs());
            last = point;
        }
        return grouped;
    }

    @Override
    public void delete(Track track, List<Deletion> deletions) {
        Map<Bucket, List<byte[]>> entries = deletions.stream()
                .collect(Collectors.groupingBy(
                        Deletion::bucket,
                        TreeMap::new,
                        Collectors.collectingAndThen(Collectors.toList(), LogEntries::ofDeletions)));
        StoreException.await(log.append(
                track, entries, deletions.stream().mapToLong(Changes::weight).sum()));
    }

    /**
     * Replaces all that a bucket has got so far, without reading it.
     *
     * @param points is called when all earlier changes are sealed; later ones are applied on top of its result
     */
    Segment replace(Track track, Bucket bucket, Supplier<Cursor> points) {
        Manifest manifest = tables.manifest(track, bucket);
        long version = Math.max(log.nextVersion(), manifest.lastVersion() + 1);
        tables.seal(version);
        Segment segment = compactor.prepare(manifest, new Versions(0, version), points);
        tables.save(track, bucket, segment);
        return segment;
    }

    /**
     * Removes all points of a bucket without reading them. The log does not have this change, so a compaction from an
     * earlier manifest would undo it. That lists its segment and then looks for a new first one; this saves a first one
     * and then looks for that of a compaction. So one of them starts again.
     */
    void clear(Track track, Bucket bucket) {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Segment empty = replace(track, bucket, () -> Cursor.of(List.of()));
            if (!tables.manifest(track, bucket).hasOtherAtEndOf(empty)) {
                return;
            }
        }
        throw StoreException.retry("compactions overtook the deletion of metric " + track.metric()
                + " in the 28 days from " + Instant.ofEpochMilli(bucket.startMs()) + "; repeat it");
    }

    /** Compacts the log of a track now. */
    void compact(Track track) {
        compactor.compact(track, Long.MAX_VALUE);
    }

    @Override
    public Cursor scan(Track track, Selection selection) {
        List<Manifest> manifests = manifests(track, selection.startMs(), selection.endMs());
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            var scan = new Scan(selection, Math.max(1, PAGES_AHEAD / Math.max(8, manifests.size())));
            List<Cursor> buckets = manifests.stream().map(scan::open).toList();
            manifests = scan.replayed.isEmpty() ? List.of() : manifests(track, selection.startMs(), selection.endMs());
            if (manifests.stream().noneMatch(scan::missedChanges)) {
                return Cursor.interleaved(buckets).map(selection::clip);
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

        private Changes replay(Manifest manifest, Versions versions) {
            Changes changes = Changes.read(tables, manifest, versions, filter, weightLeft);
            weightLeft -= changes.weight();
            if (weightLeft < 0) {
                throw StoreException.retry("metric " + manifest.track().metric()
                        + " has too many points that are not compacted yet; try again later, and"
                        + " see whether the app schema runs");
            }
            replayed.computeIfAbsent(manifest.bucket(), bucket -> new ArrayList<>())
                    .add(versions);
            return changes;
        }

        /** Whether the log was trimmed while it was read. */
        boolean missedChanges(Manifest now) {
            return replayed.getOrDefault(now.bucket(), List.of()).stream().anyMatch(now::isTrimmed);
        }
    }

    @Override
    public Set<String> series(Track track, Selection selection) {
        Set<String> series = new LinkedHashSet<>();
        for (Bucket bucket : buckets(track, selection.startMs(), selection.endMs())) {
            Cursor chunks = scan(track, new Selection(bucket.startMs(), bucket.lastMs(), selection.filter()));
            while (chunks.hasNext()) {
                series.add(chunks.next().series());
            }
        }
        return series;
    }

    @Override
    public List<Bucket> buckets(Track track, long startMs, long endMs) {
        return manifests(track, startMs, endMs).stream().map(Manifest::bucket).toList();
    }

    private List<Manifest> manifests(Track track, long startMs, long endMs) {
        return startMs > endMs ? List.of() : tables.manifests(track, Bucket.of(startMs), Bucket.of(endMs));
    }

    @Override
    public List<String> metricNames() {
        return tables.tracks().keySet().stream()
                .map(Track::metric)
                .distinct()
                .sorted()
                .toList();
    }
}
