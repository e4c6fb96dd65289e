/** Wires the pipeline, and has the work that it does besides requests. */
@NullMarked
package io.slipway.pipeline.timeseries.server;

import org.jspecify.annotations.NullMarked;
