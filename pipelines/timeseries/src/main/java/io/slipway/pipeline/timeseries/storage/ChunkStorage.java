package io.slipway.pipeline.timeseries.storage;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Chunk;
import io.slipway.pipeline.timeseries.model.Cursor;
import io.slipway.pipeline.timeseries.model.Deletion;
import io.slipway.pipeline.timeseries.model.Listed;
import io.slipway.pipeline.timeseries.model.PointSource;
import io.slipway.pipeline.timeseries.model.Points;
import io.slipway.pipeline.timeseries.model.Samples;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.Series;
import io.slipway.pipeline.timeseries.model.Storage;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.StoredPoint;
import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.model.Writes;
import io.slipway.pipeline.timeseries.storage.blocks.BlockWriter;
import io.slipway.pipeline.timeseries.storage.compaction.Cleaner;
import io.slipway.pipeline.timeseries.storage.compaction.Compactor;
import io.slipway.pipeline.timeseries.storage.compaction.Upkeep;
import io.slipway.pipeline.timeseries.storage.head.Changes;
import io.slipway.pipeline.timeseries.storage.head.SharedReader;
import io.slipway.pipeline.timeseries.storage.segments.SegmentReader;
import io.slipway.pipeline.timeseries.storage.tables.ChunkTables;
import io.slipway.pipeline.timeseries.storage.tables.Manifest;
import io.slipway.pipeline.timeseries.storage.tables.Segment;
import io.slipway.pipeline.timeseries.storage.tables.Versions;
import io.slipway.pipeline.timeseries.storage.wal.LogEntries;
import io.slipway.pipeline.timeseries.storage.wal.LogWriter;
import io.slipway.pipeline.timeseries.storage.wal.OwnEntries;
import io.slipway.pipeline.timeseries.storage.wal.SharedEntries;
import io.slipway.pipeline.timeseries.storage.wal.SharedWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Keeps points in compressed chunks. Any number of processes can use the same tables. Thread-safe. */
public final class ChunkStorage implements Storage {
    /** The weight of a track's log at which its writer compacts it: half a million points. */
    public static final long LOG_WEIGHT = 8L << 20;

    private static final long CACHE_BYTES = Runtime.getRuntime().maxMemory() / 8;

    /** Points of one series with this weight fit into one block, whatever their details are. */
    private static final int ONE_BLOCK_WEIGHT = 192 * 1024;

    private static final int MAX_ATTEMPTS = 5;

    private final ChunkTables tables;
    private final InstantSource clock;
    private final SegmentReader segments;
    private final Compactor compactor;
    private final LogWriter log;
    private final SharedReader sharedReader;
    private final SharedWriter sharedWriter;
    private final long sharedWeight;

    /** With the same weight for both kinds of logs. */
    public ChunkStorage(
            ChunkTables tables, InstantSource clock, LongSupplier ids, Executor background, long logWeight) {
        this(tables, clock, ids, background, logWeight, logWeight);
    }

    /**
     * @param ids random numbers
     * @param background runs the compactions of what this process writes
     * @param logWeight see {@link #LOG_WEIGHT}
     * @param sharedWeight the shared log is compacted at three times this weight, and takes none beyond five times
     */
    public ChunkStorage(
            ChunkTables tables,
            InstantSource clock,
            LongSupplier ids,
            Executor background,
            long logWeight,
            long sharedWeight) {
        this.tables = tables;
        this.clock = clock;
        this.sharedWeight = sharedWeight;
        segments = new SegmentReader(tables, CACHE_BYTES);
        var own = new OwnEntries(2 * sharedWeight);
        sharedReader = new SharedReader(tables, clock, own);
        compactor = new Compactor(tables, sharedReader, segments, clock, ids, 2 * logWeight);
        log = new LogWriter(tables, clock, compactor::compact, background, logWeight);
        sharedWriter = new SharedWriter(tables, log, own, ids.getAsLong(), 5 * sharedWeight);
    }

    /**
     * The work that one process of a keyspace has to do regularly.
     *
     * @param compactAfter how long changes stay in the log
     * @param keepReplaced how long data stays after a compaction has replaced it
     */
    public Upkeep upkeep(Duration compactAfter, Duration keepReplaced) {
        var cleaner = new Cleaner(tables, sharedWriter, clock, keepReplaced);
        return new Upkeep(sharedReader, log, compactor, cleaner, compactAfter, 3 * sharedWeight);
    }

    @Override
    public CompletionStage<Void> write(Track track, List<StoredPoint> points) {
        return write(Map.of(track, points));
    }

