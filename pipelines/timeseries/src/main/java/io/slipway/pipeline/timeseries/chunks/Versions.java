package io.slipway.pipeline.timeseries.chunks;

/** A range of versions of changes, both inclusive. A version is about the microsecond of its change. */
public record Versions(long from, long to) {
    boolean overlaps(Versions other) {
        return from <= other.to && to >= other.from;
    }
}
