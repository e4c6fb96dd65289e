package io.slipway.pipeline.batch;

import java.io.Serializable;
import java.time.Instant;

/** The points that a query can need: those between two times, both inclusive, whose tags pass a filter. Pure. */
record Selection(long startMs, long endMs, TagFilter tags) implements Serializable {
    static final Selection ALL = new Selection(
            Instant.parse("0001-01-01T00:00:00Z").toEpochMilli(),
            Instant.parse("9999-12-31T23:59:59.999Z").toEpochMilli(),
            new TagFilter.Any());

    static Selection between(long startMs, long endMs) {
        return ALL.and(new Selection(startMs, endMs, new TagFilter.Any()));
    }

    static Selection of(TagFilter tags) {
        return new Selection(ALL.startMs, ALL.endMs, tags);
    }

    Selection and(Selection other) {
        return new Selection(Math.max(startMs, other.startMs), Math.min(endMs, other.endMs), tags.and(other.tags));
    }

    /** Has at least the points of both. */
    Selection or(Selection other) {
        return new Selection(Math.min(startMs, other.startMs), Math.max(endMs, other.endMs), tags.or(other.tags));
    }

    @Override
    public String toString() {
        return "from " + Instant.ofEpochMilli(startMs) + " to " + Instant.ofEpochMilli(endMs) + " with " + tags;
    }
}
