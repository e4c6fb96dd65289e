package io.slipway.pipeline.timeseries.query.aggregation;

import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Limits what one request holds in memory for its answer; it may read any number of points. While a metric has given
 * no more points than the limit, the answer may be several times as large. Not thread-safe.
 */
public final class Allowance {
    /** The limit that fits the default heap. */
    public static final int DEFAULT_VALUES = 1_000_000;

    /** A series of an answer needs as much memory as about so many values. */
    private static final int SERIES_VALUES = 10;

    private final int maxValues;
    private final int spare;
    private final Runnable checkpoint;
    private long pointsRead;
    private long values;

    /** The answer would be too large. The message says what to change. */
    public static final class ExceededException extends RuntimeException {
        private final boolean bySeries;

        private ExceededException(String message, boolean bySeries) {
            super(message);
            this.bySeries = bySeries;
        }

        /** Whether there are too many series, so that a shorter time would hardly help. */
        public boolean bySeries() {
            return bySeries;
        }
    }

    /**
     * @param spare how many times the limit fits into the memory, which depends on the form of the values
     * @param checkpoint is called for each chunk, and may stop the request
     */
    public Allowance(int maxValues, int spare, Runnable checkpoint) {
        this.spare = spare;
        this.maxValues = maxValues;
        this.checkpoint = checkpoint;
    }

    /** Begins to count the points of another metric or selector. */
    public void nextMetric() {
        pointsRead = 0;
    }

    /** Counts the points of a chunk. */
    public void read(long points) {
        pointsRead += points;
        checkpoint.run();
    }

    /** Counts values that are held from now on, or no longer if the number is negative. */
    public void hold(long more) {
        values += more;
    }

    /**
     * Refuses the request if it holds too much.
     *
     * @param tags those of the series that it holds; only called for a refusal
     */
    public void check(int series, Supplier<Stream<? extends Map<String, String>>> tags) {
        boolean small = pointsRead <= maxValues;
        int maxSeries = Math.max(DEFAULT_VALUES, maxValues) / SERIES_VALUES;
        if (series > (small ? 2L : 1L) * maxSeries) {
            throw new ExceededException(
                    "the answer has more than " + maxSeries + " series" + widestTag(tags.get())
                            + "; select fewer values of that tag, aggregate over it, or raise the option"
                            + " query.max-points",
                    true);
        }
        if (values > (small ? (long) spare * Math.max(DEFAULT_VALUES, maxValues) : maxValues)) {
            throw new ExceededException(
                    "the query matches more than " + maxValues + " points that the answer needs one by one"
                            + (series > SERIES_VALUES
                                    ? ", in " + series + " series or more" + widestTag(tags.get())
                                    : "")
                            + "; aggregate over longer intervals, query a shorter time or fewer series,"
                            + " or raise the option"
                            + " query.max-points (MAX_POINTS)",
                    false);
        }
    }

    /** Refuses the request if a function needs so many points of one series at once. */
    public void checkRange(int points) {
        if (points > maxValues) {
            throw new ExceededException(
                    "one range has more than " + maxValues
                            + " points, which its function needs at once; use a shorter range, or raise"
                            + " the option query.max-points",
                    false);
        }
    }

    /** Refuses the request if it lists too many values of tags, the most of them of {@code tag}. */
    void checkListed(long listed, Supplier<String> tag) {
        if (listed > maxValues && pointsRead > maxValues) {
            throw new ExceededException(
                    "the answer lists more than " + maxValues + " values of tags, most of them of '" + tag.get()
                            + "'; set exclude_tags, or query a shorter time",
                    false);
        }
    }

    private static String widestTag(Stream<? extends Map<String, String>> series) {
        Map<String, Set<String>> values = new TreeMap<>();
        series.forEach(tags -> tags.forEach((tag, value) ->
                values.computeIfAbsent(tag, key -> new HashSet<>()).add(value)));
        return values.entrySet().stream()
                .max(Comparator.comparingInt(tag -> tag.getValue().size()))
                .map(tag -> ": the tag '" + tag.getKey() + "' has at least "
                        + tag.getValue().size() + " values")
                .orElse("");
    }
}
