package io.slipway.pipeline.timeseries.chunks;

import io.slipway.pipeline.timeseries.core.Bucket;
import io.slipway.pipeline.timeseries.core.Track;

/** One bucket of one track. */
record Place(Track track, Bucket bucket) {}
