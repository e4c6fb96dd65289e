/**
 * The batch half of the time-series pipeline: a Spark program that counts the stored points by day, type and place
 * ({@code RollupProgram}), and a metric as a table for the programs of users ({@code TimeseriesSource}).
 */
@NullMarked
package io.slipway.pipeline.batch;

import org.jspecify.annotations.NullMarked;
