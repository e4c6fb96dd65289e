/**
 * Files of users with any columns: reads their rows, proposes which columns are times, values and tags, and converts
 * rows to points. No package of the pipeline's programs is used here.
 */
@NullMarked
package io.slipway.pipeline.timeseries.ingest.files.mapping;

import org.jspecify.annotations.NullMarked;
