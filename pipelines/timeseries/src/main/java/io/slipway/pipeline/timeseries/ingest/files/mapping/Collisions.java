package io.slipway.pipeline.timeseries.ingest.files.mapping;

import io.slipway.pipeline.timeseries.ingest.files.formats.EventSorter;
import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Layouts;
import io.slipway.pipeline.timeseries.model.Point;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Finds points that replace each other in a file of any size, by sorting their hashes. Not thread-safe. */
final class Collisions implements Closeable {
    private static final long MEMORY_BYTES = 24L << 20;
    private static final byte[] NOTHING = {};

    /**
     * @param same points with the metric, tags and time of an earlier one, or with its identity
     * @param different those of them whose row is neither an exact repetition nor a correction
     */
    record Count(long same, long different) {}

    private final EventSorter sorter;
    private final Layouts layouts;

    /** @param folder for temporary files */
    Collisions(Path folder, Layouts layouts) {
        this.layouts = layouts;
        sorter = new EventSorter(folder, MEMORY_BYTES);
    }

    /** @param event whether the row is counted, so that it repeats no other */
    void add(TableRow row, boolean event, List<Point> points) throws IOException {
        long content = event ? row.number() : 0;
        for (String text : row.values()) {
            content = hash(content, text);
        }
        long place = hash(
                points.get(0).atMs() * 0x9E3779B97F4A7C15L, points.get(0).tags().text());
        for (Point point : points) {
            String identity = layouts.of(point.metric()).identity();
            String subject = identity == null ? null : point.tags().get(identity);
            long key = subject == null ? place : hash(Bucket.of(point.atMs()).startMs(), subject);
            sorter.add(new EventSorter.Message(
                    hash(key, point.metric()), subject == null ? content : 0, NOTHING, NOTHING));
        }
    }

    private static long hash(long before, String text) {
        long hash = (before + 1) * 0x9E3779B97F4A7C15L;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * 0x100000001B3L;
            hash ^= hash >>> 29;
        }
        return hash;
    }

    /** Must be called once, after the last row. */
    Count count() throws IOException {
        long same = 0;
        long different = 0;
        EventSorter.Sorted sorted = sorter.sorted();
        EventSorter.Message before = null;
        for (EventSorter.Message one = sorted.next(); one != null; one = sorted.next()) {
            if (before != null && before.atMs() == one.atMs()) {
                same++;
                different += before.number() == one.number() ? 0 : 1;
            }
            before = one;
        }
        return new Count(same, different);
    }

    @Override
    public void close() throws IOException {
        sorter.close();
    }
}
