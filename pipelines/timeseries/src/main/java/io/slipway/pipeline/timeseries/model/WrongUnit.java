package io.slipway.pipeline.timeseries.model;

import java.time.Instant;

/** Notices present times that were sent in too large a unit, and so land in early 1970. Pure. */
public final class WrongUnit {
    /** The years 2001 to 2128 in seconds. */
    private static final long FIRST = 1_000_000_000L;

    private static final long END = 5 * FIRST;
    private static final long MINUTE_MS = 60_000;

    private WrongUnit() {}

    /** Whether {@code timestamp}, which was read as {@code atMs}, is one. Real history is at whole minutes. */
    public static boolean isLikely(long timestamp, long atMs) {
        if (atMs >= END || atMs % MINUTE_MS == 0) {
            return false;
        }
        long seconds = timestamp;
        while (seconds >= END) {
            seconds /= 1000;
        }
        return seconds >= FIRST;
    }

    /**
     * @param fix what the sender has to do
     * @throws IllegalArgumentException if {@code timestamp}, which was read as {@code atMs}, is such a time
     */
    public static void refuse(long timestamp, long atMs, String fix) {
        if (isLikely(timestamp, atMs)) {
            throw new IllegalArgumentException("the timestamp " + timestamp + " is " + Instant.ofEpochMilli(atMs)
                    + ", so its unit is probably wrong; " + fix);
        }
    }

    /** As {@link #refuse(long, long, String)}, for a format that only has milliseconds. Returns {@code atMs}. */
    public static long checked(long atMs) {
        refuse(atMs, atMs, "send milliseconds");
        return atMs;
    }
}
