/** The ways in which points are read. All of them select series from the store. */
@NullMarked
package io.slipway.pipeline.timeseries.query;

import org.jspecify.annotations.NullMarked;
