package io.slipway.pipeline.timeseries.query.aggregation;

import java.time.ZoneId;

/**
 * Divides time into ranges of {@code count} units, starting at an origin.
 *
 * @param count at least 1
 */
public record Sampling(long count, TimeUnit unit, ZoneId zone) {
    /** A time range. The end is exclusive. */
    public record Range(long startMs, long endMs) {}

    public Sampling {
        if (count < 1) {
            throw new IllegalArgumentException("sampling value is " + count + ", expected at least 1");
        }
    }

    /** Returns the range that contains {@code atMs}, which must not be before {@code originMs}. */
    public Range rangeOf(long atMs, long originMs) {
        long past = unit.between(originMs, atMs, zone) / count;
        long end = unit.plus(originMs, (past + 1) * count, zone);
        // One month after the 31st can be the last day of a shorter month, which is earlier than between() assumes.
        while (end <= atMs) {
            past++;
            end = unit.plus(originMs, (past + 1) * count, zone);
        }
        return new Range(unit.plus(originMs, past * count, zone), end);
    }
}
