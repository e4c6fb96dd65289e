package io.slipway.history.series;

import java.time.Instant;
import java.util.List;

/** A time in rounds, which are counted from 1970. */
public record Span(long start, int length) {
    /** The time between two measurements. */
    public static final int ROUND_SECONDS = 10;

    public static final int FIVE_MINUTES = 30;
    public static final int HOUR = 360;
    public static final int DAY = 24 * HOUR;

    /** How many rounds a point can stand for. Each is a multiple of the one before. */
    public static final List<Integer> STEPS = List.of(1, 3, 6, FIVE_MINUTES, 90, 180, HOUR);

    /** The round that a time is in. */
    public static long round(Instant time) {
        return Math.floorDiv(time.getEpochSecond(), ROUND_SECONDS);
    }

    /** When a round begins. */
    public static Instant time(long round) {
        return Instant.ofEpochSecond(round * ROUND_SECONDS);
    }

    /** The span that has a round, and starts at a multiple of its length. */
    public static Span around(long round, int length) {
        return new Span(round - Math.floorMod(round, length), length);
    }

    /** The first round after it. */
    public long end() {
        return start + length;
    }

    public boolean overlaps(Span other) {
        return start < other.end() && other.start < end();
    }
}
