package io.slipway.pipeline.timeseries.model;

/** The result of parsing a point. */
public sealed interface Parsed {
    /** A valid point. */
    record Valid(Point point) implements Parsed {}

    /**
     * Not a valid point.
     *
     * @param reason the problem, the value, and what was expected
     */
    record Invalid(String reason) implements Parsed {}
}
