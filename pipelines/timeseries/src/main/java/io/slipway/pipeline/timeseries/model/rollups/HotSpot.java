package io.slipway.pipeline.timeseries.model.rollups;

/**
 * A cell with many points.
 *
 * @param cell text of the {@link Cell}
 */
public record HotSpot(String cell, long points) {}
