/** The ways in which points arrive. All of them end in a write to the store. */
@NullMarked
package io.slipway.pipeline.timeseries.ingest;

import org.jspecify.annotations.NullMarked;
