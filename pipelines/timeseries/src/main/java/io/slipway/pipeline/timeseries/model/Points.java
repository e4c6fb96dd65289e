package io.slipway.pipeline.timeseries.model;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Points of one series, as columns. A point's key is its time and its detail; all but those in a {@link Builder} are
 * sorted by key, and have each key once. Immutable.
 */
public final class Points {
    private final long[] times;
    private final double[] values;
    private final long @Nullable [] wholes;
    private final String @Nullable [] details;
    private final long @Nullable [] versions;
    private final int from;
    private final int size;

    /**
     * Takes over the arrays, which have the same length. One that is null stands for zeros or empty texts.
     *
     * @param wholes the whole numbers that {@code values} cannot hold exactly; 0 for all others
     */
    public Points(
            long[] times,
            double[] values,
            long @Nullable [] wholes,
            String @Nullable [] details,
            long @Nullable [] versions) {
        this.times = times;
        this.values = values;
        this.wholes = wholes;
        this.details = details;
        this.versions = versions;
        from = 0;
        size = times.length;
    }

    private Points(Points all, int from, int to) {
        times = all.times;
        values = all.values;
        wholes = all.wholes;
        details = all.details;
        versions = all.versions;
        this.from = all.from + from;
        size = to - from;
    }

    public int size() {
        return size;
    }

    public long time(int index) {
        return times[from + index];
    }

    /** The value as a double. */
    public double number(int index) {
        return values[from + index];
    }

    /** The value if it is a whole number beyond 2^53, else 0. */
    public long largeWhole(int index) {
        return wholes == null ? 0 : wholes[from + index];
    }

    /** The exact value. */
    public Value value(int index) {
        long whole = largeWhole(index);
        return whole == 0 ? Value.ofAny(number(index)) : Value.of(whole);
    }

    /** The text of the tags that are not series tags. */
    public String detail(int index) {
        return details == null ? "" : details[from + index];
    }

    /** See {@link StoredPoint#versionUs}. Only points with a detail keep one; it is 0 for the others. */
    public long version(int index) {
        return versions == null ? 0 : versions[from + index];
    }

    /** False if no point has a detail. */
    public boolean hasDetails() {
        return details != null;
    }

    /** False if no point has a {@link #largeWhole}. */
    public boolean hasLargeWholes() {
        return wholes != null;
    }

    /** Those from {@code start} to {@code end}, exclusive, without a copy. */
    public Points slice(int start, int end) {
        return new Points(this, start, end);
    }

    /** Those between two times, both inclusive. */
    public Points between(long startMs, long endMs) {
        int start = countBefore(startMs, "");
        return slice(start, Math.max(start, countUpTo(endMs, null)));
    }

    /** Those whose values are neither NaN nor infinite. */
    public Points finite() {
        if (size == 0 || Double.isFinite(summary(0, size).sum())) {
            return this;
        }
        var kept = new Builder(size);
        for (int i = 0; i < size; i++) {
            if (Double.isFinite(number(i))) {
                kept.add(this, i);
            }
        }
        return kept.asAdded();
    }

    /** The number of points with a smaller key. */
    public int countBefore(long atMs, String detail) {
        return search(atMs, detail, 0);
    }

    /** The number of points with this key or a smaller one. A null detail is after all others. */
    public int countUpTo(long atMs, @Nullable String detail) {
        return search(atMs, detail, 1);
    }

    /** The index of the point with this key, or -1. */
    public int indexOf(long atMs, String detail) {
        int index = countBefore(atMs, detail);
        return index < size && compare(index, atMs, detail) == 0 ? index : -1;
    }

    private int search(long atMs, @Nullable String detail, int below) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (compare(middle, atMs, detail) < below) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Compares the key of a point with that of one of {@code others}. */
    public int compare(int index, Points others, int other) {
        return compare(index, others.time(other), others.detail(other));
    }

    private int compare(int index, long atMs, @Nullable String detail) {
        int byTime = Long.compare(time(index), atMs);
        return byTime != 0 ? byTime : detail == null ? -1 : TextOrder.compare(detail(index), detail);
    }

