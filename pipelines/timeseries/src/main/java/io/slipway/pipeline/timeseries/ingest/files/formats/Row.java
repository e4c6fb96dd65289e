package io.slipway.pipeline.timeseries.ingest.files.formats;

import io.slipway.pipeline.timeseries.model.Parsed;

/**
 * One row of an input.
 *
 * @param number its first line, or its position in a JSON array, starting with 1
 * @param bytes the original row without its line end
 * @param parsed its point, or the problem
 */
public record Row(long number, byte[] bytes, Parsed parsed) {}
