package io.slipway.pipeline.timeseries.ingest;

import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.Series;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Value;
import java.time.Instant;

/**
 * Finds the points of one request that replace an earlier one with another value. It keeps hashes, and starts anew
 * after 65,536 points, so that a large request needs no more memory. Not thread-safe.
 */
public final class Repeats {
    private static final int MAX_SLOTS = 1 << 17;
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    /** Each slot has a key, which is never 0, and a content. At most half are used. */
    private long[] slots = new long[64];

    private int used;

    /**
     * Notes a point, and returns whether the last one with its metric, tags and time had another content.
     *
     * @param hashOfTags see {@code Tags.hash}
     */
    public boolean replaces(Point point, long hashOfTags, long content) {
        return replaces(point.metric(), hashOfTags, point.atMs(), content);
    }

    /** The same for a point whose value is given as for {@link Value#ofBits}. */
    public boolean replaces(String metric, long hashOfTags, long atMs, boolean whole, long bits) {
        return replaces(metric, hashOfTags, atMs, whole ? bits * GOLDEN_RATIO : bits);
    }

    private boolean replaces(String metric, long hashOfTags, long atMs, long content) {
        long key = ((hashOfTags * GOLDEN_RATIO + Tags.hash(metric)) * GOLDEN_RATIO + atMs) * GOLDEN_RATIO;
        if (4 * used == slots.length) {
            makeRoom();
        }
        return put(key == 0 ? 1 : key, content);
    }

    /** As {@link #replaces(Point, long, long)}, with the point's value as its content. */
    public boolean replaces(Point point, long hashOfTags) {
        Value value = point.value();
        return replaces(point.metric(), hashOfTags, point.atMs(), value.isWhole(), value.bits());
    }

    /** What its sender is told about a point that {@link #replaces} another. */
    public static String problem(Point point) {
        return problem(point.metric(), point.tags(), point.atMs());
    }

    /** The same for a point that is no object. */
    public static String problem(String metric, Tags tags, long atMs) {
        return new Series(metric, tags).text() + " at " + Instant.ofEpochMilli(atMs)
                + " replaces another value of this request; add a tag that tells them apart";
    }

    private boolean put(long key, long content) {
        int at = (int) (key >>> 40) & (slots.length - 2);
        while (slots[at] != 0 && slots[at] != key) {
            at = (at + 2) & (slots.length - 2);
        }
        boolean known = slots[at] != 0;
        boolean differs = known && slots[at + 1] != content;
        used += known ? 0 : 1;
        slots[at] = key;
        slots[at + 1] = content;
        return differs;
    }

    private void makeRoom() {
        long[] old = slots;
        slots = new long[Math.min(2 * old.length, 2 * MAX_SLOTS)];
        used = 0;
        for (int at = 0; old.length < slots.length && at < old.length; at += 2) {
            if (old[at] != 0) {
                put(old[at], old[at + 1]);
            }
        }
    }
}
