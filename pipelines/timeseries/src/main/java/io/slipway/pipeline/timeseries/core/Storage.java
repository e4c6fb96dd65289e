package io.slipway.pipeline.timeseries.core;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Keeps points in one format. Writing is idempotent: a point written twice is one point. Errors are
 * {@link StoreException}s, thrown or in the futures. Thread-safe.
 */
public interface Storage {
    /** Writes at least one point; of several with the same key the last. The future completes when all are stored. */
    CompletionStage<Void> write(Track track, List<StoredPoint> points);

    /** Reads points series by series. It needs some memory for each bucket. */
    Cursor scan(Track track, Selection selection);

    /** As {@link #scan} in one bucket, and with the points that a failed deletion has hidden but not removed. */
    default Cursor scanToDelete(Track track, Selection selection) {
        return scan(track, selection);
    }

    /**
     * The {@link Tags#text}s of the matching series in the buckets of a selection, without reading points. Some may
     * have none in its time.
     */
    Set<String> series(Track track, Selection selection);

    /** Returns when the points are removed. */
    void delete(Track track, List<Deletion> deletions);

    /** Removes the points of a selection that lies in one bucket. */
    default void deleteInBucket(Track track, Selection selection) {
        delete(
                track,
                series(track, selection).stream()
                        .map(series -> Deletion.between(series, selection.startMs(), selection.endMs()))
                        .toList());
    }

    /** The buckets between two times that have or had points, the earliest first. */
    List<Bucket> buckets(Track track, long startMs, long endMs);

    /** Names of all metrics, sorted. */
    List<String> metricNames();
}
