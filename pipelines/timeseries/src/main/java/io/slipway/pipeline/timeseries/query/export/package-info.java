/** Writes stored points as CSV. */
@NullMarked
package io.slipway.pipeline.timeseries.query.export;

import org.jspecify.annotations.NullMarked;
