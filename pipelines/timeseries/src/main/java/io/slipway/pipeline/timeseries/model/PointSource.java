package io.slipway.pipeline.timeseries.model;

import java.util.List;
import java.util.Set;

/** Reads stored points. Errors are {@link StoreException}s. Thread-safe. */
public interface PointSource {
    /** Reads points series by series. It needs some memory for each bucket. */
    Cursor scan(Track track, Selection selection);

    /**
     * The {@link Tags#text}s of the matching series in the buckets of a selection, without reading points. Some may
     * have none in its time.
     */
    Set<String> series(Track track, Selection selection);

    /** The names or values of the tags of {@link #series}. */
    default Set<String> list(Track track, Selection selection, Listing listing) {
        var listed = new Listed(listing);
        list(track, selection, listed);
        return listed.found();
    }

    /** Adds these to those of other tracks. */
    default void list(Track track, Selection selection, Listed listed) {
        series(track, selection).forEach(listed::addSeries);
    }

    /** The buckets between two times that have or had points, the earliest first. */
    List<Bucket> buckets(Track track, long startMs, long endMs);

    /** Names of all metrics, sorted. */
    List<String> metricNames();

    /**
     * A source for the reads of one query, which is cheaper if they are many. It has every change that succeeded before
     * this call, and may have later ones.
     */
    default PointSource forQuery() {
        return this;
    }
}
