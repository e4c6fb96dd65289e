package io.slipway.pipeline.timeseries.chunks;

import io.slipway.pipeline.timeseries.core.Value;
import java.util.Arrays;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/** Points of one track and bucket from the shared log, in memory. Thread-safe. */
final class Tail {
    /** The approximate memory for a point. */
    static final int POINT_WEIGHT = 32;

    /** The same for an empty tail and its place. */
    static final int WEIGHT = 256;

    /** The version, the time and the bits of the value of each point. */
    private static final int FIELDS = 3;

    private long[] numbers = new long[0];
    private String[] series = new String[0];
    private boolean[] whole = new boolean[0];
    private int size;
    private long first = Long.MAX_VALUE;
    private long last;

    /** Entries of different writers come in any order. */
    private boolean ordered = true;

    /** The approximate memory for the text of a series, which all tails share. */
    static int weight(String series) {
        return 96 + series.length();
    }

    synchronized void add(long version, String of, long atMs, Value value) {
        if (size == series.length) {
            int length = size + size / 4 + 4;
            numbers = Arrays.copyOf(numbers, FIELDS * length);
            series = Arrays.copyOf(series, length);
            whole = Arrays.copyOf(whole, length);
        }
        numbers[FIELDS * size] = version;
        numbers[FIELDS * size + 1] = atMs;
        numbers[FIELDS * size + 2] =
                value instanceof Value.Whole exact ? exact.number() : Double.doubleToRawLongBits(value.asDouble());
        whole[size] = value instanceof Value.Whole;
        series[size++] = of;
        ordered &= version >= last;
        first = Math.min(first, version);
        last = Math.max(last, version);
    }

    /** The first and last of its versions up to a limit; null if it has none. */
    synchronized @Nullable Versions versions(long limit) {
        long to = last <= limit ? last : first;
        for (int i = 0; last > limit && i < size; i++) {
            to = numbers[FIELDS * i] <= limit ? Math.max(to, numbers[FIELDS * i]) : to;
        }
        return size == 0 || first > limit ? null : new Versions(first, to);
    }

    /** Those of some versions that a filter accepts. */
    Replay replay(Versions versions, SeriesFilter filter) {
        Replay replay;
        synchronized (this) {
            replay = new Replay(numbers, series, whole, size, ordered);
        }
        replay.select(versions, filter);
        return replay;
    }

    /** Gets points. */
    @FunctionalInterface
    interface Reader {
        void accept(String series, long atMs, Value value);
    }

    /** Passes points in the order of their versions. It needs no lock, because a tail only grows. Not thread-safe. */
    static final class Replay {
        private final long[] numbers;
        private final String[] series;
        private final boolean[] whole;
        private final int size;
        private final boolean ordered;
        private int[] selected = new int[16];
        private int count;
        private int next;

        private Replay(long[] numbers, String[] series, boolean[] whole, int size, boolean ordered) {
            this.numbers = numbers;
            this.series = series;
            this.whole = whole;
            this.size = size;
            this.ordered = ordered;
        }

        private void select(Versions versions, SeriesFilter filter) {
            for (int i = 0; i < size; i++) {
                long version = numbers[FIELDS * i];
                long atMs = numbers[FIELDS * i + 1];
                if (version >= versions.from() && version <= versions.to() && filter.accepts(series[i], atMs, atMs)) {
                    selected = count == selected.length ? Arrays.copyOf(selected, 2 * count) : selected;
                    selected[count++] = i;
                }
            }
            if (!ordered) {
                selected = Arrays.stream(selected, 0, count)
                        .boxed()
                        .sorted(Comparator.comparingLong(i -> numbers[FIELDS * i]))
                        .mapToInt(i -> i)
                        .toArray();
            }
        }

        /** Passes the next points, up to a version. */
        void upTo(long version, Reader reader) {
            for (; next < count && numbers[FIELDS * selected[next]] <= version; next++) {
                int i = selected[next];
                long bits = numbers[FIELDS * i + 2];
                reader.accept(
                        series[i],
                        numbers[FIELDS * i + 1],
                        whole[i] ? new Value.Whole(bits) : new Value.Real(Double.longBitsToDouble(bits)));
            }
        }
    }
}
