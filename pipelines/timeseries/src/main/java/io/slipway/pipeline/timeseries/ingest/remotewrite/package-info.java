/** Prometheus' remote write. */
@NullMarked
package io.slipway.pipeline.timeseries.ingest.remotewrite;

import org.jspecify.annotations.NullMarked;
