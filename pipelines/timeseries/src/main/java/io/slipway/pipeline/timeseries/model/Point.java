package io.slipway.pipeline.timeseries.model;

/**
 * A measured value: metric, tags, time (milliseconds since 1970 UTC) and number. Metric, tags and time identify a
 * point; a second one with the same three replaces the first, as in KairosDB.
 */
public record Point(String metric, Tags tags, long atMs, Value value) {
    /** Maximum length of a metric name, in characters. */
    public static final int MAX_METRIC = 256;
    /** Maximum total length of the names and values of all tags, in characters. */
    public static final int MAX_TAGS = 8192;

    static final long YEAR_1_MS = -62_135_596_800_000L;
    static final long YEAR_10000_MS = 253_402_300_800_000L;

    /** @throws IllegalArgumentException if a part is empty, too long or out of range; the message says which and why */
    public Point {
        checkMetric(metric);
        checkTime(atMs);
        check(tags);
    }

    /** @throws IllegalArgumentException if no point can have this metric */
    public static void checkMetric(String metric) {
        if (metric.isEmpty()) {
            throw new IllegalArgumentException("metric name is empty, expected a name");
        }
        if (metric.length() > MAX_METRIC) {
            throw new IllegalArgumentException(
                    "metric name has " + metric.length() + " characters, expected at most " + MAX_METRIC);
        }
    }

    /** @throws IllegalArgumentException if no point can have this time */
    public static void checkTime(long atMs) {
        if (!isTime(atMs)) {
            throw new IllegalArgumentException(
                    "timestamp is " + atMs + ", expected milliseconds since 1970 within the years 1 to 9999");
        }
    }

    /** Whether {@code atMs} is a valid time for a point. */
    public static boolean isTime(long atMs) {
        return atMs >= YEAR_1_MS && atMs < YEAR_10000_MS;
    }

    static void check(Tags tags) {
        int length = 0;
        for (int i = 0; i < tags.size(); i++) {
            if (tags.name(i).isEmpty()) {
                throw new IllegalArgumentException("a tag name is empty, expected a name");
            }
            if (tags.value(i).isEmpty()) {
                throw new IllegalArgumentException("tag " + tags.name(i) + " is empty, expected a value");
            }
            length += tags.name(i).length() + tags.value(i).length();
        }
        if (length > MAX_TAGS) {
            throw new IllegalArgumentException(
                    "names and values of the tags have " + length + " characters, expected at most " + MAX_TAGS);
        }
    }
}
