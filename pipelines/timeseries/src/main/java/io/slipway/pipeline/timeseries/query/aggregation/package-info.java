/** KairosDB's queries and their evaluation. Pure. */
@NullMarked
package io.slipway.pipeline.timeseries.query.aggregation;

import org.jspecify.annotations.NullMarked;
