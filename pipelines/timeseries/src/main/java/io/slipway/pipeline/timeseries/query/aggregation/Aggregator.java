package io.slipway.pipeline.timeseries.query.aggregation;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Aggregates the samples of each time range to one number. Its timestamp is that of the first sample, or the start or
 * end of the range.
 *
 * @param align whether ranges start at a full second, day, Monday, month or year instead of the query's start
 */
public record Aggregator(Kind kind, Sampling sampling, boolean align, Stamp stamp) {
    /** The aggregate function. */
    public enum Kind {
        SUM,
        AVG,
        MIN,
        MAX,
        COUNT;

        /** The function with this name. */
        public static Optional<Kind> of(String label) {
            return Arrays.stream(values()).filter(k -> k.label().equals(label)).findFirst();
        }

        /** The names of all functions. */
        public static String names() {
            return Arrays.stream(values()).map(Kind::label).collect(Collectors.joining(", "));
        }

        private String label() {
            return name().toLowerCase(java.util.Locale.ROOT);
        }
    }

    /** The timestamp of an aggregated number. */
    public enum Stamp {
        FIRST_POINT,
        RANGE_START,
        RANGE_END
    }
}
