/** The write-ahead logs: their entries, and the appends to them. */
@NullMarked
package io.slipway.pipeline.timeseries.storage.wal;

import org.jspecify.annotations.NullMarked;
