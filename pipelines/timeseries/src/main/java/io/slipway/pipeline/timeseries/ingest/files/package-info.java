/** Loads files that users upload: checks them first, and stores points only on request. */
@NullMarked
package io.slipway.pipeline.timeseries.ingest.files;

import org.jspecify.annotations.NullMarked;
