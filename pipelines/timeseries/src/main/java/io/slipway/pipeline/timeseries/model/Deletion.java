package io.slipway.pipeline.timeseries.model;

import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Removes the points of one series and bucket between two keys, both inclusive.
 *
 * @param series the {@link Tags#text} of its tags
 * @param lastDetail null for all points at {@code lastMs}
 * @param versionUs points with a higher version stay. Unless it is {@link #ANY_VERSION}, both keys are the same
 */
public record Deletion(
        String series,
        long firstMs,
        String firstDetail,
        long lastMs,
        @Nullable String lastDetail,
        long versionUs) {
    public static final long ANY_VERSION = Long.MAX_VALUE;

    /** Removes all points between two times. */
    public static Deletion between(String series, long firstMs, long lastMs) {
        return new Deletion(series, firstMs, "", lastMs, null, ANY_VERSION);
    }

    /** Removes one point, unless it was written again with a higher version. */
    public static Deletion of(String series, long atMs, String detail, long versionUs) {
        return new Deletion(series, atMs, detail, atMs, detail, versionUs);
    }

    public Bucket bucket() {
        return Bucket.of(firstMs);
    }

    /** What deletions of its series leave of a chunk; null if that is nothing. */
    public static @Nullable Chunk apply(List<Deletion> deletions, Chunk chunk) {
        var removed = new BitSet();
        for (Deletion one : deletions) {
            if (one.lastDetail == null && one.firstMs <= chunk.firstMs() && one.lastMs >= chunk.lastMs()) {
                return null;
            }
            if (one.firstMs <= chunk.lastMs() && one.lastMs >= chunk.firstMs()) {
                one.mark(chunk.points(), removed);
            }
        }
        if (removed.isEmpty()) {
            return chunk;
        }
        Points points = chunk.points();
        var kept = new Points.Builder(points.size() - removed.cardinality());
        for (int i = removed.nextClearBit(0); i < points.size(); i = removed.nextClearBit(i + 1)) {
            kept.add(points, i);
        }
        return Chunk.of(chunk.series(), kept.build());
    }

    private void mark(Points points, BitSet removed) {
        int end = points.countUpTo(lastMs, lastDetail);
        for (int i = points.countBefore(firstMs, firstDetail); i < end; i++) {
            if (points.version(i) <= versionUs) {
                removed.set(i);
            }
        }
    }
}
