package io.slipway.pipeline.timeseries.prometheus;

import java.util.Arrays;

/** The samples of one series in order of time. Not thread-safe. */
final class Samples {
    private long[] times = new long[16];
    private double[] values = new double[16];
    private int size;

    void add(long atMs, double value) {
        if (size == times.length) {
            times = Arrays.copyOf(times, 2 * size);
            values = Arrays.copyOf(values, 2 * size);
        }
        int at = size++;
        // Points of another bucket or with other detail tags can be earlier: usually nothing is moved.
        while (at > 0 && times[at - 1] > atMs) {
            times[at] = times[at - 1];
            values[at] = values[at - 1];
            at--;
        }
        times[at] = atMs;
        values[at] = value;
    }

    /** Adds NaN as the end of the series, unless it has a value at that time or none before. */
    void end(long atMs) {
        int at = -Arrays.binarySearch(times, 0, size, atMs) - 1;
        if (at > 0 && !Double.isNaN(values[at - 1])) {
            add(atMs, Double.NaN);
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
