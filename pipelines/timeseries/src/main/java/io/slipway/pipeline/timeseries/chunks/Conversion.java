package io.slipway.pipeline.timeseries.chunks;

import io.slipway.pipeline.timeseries.core.Chunk;
import io.slipway.pipeline.timeseries.core.Cursor;
import io.slipway.pipeline.timeseries.core.Points;
import io.slipway.pipeline.timeseries.core.Selection;
import io.slipway.pipeline.timeseries.core.Storage;
import io.slipway.pipeline.timeseries.core.Store;
import io.slipway.pipeline.timeseries.core.StoreException;
import io.slipway.pipeline.timeseries.core.StoredPoint;
import io.slipway.pipeline.timeseries.core.Tags;
import io.slipway.pipeline.timeseries.core.Track;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongBiFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Converts a keyspace from rows to chunks while it is used: {@link #copy}, {@link #verify}, {@link #dropRows}. Each
 * step can be interrupted and repeated. Not thread-safe.
 *
 * @param store uses the other three
 */
public record Conversion(Store store, RowStorage rows, ChunkStorage chunks, ChunkTables tables) {
    private static final int MAX_LOOKS = 3;

    /** Gets the number of finished buckets often. May throw to stop the step. */
    @FunctionalInterface
    public interface Progress {
        void report(long done, long total);
    }

    /**
     * Copies the buckets that are not copied yet, and then makes all programs use chunks. Returns the points copied.
     */
    public long copy(Progress progress) {
        if (format().hasChunks()) {
            return 0;
        }
        tables.advance(StorageFormat.CONVERTING);
        long copied = forEachPlace(progress, (place, alive) -> {
            long points = copy(place, alive);
            if (!place.track().ends()) {
                // The copy can have read a point before a correction removed it from the rows and then failed.
                store.removeSuperseded(place.track().metric(), place.bucket());
            }
            return points;
        });
        tables.advance(StorageFormat.CHUNKS);
        tables.tracks().keySet().forEach(chunks::compact);
        return copied;
    }

    private long copy(Place place, Runnable alive) {
        if (manifest(place).hasRows() || (place.track().ends() && !rowsOf(place).hasNext())) {
            return 0;
        }
        long[] points = {0};
        chunks.replace(
                place.track(),
                place.bucket(),
                () -> currentRowsOf(place).map(chunk -> {
                    alive.run();
                    points[0] += chunk.count();
                    return chunk;
                }));
        if (!manifest(place).hasRows()) {
            throw StoreException.retry("another installation has stopped the copy of metric "
                    + place.track().metric() + "; start the plan again");
        }
        return points[0];
    }

    /** Gives up the copies that a killed process has left, since single points of their buckets cannot be deleted. */
    public void abandonCopies() {
        if (format() != StorageFormat.CONVERTING) {
            return;
        }
        for (Track track : tables.tracks().keySet()) {
            for (Manifest manifest : tables.manifests(track)) {
                manifest.segments().stream()
                        .filter(one -> manifest.isCopyingRows() && one.state() == Segment.State.WRITING)
                        .forEach(one -> tables.save(track, manifest.bucket(), one.in(Segment.State.DISCARDED)));
            }
        }
    }

    private Manifest manifest(Place place) {
        return tables.manifest(place.track(), place.bucket());
    }

    /**
     * Looks for each row in the chunks, and adds those that are missing: a program that knows no chunks wrote them, or
     * a write that failed half-way. Returns their number.
     */
    public long verify(Progress progress) {
        requireChunks();
        return !rows.exists()
                ? 0
                : forEachPlace(progress, (place, alive) -> {
                    long added = 0;
                    Cursor stored = chunks.scan(place.track(), Selection.ALL.in(place.bucket()));
                    for (Cursor expected = rowsOf(place); expected.hasNext(); alive.run()) {
                        Chunk missing = stored.filter(expected.next(), false);
                        added += missing == null ? 0 : add(place.track(), missing);
                    }
                    // Rows do not get the corrections since the copy, and one that failed may only have reached rows.
                    return place.track().ends()
                            ? added
                            : Math.max(
                                    0,
                                    added - store.removeSuperseded(place.track().metric(), place.bucket()));
                });
    }

    /** The last step for rows. */
    public void dropRows() {
        requireChunks();
        rows.drop();
    }

    /** Makes all programs use the shared log. Those of release 0.3.0 fail from then on. */
    public void shareLog() {
        requireChunks();
        tables.advance(StorageFormat.SHARED_LOG);
    }

    private StorageFormat format() {
        return StoreException.await(tables.state()).format();
    }

    private void requireChunks() {
        if (!format().hasChunks()) {
            throw new IllegalStateException("the rows are not copied yet; start the plan convert from its beginning");
        }
    }

    /**
     * Looks again at both sides, because the points may just have been written or deleted. Rows are missing if they are
     * the same before and after a look at the chunks, or if they keep changing without getting there.
     */
    private long add(Track track, Chunk candidates) {
        Chunk missing = candidates;
        for (int look = 0; look < MAX_LOOKS; look++) {
            Chunk before = chunks.scan(track, selectionOf(missing)).filter(missing, false);
            missing = before == null ? null : withKeys(rows, track, before);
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
        for (Storage storage : List.of(rows, chunks)) {
            Chunk found = withKeys(storage, track, keys);
            if (found != null) {
                both.addAll(found.points());
            }
        }
        return Chunk.of(keys.series(), both.build());
    }

    /** The points of a storage with the keys of these. */
    private static @Nullable Chunk withKeys(Storage storage, Track track, Chunk keys) {
        Points found = storage.scan(track, selectionOf(keys)).take(keys.series(), keys.firstMs(), keys.lastMs(), null);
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
            throw StoreException.retry("another installation has converted the keyspace meanwhile");
        }
        return rowsOf(place);
    }

    private Cursor rowsOf(Place place) {
        return rows.scan(place.track(), Selection.ALL.in(place.bucket()));
    }

    /** Returns the sum of the results. The newest buckets, which get most changes, come last. */
    private long forEachPlace(Progress progress, ToLongBiFunction<Place, Runnable> work) {
        List<Place> places = new ArrayList<>();
        for (String metric : rows.metricNames()) {
            for (Track track : List.of(Track.endsOf(metric), Track.pointsOf(metric))) {
                rows.buckets(track, Selection.ALL.startMs(), Selection.ALL.endMs())
                        .forEach(bucket -> places.add(new Place(track, bucket)));
            }
        }
        places.sort(Comparator.comparing(Place::bucket));
        long sum = 0;
        for (int i = 0; i < places.size(); i++) {
            int done = i;
            Runnable alive = () -> progress.report(done, places.size());
            alive.run();
            sum += work.applyAsLong(places.get(i), alive);
        }
        return sum;
    }
}
