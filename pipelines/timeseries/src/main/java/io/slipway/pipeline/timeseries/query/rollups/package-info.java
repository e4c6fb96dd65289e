/** Serves the results of the batch program. */
@NullMarked
package io.slipway.pipeline.timeseries.query.rollups;

import org.jspecify.annotations.NullMarked;
