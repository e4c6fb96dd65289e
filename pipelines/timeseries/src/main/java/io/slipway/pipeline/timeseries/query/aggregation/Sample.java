package io.slipway.pipeline.timeseries.query.aggregation;

import io.slipway.pipeline.timeseries.model.Value;

/** A number and its time in milliseconds since 1970. */
public record Sample(long atMs, Value value) {}