    @Override
    public CompletionStage<Void> write(Map<Track, List<StoredPoint>> tracks) {
        Map<Track, Samples> plain = new LinkedHashMap<>();
        tracks.forEach((track, points) -> {
            if (points.stream().allMatch(point -> point.detail().isEmpty())) {
                plain.put(track, Samples.of(points));
            }
        });
        return write(tracks.keySet(), plain, track -> Objects.requireNonNull(tracks.get(track)));
    }

    @Override
    public CompletionStage<Void> writeSamples(Map<Track, Samples> tracks) {
        return write(
                tracks.keySet(),
                tracks,
                track -> Objects.requireNonNull(tracks.get(track)).points(track.metric(), index -> true));
    }

    /** Few points of each series go to the shared log. Others go to their track's own, and a notice follows them. */
    private CompletionStage<Void> write(
            Set<Track> tracks, Map<Track, Samples> plain, Function<Track, List<StoredPoint>> points) {
        boolean shares = sharedWriter.hasRoom();
        Map<Track, Samples> shared = new LinkedHashMap<>();
        Set<Track> notices = Collections.synchronizedSet(new LinkedHashSet<>());
        List<Supplier<CompletableFuture<?>>> own = new ArrayList<>();
        for (Track track : tracks) {
            Samples samples = plain.get(track);
            if (shares && samples != null && SharedEntries.takes(samples)) {
                shared.put(track, samples);
            } else {
                own.add(prepare(track, points.apply(track), state -> {
                    if (sharedWriter.needsNotice(track, state)) {
                        notices.add(track);
                    }
                }));
            }
        }
        return CompletableFuture.allOf(
                sharedWriter.append(shared),
                Writes.all(own).thenCompose(stored -> sharedWriter.announceWrites(notices)));
    }

    /** Packs points on this thread, and returns what appends them to the own log of their track. */
    private Supplier<CompletableFuture<?>> prepare(
            Track track, List<StoredPoint> points, Consumer<ChunkTables.State> states) {
        Map<Bucket, List<byte[]>> entries = new LinkedHashMap<>();
        long[] weight = {0};
        grouped(points).forEach((bucket, all) -> {
            List<byte[]> blocks = new ArrayList<>();
            var writer = new BlockWriter(false, parts -> blocks.add(LogEntries.ofBlock(parts)));
            all.forEach((series, some) -> writer.add(Series.tagsOf(series), some.build()));
            weight[0] += writer.finish();
            entries.put(bucket, blocks);
        });
        return () -> log.append(track, entries, weight[0], states);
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
        sharedWriter.announce(track);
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
        if (!entries.isEmpty()) {
            long weight = deletions.stream().mapToLong(Changes::weight).sum();
            StoreException.await(log.append(track, entries, weight, state -> {}));
        }
        sharedWriter.announce(track);
    }

    /** A whole bucket is removed without reading its chunks, so also if they are damaged. */
    @Override
    public void deleteInBucket(Track track, Selection selection) {
        Bucket bucket = Bucket.of(selection.startMs());
        if (selection.equals(Selection.ALL.in(bucket))) {
            StoreException.await(tables.state()).requireMigrated();
            clear(track, bucket);
        } else {
            Storage.super.deleteInBucket(track, selection);
        }
    }

    /**
     * Replaces all that a bucket has got so far, without reading it.
     *
     * @param points is called when all earlier changes are sealed; later ones are applied on top of its result
     */
    Segment replace(Track track, Bucket bucket, Supplier<Cursor> points) {
        Manifest manifest = sharedReader.view().manifest(track, bucket);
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
                sharedWriter.announce(track);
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

    private ChunkReader reader(boolean cached) {
        return new ChunkReader(sharedReader, sharedReader.view(), segments, cached);
    }

    @Override
    public PointSource forQuery() {
        return reader(true);
    }

    @Override
    public Cursor scan(Track track, Selection selection) {
        return reader(false).scan(track, selection);
    }

    @Override
    public Cursor scanWithHidden(Track track, Selection selection) {
        return reader(false).scan(track, selection, Manifest::withoutDoubtfulDeletion);
    }

    @Override
    public Set<String> series(Track track, Selection selection) {
        return reader(false).series(track, selection);
    }

    @Override
    public void list(Track track, Selection selection, Listed listed) {
        reader(false).list(track, selection, listed);
    }

    @Override
    public Set<String> seriesToDelete(Track track, Selection selection) {
        return reader(false).series(track, selection, Manifest::withoutDoubtfulDeletion);
    }

    @Override
    public List<Bucket> buckets(Track track, long startMs, long endMs) {
        return reader(false).buckets(track, startMs, endMs);
    }

    @Override
    public List<String> metricNames() {
        return reader(false).metricNames();
    }
}
