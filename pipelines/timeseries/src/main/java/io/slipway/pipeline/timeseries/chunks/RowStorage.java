package io.slipway.pipeline.timeseries.chunks;

import io.slipway.pipeline.timeseries.core.Storage;

/**
 * The storage of releases before 0.3.0, as far as a conversion needs to know it. Its {@link #series} include those
 * whose points were deleted, so that a deletion which has failed after the rows can be repeated for the chunks.
 */
public interface RowStorage extends Storage {
    /** Whether its points have not been dropped. */
    boolean exists();

    /** Removes its tables, so that programs that still use them fail instead of working on outdated points. */
    void drop();
}
