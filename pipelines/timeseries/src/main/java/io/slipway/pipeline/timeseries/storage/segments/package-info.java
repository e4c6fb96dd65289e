/** Reads the blocks of segments, and lays later points over earlier ones. */
@NullMarked
package io.slipway.pipeline.timeseries.storage.segments;

import org.jspecify.annotations.NullMarked;
