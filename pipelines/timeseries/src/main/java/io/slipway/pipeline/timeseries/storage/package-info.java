/**
 * Points in compressed chunks: a log of changes, which compactions turn into sorted segments that never change. All
 * input and output goes through {@code ChunkTables}. The design and the formats
 * are in {@code docs/develop/timeseries-storage.md}.
 */
@NullMarked
package io.slipway.pipeline.timeseries.storage;

import org.jspecify.annotations.NullMarked;
