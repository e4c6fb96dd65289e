/** Keeps several installations of the pipeline apart: their keyspaces, consumer groups and retention. */
@NullMarked
package io.slipway.pipeline.timeseries.storage.installations;

import org.jspecify.annotations.NullMarked;
