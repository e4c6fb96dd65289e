package io.slipway.pipeline.timeseries.query.promql;

import io.slipway.pipeline.timeseries.model.Points;
import java.util.Arrays;

/** The samples of one series in order of time. Not thread-safe. */
final class Samples {
    private long[] times = {};
    private double[] values = {};
    private int size;

    /** Adds later points. */
    void addAll(Points points) {
        if (size + points.size() > times.length) {
            times = Arrays.copyOf(times, size + size / 2 + points.size());
            values = Arrays.copyOf(values, times.length);
        }
        for (int i = 0; i < points.size(); i++) {
            times[size] = points.time(i);
            values[size++] = points.number(i);
        }
    }

    void dropFirst(int count) {
        if (count > 0) {
            size -= count;
            System.arraycopy(times, count, times, 0, size);
            System.arraycopy(values, count, values, 0, size);
        }
    }

    int size() {
        return size;
    }

    long time(int index) {
        return times[index];
    }

    double value(int index) {
        return values[index];
    }

    /** The values from {@code from} to {@code to}, exclusive. */
    double[] values(int from, int to) {
        return Arrays.copyOfRange(values, from, to);
    }

    /** The index after the last sample that is not later than {@code atMs}. */
    int until(long atMs, int from) {
        int index = from;
        while (index < size && times[index] <= atMs) {
            index++;
        }
        return index;
    }
}
