package io.slipway.pipeline.timeseries.model;

import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads chunks in the order of {@link TextOrder#compareSeries series} and then of time. It needs no closing, and throws
 * {@link StoreException}s. Not thread-safe.
 */
public final class Cursor {
    /** Yields the chunks, and then null. */
    @FunctionalInterface
    public interface Chunks {
        @Nullable
        Chunk next();
    }

    /** Returns a part of a chunk, or null for none. */
    @FunctionalInterface
    public interface Change {
        @Nullable
        Chunk apply(Chunk chunk);
    }

    private final Chunks chunks;
    private @Nullable Chunk ahead;
    private boolean ended;

    public Cursor(Chunks chunks) {
        this.chunks = chunks;
    }

    /** Reads chunks that are in order. */
    public static Cursor of(List<? extends Chunk> chunks) {
        Iterator<? extends Chunk> each = chunks.iterator();
        return new Cursor(() -> each.hasNext() ? each.next() : null);
    }

    /** Reads several cursors as one. Their chunks must not overlap. */
    public static Cursor interleaved(List<Cursor> cursors) {
        if (cursors.size() == 1) {
            return cursors.get(0);
        }
        var queue = new PriorityQueue<Cursor>(
                (a, b) -> compare(Objects.requireNonNull(a.peek()), Objects.requireNonNull(b.peek())));
        cursors.stream().filter(Cursor::hasNext).forEach(queue::add);
        return new Cursor(() -> {
            Cursor first = queue.poll();
            if (first == null) {
                return null;
            }
            Chunk chunk = first.next();
            if (first.hasNext()) {
                queue.add(first);
            }
            return chunk;
        });
    }

    /** The order of chunks. */
    public static int compare(Chunk left, Chunk right) {
        int bySeries = TextOrder.compareSeries(left.series(), right.series());
        return bySeries != 0 ? bySeries : Long.compare(left.firstMs(), right.firstMs());
    }

    /** The next chunk, which stays the next; null at the end. */
    public @Nullable Chunk peek() {
        if (ahead == null && !ended) {
            ahead = chunks.next();
            ended = ahead == null;
        }
        return ahead;
    }

    public boolean hasNext() {
        return peek() != null;
    }

    /** Takes the next chunk, which must exist. */
    public Chunk next() {
        Chunk chunk = Objects.requireNonNull(peek(), "no chunk is left");
        ahead = null;
        return chunk;
    }

    /** Takes the first {@code count} points of the next chunk. */
    public Points take(int count) {
        Chunk chunk = next();
        Points points = chunk.points();
        ahead = Chunk.of(chunk.series(), points.slice(count, points.size()));
        return points.slice(0, count);
    }

    /** Takes the points of a series up to a key (see {@link Points#countUpTo}), and drops those before a time. */
    public Points take(String series, long startMs, long endMs, @Nullable String endDetail) {
        var found = new Points.Builder(0);
        for (Chunk chunk = peek(); chunk != null; chunk = peek()) {
            int order = TextOrder.compareSeries(chunk.series(), series);
            if (order < 0 || (order == 0 && chunk.lastMs() < startMs)) {
                next();
                continue;
            }
            int count =
                    order > 0 || chunk.firstMs() > endMs ? 0 : chunk.points().countUpTo(endMs, endDetail);
            if (count == 0) {
                break;
            }
            found.addAll(take(count).between(startMs, endMs));
        }
        return found.build();
    }

    /** The points of a chunk whose keys this cursor has, or lacks. Moves on to the end of the chunk. */
    public @Nullable Chunk filter(Chunk chunk, boolean present) {
        Points points = chunk.points();
        Points found = take(chunk.series(), chunk.firstMs(), chunk.lastMs(), points.detail(points.size() - 1));
        var kept = new Points.Builder(0);
        for (int i = 0; i < points.size(); i++) {
            if (present == (found.indexOf(points.time(i), points.detail(i)) >= 0)) {
                kept.add(points, i);
            }
        }
        return Chunk.of(chunk.series(), kept.build());
    }

    /** Reads what {@code change} leaves of each chunk. */
    public Cursor map(Change change) {
        return new Cursor(() -> {
            Chunk changed = null;
            while (changed == null && hasNext()) {
                changed = change.apply(next());
            }
            return changed;
        });
    }

    /** Passes each remaining chunk with the tags of its series, which are the same object for all of a series. */
    public void forEach(BiConsumer<Tags, Chunk> reader) {
        String series = "";
        Tags tags = Tags.NONE;
        while (hasNext()) {
            Chunk chunk = next();
            if (!chunk.series().equals(series)) {
                series = chunk.series();
                tags = Tags.parse(series);
            }
            reader.accept(tags, chunk);
        }
    }
}
