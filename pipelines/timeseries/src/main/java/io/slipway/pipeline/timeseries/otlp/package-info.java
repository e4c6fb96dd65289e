/** Writing in the OpenTelemetry protocol. */
@NullMarked
package io.slipway.pipeline.timeseries.otlp;

import org.jspecify.annotations.NullMarked;
