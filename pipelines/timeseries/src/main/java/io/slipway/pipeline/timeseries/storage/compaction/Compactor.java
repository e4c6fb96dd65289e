package io.slipway.pipeline.timeseries.storage.compaction;

import io.slipway.pipeline.timeseries.model.Chunk;
import io.slipway.pipeline.timeseries.model.Cursor;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.storage.blocks.BlockWriter;
import io.slipway.pipeline.timeseries.storage.head.Changes;
import io.slipway.pipeline.timeseries.storage.head.LogView;
import io.slipway.pipeline.timeseries.storage.head.SharedReader;
import io.slipway.pipeline.timeseries.storage.index.SeriesFilter;
import io.slipway.pipeline.timeseries.storage.segments.Overlay;
import io.slipway.pipeline.timeseries.storage.segments.SegmentReader;
import io.slipway.pipeline.timeseries.storage.tables.ChunkTables;
import io.slipway.pipeline.timeseries.storage.tables.Manifest;
import io.slipway.pipeline.timeseries.storage.tables.Segment;
import io.slipway.pipeline.timeseries.storage.tables.Versions;
import java.time.InstantSource;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Turns the log into segments, and small segments into larger ones. It only adds: {@link Cleaner} removes what is
 * replaced. So it can stop anywhere, and several can work on the same bucket at the price of double work. Thread-safe.
 */
public final class Compactor {
    /** A segment is rewritten with the later ones when these weigh so many times as much. */
    private static final double GROWTH = 2.5;

    /** The same for a bucket that gets no more points. */
    private static final double IDLE_GROWTH = 0.05;

    /** A segment with less is always rewritten. */
    private static final long TINY_WEIGHT = 64 * 1024;

    /** Live points stay in the cache of queries, unless they are merged with more than so many times their weight. */
    private static final int MAX_CACHED_MERGE = 4;

    private static final int PAGES_AT_ONCE = 32;

    private final ChunkTables tables;
    private final SharedReader shared;
    private final SegmentReader segments;
    private final SegmentReader queries;
    private final InstantSource clock;
    private final LongSupplier ids;
    private final long maxWeight;

    /**
     * @param queries the reader of this process's queries
     * @param ids random numbers
     * @param maxWeight how much of the log it holds in memory
     */
    public Compactor(
            ChunkTables tables,
            SharedReader shared,
            SegmentReader queries,
            InstantSource clock,
            LongSupplier ids,
            long maxWeight) {
        this.tables = tables;
        this.shared = shared;
        this.queries = queries;
        this.clock = clock;
        this.ids = ids;
        this.maxWeight = maxWeight;
        segments = new SegmentReader(tables, 0);
    }

    /**
     * Compacts what is in the log of a track now. A bucket that fails does not keep the others from it.
     *
     * @param maxRewritten the weight of segments that one step rewrites only to have fewer of them
     */
    public void compact(Track track, long maxRewritten) {
        // A restore can bring back a keyspace whose rows are being copied, and its buckets would lose their deletions.
        StoreException.await(tables.state()).requireMigrated();
        List<Manifest> due =
                shared.view().manifests(track).stream().filter(Manifest::hasLog).toList();
        if (due.isEmpty()) {
            return;
        }
        long sealed = due.stream().mapToLong(Manifest::lastLogged).max().orElseThrow();
        tables.seal(sealed);
        // Read again, because an entry with an earlier version may have come before the seal.
        LogView view = shared.view();
        int threads = Parallel.threadsFor(due);
        Parallel.tryEach(due, threads, first -> {
            compact(view, view.manifest(track, first.bucket()), sealed, threads, maxRewritten);
        });
    }

    /**
     * Compacts the logs of a bucket up to a version that was sealed before the view and the manifest were read.
     *
     * @param threads how many do this at a time
     */
    public void compact(LogView view, Manifest manifest, long sealed, int threads, long maxRewritten) {
        Manifest now = manifest;
        while (compactFirstGap(view, now, sealed, maxWeight / threads, maxRewritten)) {
            now = view.manifest(manifest.track(), manifest.bucket());
        }
    }

    /** Returns whether another gap may be left. */
    private boolean compactFirstGap(LogView view, Manifest manifest, long sealed, long maxRead, long maxRewritten) {
        List<Manifest.Layer> layers = manifest.layers();
        List<Segment> before = segmentsBeforeLog(layers);
        Versions gap = before.size() == layers.size()
                ? null
                : layers.get(before.size()).versions();
        if (gap == null || gap.from() > sealed) {
            return false;
        }
        Changes changes = view.read(
                manifest,
                new Versions(gap.from(), Math.min(gap.to(), sealed)),
                new SeriesFilter(Selection.ALL),
                maxRead);
        if (changes.areFromTables()
                && tables.manifest(manifest.track(), manifest.bucket()).isTrimmed(changes.versions())) {
            return true;
        }
        List<Segment> merged =
                changes.hasDeletions() ? before : worthMerging(before, changes.weight(), GROWTH, maxRewritten);
        long from = merged.isEmpty() ? gap.from() : merged.get(0).versions().from();
        var versions = new Versions(from, changes.versions().to());
        boolean cached = !changes.areFromTables()
                && merged.stream().mapToLong(one -> one.content().weight()).sum()
                        <= MAX_CACHED_MERGE * changes.weight();
        boolean written = write(manifest, versions, cached, () -> changes.over(read(manifest, merged)));
        return !written || versions.to() < Math.min(gap.to(), sealed) || before.size() + 1 < layers.size();
    }

