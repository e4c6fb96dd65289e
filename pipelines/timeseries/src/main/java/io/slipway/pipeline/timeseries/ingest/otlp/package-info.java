/** Writing in the OpenTelemetry protocol. */
@NullMarked
package io.slipway.pipeline.timeseries.ingest.otlp;

import org.jspecify.annotations.NullMarked;
