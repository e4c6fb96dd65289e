/** Stores points in Cassandra, and migrates its keyspaces. The only package that uses its driver. */
@NullMarked
package io.slipway.pipeline.timeseries.storage.cassandra;

import org.jspecify.annotations.NullMarked;