    /** The summary of those from {@code start} to {@code end}, exclusive; at least one. */
    public Summary summary(int start, int end) {
        double first = number(start);
        double sum = first;
        double error = 0;
        double min = first;
        double max = first;
        for (int i = from + start + 1; i < from + end; i++) {
            double value = values[i];
            error += Summary.roundingError(sum, value);
            sum += value;
            min = Summary.lower(min, value);
            max = Summary.higher(max, value);
        }
        sum += Double.isFinite(error) ? error : 0;
        return new Summary(time(start), time(end - 1), end - start, sum, min, max, first, number(end - 1));
    }

    /** Collects points in any order. Not thread-safe, and not to be used after {@link #build}. */
    public static final class Builder {
        private long[] times;
        private double[] values;
        private long @Nullable [] wholes;
        private String @Nullable [] details;
        private long @Nullable [] versions;
        private int size;

        /** @param expected how many points will probably come */
        public Builder(int expected) {
            times = new long[expected];
            values = new double[expected];
        }

        public int size() {
            return size;
        }

        public void add(long atMs, Value value, String detail, long versionUs) {
            double number = value.asDouble();
            long whole = Math.abs(number) >= 0x1p53 && value instanceof Value.Whole exact ? exact.number() : 0;
            add(atMs, number, whole, detail, versionUs);
        }

        /** Adds one of {@code points}. */
        public void add(Points points, int index) {
            add(
                    points.time(index),
                    points.number(index),
                    points.largeWhole(index),
                    points.detail(index),
                    points.version(index));
        }

        private void add(long atMs, double number, long whole, String detail, long versionUs) {
            reserve(1);
            times[size] = atMs;
            values[size] = number;
            if (whole != 0) {
                wholes = wholes == null ? new long[times.length] : wholes;
                wholes[size] = whole;
            }
            if (!detail.isEmpty()) {
                details = details == null ? new String[times.length] : details;
                versions = versions == null ? new long[times.length] : versions;
                details[size] = detail;
                versions[size] = versionUs;
            }
            size++;
        }

        public void addAll(Points points) {
            reserve(points.size);
            if (points.hasDetails() || points.hasLargeWholes()) {
                for (int i = 0; i < points.size; i++) {
                    add(points, i);
                }
                return;
            }
            System.arraycopy(points.times, points.from, times, size, points.size);
            System.arraycopy(points.values, points.from, values, size, points.size);
            size += points.size;
        }

        private void reserve(int more) {
            if (size + more > times.length) {
                int length = Math.max(size + more, size + size / 2 + 4);
                times = Arrays.copyOf(times, length);
                values = Arrays.copyOf(values, length);
                wholes = wholes == null ? null : Arrays.copyOf(wholes, length);
                details = details == null ? null : Arrays.copyOf(details, length);
                versions = versions == null ? null : Arrays.copyOf(versions, length);
            }
        }

        /** The points in the order in which they were added, for those of several series. */
        public Points asAdded() {
            for (int i = 0; details != null && i < size; i++) {
                details[i] = Objects.requireNonNullElse(details[i], "");
            }
            return new Points(times, values, wholes, details, versions).slice(0, size);
        }

        /** Sorts them. Of points with the same key, that with the highest version counts, and then the last. */
        public Points build() {
            Points added = asAdded();
            for (int i = 1; i < size; i++) {
                if (times[i - 1] >= times[i] && added.compare(i - 1, added, i) >= 0) {
                    return sorted(added);
                }
            }
            return added;
        }

        private static Points sorted(Points added) {
            var order = new Integer[added.size];
            Arrays.setAll(order, i -> i);
            Comparator<Integer> byKey = (a, b) -> added.compare(a, added, b);
            Arrays.sort(order, byKey.thenComparingLong(added::version));
            var sorted = new Builder(order.length);
            for (int i = 0; i < order.length; i++) {
                if (i + 1 == order.length || byKey.compare(order[i], order[i + 1]) != 0) {
                    sorted.add(added, order[i]);
                }
            }
            return sorted.asAdded();
        }
    }
}
