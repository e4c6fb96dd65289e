package io.slipway.pipeline.timeseries.ingest.kafka;

/**
 * How long points took from their message to the store: the time within which 99 % were stored, over the last 10 to 20
 * seconds. Thread-safe.
 */
final class Delays {
    private static final long WINDOW_MS = 10_000;

    /** Each range of delays is an eighth of a power of two, so results are at most an eighth too high. */
    private static final int PARTS = 8;

    private long[] counts = new long[Long.SIZE * PARTS];
    private long[] before = new long[Long.SIZE * PARTS];
    private long window;

    synchronized void add(int points, long delayMs, long nowMs) {
        move(nowMs);
        counts[index(Math.max(0, delayMs))] += points;
    }

    /** The time within which 99 % of the points were stored, or -1 if there were none. */
    synchronized long slowestMs(long nowMs) {
        move(nowMs);
        long all = 0;
        for (int i = 0; i < counts.length; i++) {
            all += counts[i] + before[i];
        }
        long left = all / 100;
        for (int i = counts.length - 1; i >= 0 && all > 0; i--) {
            left -= counts[i] + before[i];
            if (left < 0) {
                return highest(i);
            }
        }
        return -1;
    }

    private void move(long nowMs) {
        long now = Math.floorDiv(nowMs, WINDOW_MS);
        if (now > window) {
            before = now == window + 1 ? counts : new long[counts.length];
            counts = new long[counts.length];
            window = now;
        }
    }

    /** Delays below 8 ms have an index of their own. */
    private static int index(long ms) {
        if (ms < PARTS) {
            return (int) ms;
        }
        int power = Long.SIZE - 1 - Long.numberOfLeadingZeros(ms);
        return (power - 2) * PARTS + (int) (ms >>> (power - 3)) - PARTS;
    }

    /** The highest delay with this index. */
    private static long highest(int index) {
        if (index < PARTS) {
            return index;
        }
        int shift = index / PARTS - 1;
        return ((long) (index % PARTS + PARTS + 1) << shift) - 1;
    }
}
