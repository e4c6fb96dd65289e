/** Points with their tags, series and buckets, and their JSON. Pure. */
@NullMarked
package io.slipway.pipeline.timeseries.model;

import org.jspecify.annotations.NullMarked;
