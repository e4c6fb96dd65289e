/** Finds series by their tags. */
@NullMarked
package io.slipway.pipeline.timeseries.storage.index;

import org.jspecify.annotations.NullMarked;
