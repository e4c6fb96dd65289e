/** The results of the batch program: counts by day, type and place. Pure. */
@NullMarked
package io.slipway.pipeline.timeseries.model.rollups;

import org.jspecify.annotations.NullMarked;
