package io.slipway.pipeline.timeseries.ingest.kafka;

/** The number of rows per second over the last ten seconds. Thread-safe. */
final class Rate {
    private static final int SECONDS = 10;

    private final long[] counts = new long[SECONDS];
    private final long startedSecond;
    private long second;
    private long total;

    Rate(long nowMs) {
        startedSecond = Math.floorDiv(nowMs, 1000);
        second = startedSecond;
    }

    synchronized void count(long rows, long nowMs) {
        move(nowMs);
        counts[(int) Math.floorMod(second, (long) SECONDS)] += rows;
        total += rows;
    }

    /** Counts the rows that were added to a running total since the last call. */
    synchronized void countUpTo(long newTotal, long nowMs) {
        count(newTotal - total, nowMs);
    }

    /** The mean of the last seconds, at most ten. */
    synchronized long perSecond(long nowMs) {
        move(nowMs);
        long sum = 0;
        for (long count : counts) {
            sum += count;
        }
        long span = Math.max(1, Math.min(SECONDS, second - startedSecond + 1));
        return sum / span;
    }

    private void move(long nowMs) {
        long now = Math.floorDiv(nowMs, 1000);
        for (long passed = Math.max(second + 1, now - SECONDS + 1); passed <= now; passed++) {
            counts[(int) Math.floorMod(passed, (long) SECONDS)] = 0;
        }
        second = Math.max(second, now);
    }
}
