package io.slipway.pipeline.timeseries.ingest.kafka;

import java.util.List;

/** The messages of a partition from the offset {@code from} up to the one before {@code until}. */
public record Span(int partition, long from, long until) {
    /** The number of offsets. */
    public long size() {
        return Math.max(0, until - from);
    }

    /** The number of offsets in all. */
    public static long size(List<Span> spans) {
        return spans.stream().mapToLong(span -> span.size()).sum();
    }

    Span notBefore(long offset) {
        return new Span(partition, Math.max(from, offset), until);
    }

    Span before(long offset) {
        return new Span(partition, from, Math.min(until, offset));
    }
}
