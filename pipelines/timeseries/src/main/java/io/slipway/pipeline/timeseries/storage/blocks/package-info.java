/** The bytes of blocks: their index, their summaries, and pages of compressed columns. */
@NullMarked
package io.slipway.pipeline.timeseries.storage.blocks;

import org.jspecify.annotations.NullMarked;