    /** The segments that {@link #merge} would make one. */
    static List<Segment> toMerge(Manifest manifest, boolean idle) {
        List<Segment> last =
                worthMerging(segmentsBeforeLog(manifest.layers()), 0, idle ? IDLE_GROWTH : GROWTH, Long.MAX_VALUE);
        return last.size() < 2 ? List.of() : last;
    }

    /** Merges segments, more readily if the bucket gets no more points. */
    void merge(Manifest manifest, boolean idle) {
        List<Segment> merged = toMerge(manifest, idle);
        if (!merged.isEmpty()) {
            write(
                    manifest,
                    new Versions(
                            merged.get(0).versions().from(),
                            merged.get(merged.size() - 1).versions().to()),
                    false,
                    () -> read(manifest, merged));
        }
    }

    private static List<Segment> segmentsBeforeLog(List<Manifest.Layer> layers) {
        return layers.stream()
                .takeWhile(layer -> layer.segment() != null)
                .map(layer -> Objects.requireNonNull(layer.segment()))
                .toList();
    }

    /** The last segments. Each point is rewritten only when its segment grows by a factor, so a few times in all. */
    private static List<Segment> worthMerging(List<Segment> segments, long added, double growth, long maxRewritten) {
        int first = segments.size();
        long later = added;
        for (int i = segments.size() - 1; i >= 0; i--) {
            long weight = segments.get(i).content().weight();
            if (later + weight <= maxRewritten && (later + weight < TINY_WEIGHT || later >= growth * weight)) {
                first = i;
            }
            later += weight;
        }
        return segments.subList(first, segments.size());
    }

    private Cursor read(Manifest manifest, List<Segment> merged) {
        Cursor all = Cursor.of(List.of());
        for (Segment segment : merged) {
            all = Overlay.of(all, segments.open(manifest, segment, new SeriesFilter(Selection.ALL), PAGES_AT_ONCE));
        }
        return all;
    }

    /** Returns false and discards the segment if the bucket may have been {@code ChunkStorage.clear} since. */
    private boolean write(Manifest manifest, Versions versions, boolean cached, Supplier<Cursor> points) {
        Segment ready = prepare(manifest, versions, cached, points);
        Manifest now = tables.manifest(manifest.track(), manifest.bucket());
        boolean current = manifest.firstSegments().containsAll(now.firstSegments());
        tables.save(manifest.track(), manifest.bucket(), current ? ready : ready.in(Segment.State.DISCARDED));
        return current;
    }

    /**
     * Writes the blocks of a segment, which is read once the result is saved. It is in the manifest before its points
     * are read, so that deletions know of it and a crash leaves no block unknown.
     */
    public Segment prepare(Manifest manifest, Versions versions, Supplier<Cursor> points) {
        return prepare(manifest, versions, false, points);
    }

    private Segment prepare(Manifest manifest, Versions versions, boolean cached, Supplier<Cursor> points) {
        var id = new UUID(clock.millis() * 1000, ids.getAsLong());
        var begun = new Segment(id, versions, Segment.State.WRITING, clock.millis(), Segment.Content.NONE);
        tables.save(manifest.track(), manifest.bucket(), begun);
        try {
            return writeBlocks(id, versions, cached, points);
        } catch (RuntimeException e) {
            tables.save(manifest.track(), manifest.bucket(), begun.in(Segment.State.DISCARDED));
            throw e;
        }
    }

    private Segment writeBlocks(UUID id, Versions versions, boolean cached, Supplier<Cursor> points) {
        int[] blocks = {0};
        var times = new LongSummaryStatistics();
        var writer = new BlockWriter(true, parts -> {
            tables.writeBlock(id, blocks[0], parts);
            if (cached) {
                queries.keep(id, blocks[0], parts);
            }
            blocks[0]++;
        });
        for (Cursor chunks = points.get(); chunks.hasNext(); ) {
            Chunk chunk = chunks.next();
            times.accept(chunk.firstMs());
            times.accept(chunk.lastMs());
            writer.add(chunk.series(), chunk.points());
        }
        long weight = writer.finish();
        var content = new Segment.Content(blocks[0], weight, times.getMin(), times.getMax());
        return new Segment(id, versions, Segment.State.READY, clock.millis(), content);
    }
}
