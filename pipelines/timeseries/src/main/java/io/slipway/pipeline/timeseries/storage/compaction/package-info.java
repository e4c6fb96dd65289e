/** Turns the logs into segments, merges these, and removes what is replaced. */
@NullMarked
package io.slipway.pipeline.timeseries.storage.compaction;

import org.jspecify.annotations.NullMarked;
