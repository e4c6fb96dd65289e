package io.slipway.pipeline.timeseries.model;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/** Points of one track without details, in columns and in the order of their arrival. Not thread-safe. */
public final class Samples {
    private SeriesKey[] series = new SeriesKey[4];
    private long[] times = new long[4];
    private long[] values = new long[4];
    private boolean[] wholes = new boolean[4];
    private int size;

    /** @param points without details */
    public static Samples of(List<StoredPoint> points) {
        var samples = new Samples();
        StoredPoint last = null;
        for (StoredPoint point : points) {
            SeriesKey key = point.isBeside(last)
                    ? samples.series(samples.size - 1)
                    : SeriesKey.of(Series.tagsOf(point.series()), false);
            samples.add(
                    key, point.atMs(), point.value().isWhole(), point.value().bits());
            last = point;
        }
        return samples;
    }

    /** Adds a point whose value is given as for {@link Value#ofBits}. */
    public void add(SeriesKey of, long atMs, boolean whole, long bits) {
        if (size == times.length) {
            series = Arrays.copyOf(series, 2 * size);
            times = Arrays.copyOf(times, 2 * size);
            values = Arrays.copyOf(values, 2 * size);
            wholes = Arrays.copyOf(wholes, 2 * size);
        }
        series[size] = of;
        times[size] = atMs;
        values[size] = bits;
        wholes[size++] = whole;
    }

    public int size() {
        return size;
    }

    public SeriesKey series(int index) {
        return series[index];
    }

    public long time(int index) {
        return times[index];
    }

    public boolean isWhole(int index) {
        return wholes[index];
    }

    /** See {@link Value#bits}. */
    public long bits(int index) {
        return values[index];
    }

    /** Those at some positions, as objects. */
    public List<StoredPoint> points(String metric, IntPredicate wanted) {
        List<StoredPoint> points = new ArrayList<>();
        Map<SeriesKey, StoredPoint> first = new HashMap<>();
        for (int i = 0; i < size; i++) {
            if (wanted.test(i)) {
                StoredPoint placed = first.computeIfAbsent(
                        series[i], key -> StoredPoint.read(metric, key.tags(), "", 0, Value.of(0)));
                points.add(placed.at(times[i], Value.ofBits(wholes[i], values[i])));
            }
        }
        return points;
    }
}
