package io.slipway.history.series;

import java.util.List;

/** The figures of one round, or of several. It is not changed once it is in a row. */
@SuppressWarnings("EnumOrdinal") // a map for each of a million points would be too slow
public final class Point {
    /** In the order of the files. */
    public static final List<Field> FIELDS = List.of(Field.values());

    private final long[] values = new long[FIELDS.size()];

    public long get(Field field) {
        return values[field.ordinal()];
    }

    /** Returns this point. */
    public Point set(Field field, long value) {
        values[field.ordinal()] = value;
        return this;
    }

    /** The point for the times of both. Sums stay exact, and peaks stay peaks. */
    public Point and(Point other) {
        Point fullest = other.fullness() > fullness() ? other : this;
        Point both = new Point();
        for (int i = 0; i < values.length; i++) {
            both.values[i] = switch (FIELDS.get(i).rule) {
                case SUM -> values[i] + other.values[i];
                case MAX -> Math.max(values[i], other.values[i]);
                case MIN -> Math.min(values[i], other.values[i]);
                case FULLEST -> fullest.values[i];
            };
        }
        return both;
    }

    private double fullness() {
        return (double) get(Field.TASK_MEMORY) / Math.max(1, get(Field.TASK_LIMIT));
    }
}
