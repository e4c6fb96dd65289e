/** The KairosDB API and the web page. */
@NullMarked
package io.slipway.pipeline.timeseries.query.kairos;

import org.jspecify.annotations.NullMarked;
