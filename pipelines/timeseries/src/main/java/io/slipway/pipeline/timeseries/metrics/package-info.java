/** The metrics of the programs, for Prometheus. */
@NullMarked
package io.slipway.pipeline.timeseries.metrics;

import org.jspecify.annotations.NullMarked;
