package io.slipway.pipeline.timeseries.model;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The points between two times, both inclusive, of the series whose tags match a filter. See {@link TagFilter}. */
public record Selection(long startMs, long endMs, Predicate<Tags> filter) {
    /** Matches every series, whose tags then need not be parsed. */
    public static final Predicate<Tags> ANY_SERIES = new TagFilter(List.of());

    /** All points. */
    public static final Selection ALL = new Selection(Point.YEAR_1_MS, Point.YEAR_10000_MS, ANY_SERIES);

    /** The part in these buckets and those between them. */
    public Selection in(Bucket first, Bucket last) {
        return new Selection(Math.max(startMs, first.startMs()), Math.min(endMs, last.lastMs()), filter);
    }

    /** The part in a bucket. */
    public Selection in(Bucket bucket) {
        return in(bucket, bucket);
    }

    /** Whether it has a time between two others, both inclusive. */
    public boolean overlaps(long firstMs, long lastMs) {
        return firstMs <= endMs && lastMs >= startMs;
    }

    /** Whether it has the series with this {@link Tags#text}. */
    public boolean matches(String series) {
        return filter.equals(ANY_SERIES) || filter.test(Tags.parse(series));
    }

    /** The part of a chunk between its times; null if there is none. */
    public @Nullable Chunk clip(Chunk chunk) {
        return chunk.firstMs() >= startMs && chunk.lastMs() <= endMs ? chunk : chunk.between(startMs, endMs);
    }
}
