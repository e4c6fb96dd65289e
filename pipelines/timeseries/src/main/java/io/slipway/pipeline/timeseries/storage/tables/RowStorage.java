package io.slipway.pipeline.timeseries.storage.tables;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Cursor;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.Track;
import java.util.List;

/** The tables with one row for each point, which releases up to 0.4.0 wrote. Only a {@code Conversion} reads them. */
public interface RowStorage {
    /** Whether its points have not been dropped. */
    boolean exists();

    /** Names of all metrics, sorted. */
    List<String> metricNames();

    /** The buckets between two times that have or had points, the earliest first. */
    List<Bucket> buckets(Track track, long startMs, long endMs);

    /** Reads points series by series. */
    Cursor scan(Track track, Selection selection);

    /** Removes the tables that are left. */
    void drop();
}
