/** Reads the writes of KairosDB's API. */
@NullMarked
package io.slipway.pipeline.timeseries.ingest.kairos;

import org.jspecify.annotations.NullMarked;
