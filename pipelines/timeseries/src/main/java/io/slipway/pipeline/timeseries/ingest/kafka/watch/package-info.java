/** Watches the lag, the dead letters and the sinks of a pipeline. */
@NullMarked
package io.slipway.pipeline.timeseries.ingest.kafka.watch;

import org.jspecify.annotations.NullMarked;
