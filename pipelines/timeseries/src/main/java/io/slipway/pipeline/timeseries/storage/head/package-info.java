/** The recent points, in memory. */
@NullMarked
package io.slipway.pipeline.timeseries.storage.head;

import org.jspecify.annotations.NullMarked;
