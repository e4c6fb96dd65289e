package io.slipway.pipeline.timeseries.storage.tables;

import org.jspecify.annotations.Nullable;

/** A range of versions of changes, both inclusive. A version is about the microsecond of its change. */
public record Versions(long from, long to) {
    public boolean overlaps(Versions other) {
        return from <= other.to && to >= other.from;
    }

    /** The smallest range that has both; null stands for none. */
    public static @Nullable Versions span(@Nullable Versions one, @Nullable Versions other) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        return new Versions(Math.min(one.from, other.from), Math.max(one.to, other.to));
    }
}
