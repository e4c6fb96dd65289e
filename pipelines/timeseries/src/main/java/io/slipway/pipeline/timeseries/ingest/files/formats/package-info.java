/**
 * Reads rows of other formats (CSV of the City of Chicago, GitHub events) and converts them to points. Pure except for
 * the given streams.
 */
@NullMarked
package io.slipway.pipeline.timeseries.ingest.files.formats;

import org.jspecify.annotations.NullMarked;
