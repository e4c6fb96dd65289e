package io.slipway.pipeline.timeseries.model;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Keeps points. Writing is idempotent: a point written twice is one point. Errors are
 * {@link StoreException}s, thrown or in the futures. Thread-safe.
 */
public interface Storage extends PointSource {
    /** Writes at least one point; of several with the same key the last. The future completes when all are stored. */
    CompletionStage<Void> write(Track track, List<StoredPoint> points);

    /** The same for several tracks. If it fails, some may have got their points. */
    default CompletionStage<Void> write(Map<Track, List<StoredPoint>> tracks) {
        List<Supplier<CompletableFuture<?>>> writes = new ArrayList<>();
        tracks.forEach((track, points) -> writes.add(() -> write(track, points).toCompletableFuture()));
        return Writes.all(writes);
    }

    /** The same for points in columns. */
    default CompletionStage<Void> writeSamples(Map<Track, Samples> tracks) {
        Map<Track, List<StoredPoint>> points = new LinkedHashMap<>();
        tracks.forEach((track, samples) -> points.put(track, samples.points(track.metric(), index -> true)));
        return write(points);
    }

    /** As {@link #scan} in one bucket, and with the points that a failed change has hidden, but which can return. */
    default Cursor scanWithHidden(Track track, Selection selection) {
        return scan(track, selection);
    }

    /** As {@link #series} in one bucket, and with those that only have hidden points. */
    default Set<String> seriesToDelete(Track track, Selection selection) {
        return series(track, selection);
    }

    /**
     * Returns when no query finds the points. A deletion that has found none calls it too, since it may be repeated.
     */
    void delete(Track track, List<Deletion> deletions);

    /** Removes the points of a selection that lies in one bucket. */
    default void deleteInBucket(Track track, Selection selection) {
        delete(
                track,
                seriesToDelete(track, selection).stream()
                        .map(series -> Deletion.between(series, selection.startMs(), selection.endMs()))
                        .toList());
    }
}
