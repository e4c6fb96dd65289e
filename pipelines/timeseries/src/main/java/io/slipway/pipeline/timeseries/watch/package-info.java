/** Watches the lag and the dead letters of a pipeline from outside its sinks. */
@NullMarked
package io.slipway.pipeline.timeseries.watch;

import org.jspecify.annotations.NullMarked;
