package io.slipway.pipeline.timeseries.storage;

import io.slipway.pipeline.timeseries.model.Chunk;
import io.slipway.pipeline.timeseries.model.Cursor;
import io.slipway.pipeline.timeseries.model.Points;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.Store;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.StoredPoint;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.storage.tables.ChunkTables;
import io.slipway.pipeline.timeseries.storage.tables.Manifest;
import io.slipway.pipeline.timeseries.storage.tables.Place;
import io.slipway.pipeline.timeseries.storage.tables.RowStorage;
import io.slipway.pipeline.timeseries.storage.tables.Segment;
import io.slipway.pipeline.timeseries.storage.tables.StorageFormat;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Brings the points of a keyspace from each earlier {@link StorageFormat} to the shared log. What is left to do follows
 * from the keyspace alone, so it can be killed anywhere, and a restored keyspace takes the same path.
 *
 * <p>Programs of release 0.4.0 may use the keyspace meanwhile. They read the format after each change of a row. So
 * either the copy finds that change in the rows, or they make it in the chunks too. Not thread-safe.
 *
 * @param store uses the chunks
 */
public record Conversion(Store store, RowStorage rows, ChunkStorage chunks, ChunkTables tables) {
    private static final int MAX_LOOKS = 3;

    /** Gets the number of finished buckets often. May throw to stop the conversion. */
    @FunctionalInterface
    public interface Progress {
        /** @param phase {@code copied} or {@code verified} */
        void report(String phase, long done, long total);
    }

    /** Whether programs may use the keyspace. While rows are left, a run would bring back what they delete. */
    public boolean isDone() {
        // The rows first: a restored keyspace with rows can lack the table for the format.
        return !rows.exists() && format().hasSharedLog();
    }

    /**
     * Copies the rows, switches all programs to chunks with the shared log, looks for each row there, and drops the
     * rows.
     *
     * @return how many rows it had to add after the switch. If there are any, something may still write them: nothing
     *     is dropped, and the caller runs it again
     */
    public long run(Progress progress) {
        if (!format().hasChunks() && rows.exists()) {
            tables.advance(StorageFormat.CONVERTING);
            forEachPlace("copied", progress, this::copy);
        }
        tables.advance(StorageFormat.SHARED_LOG);
        var added = new LongAdder();
        if (rows.exists()) {
            tables.tracks().keySet().forEach(chunks::compact);
            forEachPlace("verified", progress, (place, alive) -> added.add(verify(place, alive)));
        }
        if (added.sum() == 0) {
            rows.drop();
        }
        return added.sum();
    }

    private void copy(Place place, Runnable alive) {
        Manifest before = manifest(place);
        if (before.hasRows() || (place.track().ends() && !rowsOf(place).hasNext())) {
            return;
        }
        before.segments().stream()
                .filter(killed -> killed.state() == Segment.State.WRITING)
                .forEach(killed -> tables.save(place.track(), place.bucket(), killed.in(Segment.State.DISCARDED)));
        chunks.replace(
                place.track(),
                place.bucket(),
                () -> currentRowsOf(place).map(chunk -> {
                    alive.run();
                    return chunk;
                }));
        if (!manifest(place).hasRows()) {
            throw StoreException.retry("another program has stopped the copy of metric "
                    + place.track().metric());
        }
    }

    private Manifest manifest(Place place) {
        return tables.manifest(place.track(), place.bucket());
    }

    /** Adds the rows that the chunks lack, such as those of a write that failed half-way. Returns their number. */
    private long verify(Place place, Runnable alive) {
        long added = 0;
        Cursor stored = chunks.scan(place.track(), Selection.ALL.in(place.bucket()));
        for (Cursor expected = rowsOf(place); expected.hasNext(); alive.run()) {
            Chunk missing = stored.filter(expected.next(), false);
            added += missing == null ? 0 : add(place.track(), missing);
        }
        // Rows do not get the corrections since the copy, and one that failed may only have reached rows.
        return place.track().ends()
                ? added
                : Math.max(0, added - store.removeSuperseded(place.track().metric(), place.bucket()));
    }

    private StorageFormat format() {
        return StoreException.await(tables.state()).format();
    }

    /**
     * Looks again at both sides, because the points may just have been written or deleted. Rows are missing if they are
     * the same before and after a look at the chunks, or if they keep changing without getting there.
     */
    private long add(Track track, Chunk candidates) {
        Chunk missing = candidates;
        for (int look = 0; look < MAX_LOOKS; look++) {
            Chunk before = chunks.scan(track, selectionOf(missing)).filter(missing, false);
            missing = before == null ? null : withKeys(rows.scan(track, selectionOf(before)), before);
            if (before == null || missing == null) {
                return 0;
            }
            if (stored(track, missing).equals(stored(track, before))) {
                break;
            }
        }
        chunks.rewrite(track, missing, keys -> currentValues(track, keys));
        return missing.count();
    }

    /** Also those of the chunks, which may have them only from an attempt that a compaction has missed. */
    private @Nullable Chunk currentValues(Track track, Chunk keys) {
        var both = new Points.Builder(0);
        Consumer<Cursor> take =
                points -> Optional.ofNullable(withKeys(points, keys)).ifPresent(found -> both.addAll(found.points()));
        take.accept(rows.scan(track, selectionOf(keys)));
        take.accept(chunks.scan(track, selectionOf(keys)));
        return Chunk.of(keys.series(), both.build());
    }

    /** The points with the keys of these. */
    private static @Nullable Chunk withKeys(Cursor points, Chunk keys) {
        Points found = points.take(keys.series(), keys.firstMs(), keys.lastMs(), null);
        Chunk all = Chunk.of(keys.series(), found);
        return all == null ? null : Cursor.of(List.of(keys)).filter(all, true);
    }

    private static Selection selectionOf(Chunk chunk) {
        return new Selection(chunk.firstMs(), chunk.lastMs(), Tags.parse(chunk.series())::equals);
    }

    private static List<StoredPoint> stored(Track track, Chunk chunk) {
        Tags tags = Tags.parse(chunk.series());
        Points points = chunk.points();
        return IntStream.range(0, points.size())
                .mapToObj(i -> StoredPoint.read(track.metric(), tags, points.detail(i), points.time(i), points.value(i))
                        .withVersion(points.version(i)))
                .toList();
    }

    /** Another conversion may have finished meanwhile, and rows would lack the changes since then. */
    private Cursor currentRowsOf(Place place) {
        if (format() != StorageFormat.CONVERTING) {
            throw StoreException.retry("another program has converted the keyspace meanwhile");
        }
        return rowsOf(place);
    }

    private Cursor rowsOf(Place place) {
        return rows.scan(place.track(), Selection.ALL.in(place.bucket()));
    }

    /** The newest buckets, which get most changes, come last. */
    private void forEachPlace(String phase, Progress progress, BiConsumer<Place, Runnable> work) {
        List<Place> places = new ArrayList<>();
        for (String metric : rows.metricNames()) {
            for (Track track : List.of(Track.endsOf(metric), Track.pointsOf(metric))) {
                rows.buckets(track, Selection.ALL.startMs(), Selection.ALL.endMs())
                        .forEach(bucket -> places.add(new Place(track, bucket)));
            }
        }
        places.sort(Comparator.comparing(Place::bucket));
        for (int i = 0; i < places.size(); i++) {
            int done = i;
            Runnable alive = () -> progress.report(phase, done, places.size());
            alive.run();
            work.accept(places.get(i), alive);
        }
    }
}
