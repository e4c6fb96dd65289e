package io.slipway.pipeline.timeseries.storage.head;

import io.slipway.pipeline.timeseries.model.Listed;
import io.slipway.pipeline.timeseries.model.Value;
import io.slipway.pipeline.timeseries.storage.index.SeriesFilter;
import io.slipway.pipeline.timeseries.storage.tables.Versions;
import io.slipway.pipeline.timeseries.storage.wal.SharedEntries;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Points of one track and bucket from the shared log, in memory. Neighbours with the same version and time are a run,
 * which keeps both once. Thread-safe.
 */
public final class Tail {
    /** The version, the time and the first point of each run. */
    private static final int FIELDS = 3;

    private final SeriesIds ids;
    private long[] runs = new long[0];
    private int runCount;

    /** For each point twice the id of its series, plus one if its value is a whole number. */
    private int[] series = new int[0];

    private long[] values = new long[0];
    private int size;
    private long first = Long.MAX_VALUE;
    private long last;

    /** Entries of different writers come in any order. */
    private boolean ordered = true;

    public Tail(SeriesIds ids) {
        this.ids = ids;
    }

    /** The number of the series whose text is in a range of bytes. */
    int idOf(byte[] bytes, int from, int to) {
        return ids.idOf(bytes, from, to);
    }

    /** Returns the weight that the point adds, without that of its series. */
    synchronized int add(long version, int id, long atMs, boolean whole, long bits) {
        int at = FIELDS * runCount;
        boolean newRun = at == 0 || runs[at - FIELDS] != version || runs[at - FIELDS + 1] != atMs;
        if (newRun) {
            runs = at < runs.length ? runs : Arrays.copyOf(runs, FIELDS * grown(runCount));
            runs[at] = version;
            runs[at + 1] = atMs;
            runs[at + 2] = size;
            runCount++;
            ordered &= version >= last;
            first = Math.min(first, version);
            last = Math.max(last, version);
        }
        if (size == series.length) {
            series = Arrays.copyOf(series, grown(size));
            values = Arrays.copyOf(values, grown(size));
        }
        series[size] = 2 * id + (whole ? 1 : 0);
        values[size++] = bits;
        return SharedEntries.POINT_WEIGHT + (newRun ? SharedEntries.RUN_WEIGHT : 0);
    }

    private static int grown(int length) {
        return length + length / 4 + 4;
    }

    /** The first and last of its versions up to a limit; null if it has none. */
    synchronized @Nullable Versions versions(long limit) {
        long to = last <= limit ? last : first;
        for (int run = 0; last > limit && run < runCount; run++) {
            to = runs[FIELDS * run] <= limit ? Math.max(to, runs[FIELDS * run]) : to;
        }
        return size == 0 || first > limit ? null : new Versions(first, to);
    }

    /** Those of some versions that a filter accepts. */
    Replay replay(Versions versions, SeriesFilter filter) {
        Replay replay;
        synchronized (this) {
            replay = new Replay();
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
    public final class Replay {
        private final long[] knownRuns = runs;
        private final int knownRunCount = runCount;
        private final int[] knownSeries = series;
        private final long[] knownValues = values;
        private final int knownSize = size;
        private final boolean knownOrdered = ordered;
        private int[] selected = {};
        private IntPredicate wanted = id -> false;
        private int next;

        private void select(Versions versions, SeriesFilter filter) {
            IntStream found = IntStream.range(0, knownRunCount)
                    .filter(run -> version(run) >= versions.from()
                            && version(run) <= versions.to()
                            && filter.overlaps(time(run), time(run)));
            selected = knownOrdered
                    ? found.toArray()
                    : found.boxed()
                            .sorted(Comparator.comparingLong(this::version))
                            .mapToInt(run -> run)
                            .toArray();
            if (selected.length > 0) {
                wanted = ids.select(filter);
            }
        }

        private long version(int run) {
            return knownRuns[FIELDS * run];
        }

        private long time(int run) {
            return knownRuns[FIELDS * run + 1];
        }

        private int start(int run) {
            return run == knownRunCount ? knownSize : (int) knownRuns[FIELDS * run + 2];
        }

        /** Passes the next points, up to a version. */
        void upTo(long version, Reader reader) {
            IntFunction<String> texts = ids.texts();
            for (; next < selected.length && version(selected[next]) <= version; next++) {
                int run = selected[next];
                for (int i = start(run), end = start(run + 1); i < end; i++) {
                    if (wanted.test(knownSeries[i] >> 1)) {
                        reader.accept(texts.apply(knownSeries[i] >> 1), time(run), value(i));
                    }
                }
            }
        }

        private Value value(int point) {
            return Value.ofBits((knownSeries[point] & 1) == 1, knownValues[point]);
        }

        /** Adds the names or values of the series of its points. */
        public void list(Listed listed) {
            var present = new BitSet();
            for (int run : selected) {
                for (int i = start(run), end = start(run + 1); i < end; i++) {
                    if (wanted.test(knownSeries[i] >> 1)) {
                        present.set(knownSeries[i] >> 1);
                    }
                }
            }
            ids.list(present, listed);
        }
    }
}
