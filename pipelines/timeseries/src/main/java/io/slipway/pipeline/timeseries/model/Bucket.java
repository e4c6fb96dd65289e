package io.slipway.pipeline.timeseries.model;

/** A period of 28 days, counted from 1970. The points of a series in one bucket share a partition of the store. */
public record Bucket(long startMs) implements Comparable<Bucket> {
    /** The length of a bucket. Must never change, because it is part of the key of stored points. */
    public static final long LENGTH_MS = 28L * 24 * 60 * 60 * 1000;

    /** The bucket that contains the time {@code atMs}. */
    public static Bucket of(long atMs) {
        return new Bucket(Math.floorDiv(atMs, LENGTH_MS) * LENGTH_MS);
    }

    /** Its last millisecond. */
    public long lastMs() {
        return startMs + LENGTH_MS - 1;
    }

    @Override
    public int compareTo(Bucket other) {
        return Long.compare(startMs, other.startMs);
    }
}
