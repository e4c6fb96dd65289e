package io.slipway.pipeline.timeseries.storage.tables;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Track;

/** One bucket of one track. */
public record Place(Track track, Bucket bucket) {
    public boolean contains(Track other, long atMs) {
        return atMs >= bucket.startMs() && atMs <= bucket.lastMs() && track.equals(other);
    }
}
