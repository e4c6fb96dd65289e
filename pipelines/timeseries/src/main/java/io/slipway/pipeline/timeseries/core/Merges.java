package io.slipway.pipeline.timeseries.core;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Notices points that differ for their sender but not for the store: by a part of a millisecond, or by their database.
 * It remembers hashes of recent points in tables of a fixed size, so it misses a pair that is far apart. Thread-safe.
 */
public final class Merges {
    private static final int SLOTS = 1 << 18;
    private static final long ORIGIN = (1L << 24) - 1;
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    private final Losses losses;
    private final AtomicLongArray times = new AtomicLongArray(SLOTS);
    private final AtomicLongArray databases = new AtomicLongArray(SLOTS);

    public Merges(Losses losses) {
        this.losses = losses;
    }

    /**
     * @param series a hash of its metric and tags
     * @param fraction what its sender's time has beyond the millisecond. A point with the same one is a repetition
     */
    public void checkTime(Point point, long series, int fraction) {
        if (differs(times, series * GOLDEN_RATIO + point.atMs(), fraction)) {
            losses.add(Loss.SAME_MILLISECOND, 1, () -> Losses.example(text(point), point.atMs()));
        }
    }

    /** @param series as in {@link #checkTime} */
    public void checkDatabase(Point point, long series, String database) {
        if (differs(databases, series, database.hashCode())) {
            losses.add(Loss.SEVERAL_DATABASES, 1, () -> text(point) + " in '" + database + "'");
        }
    }

    private static String text(Point point) {
        return new Series(point.metric(), point.tags()).text();
    }

    private static boolean differs(AtomicLongArray table, long key, int origin) {
        long hash = (key ^ key >>> 32) * GOLDEN_RATIO;
        hash = (hash ^ hash >>> 29) * GOLDEN_RATIO;
        int slot = (int) (hash >>> 6) & (SLOTS - 1);
        long entry = (hash & ~ORIGIN) | (origin & ORIGIN);
        long before = table.getOpaque(slot);
        table.setOpaque(slot, entry);
        return before != entry && (before & ~ORIGIN) == (entry & ~ORIGIN);
    }
}
