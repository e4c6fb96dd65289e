package io.slipway.pipeline.timeseries.core;

/**
 * Notices points that differ for their senders but not for the store. It remembers hashes of recent points in tables of
 * a fixed size, so it misses a pair that is far apart. Thread-safe.
 *
 * <p>An origin is what a sender says of a point beyond its key: its database, and the part of a millisecond. Each
 * instance of {@code query} compares the points of its requests, and {@code schema} those of different instances.
 */
public final class Merges {
    private static final int SLOT_BITS = 17;
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    /** For each key, what came with it last, and from whom. */
    private static final class Table {
        /** A slot has the key, the mark with the sender, and the content side by side, for one read of memory. */
        private final long[] slots = new long[3 << SLOT_BITS];

        private boolean otherMark;
        private boolean otherSender;
        private boolean otherContent;

        /** Returns whether it had the key, and notes how that differed. */
        boolean put(long key, int mark, int sender, int content) {
            int at = 3 * (int) (((key ^ (key >>> 32)) * GOLDEN_RATIO) >>> (Long.SIZE - SLOT_BITS));
            boolean known = slots[at] == key;
            otherMark = (int) (slots[at + 1] >> 32) != mark;
            otherSender = (int) slots[at + 1] != sender;
            otherContent = slots[at + 2] != content;
            slots[at] = key;
            slots[at + 1] = ((long) mark << 32) | Integer.toUnsignedLong(sender);
            slots[at + 2] = content;
            return known;
        }
    }

    private final Losses losses;
    private final Table times = new Table();
    private final Table databases = new Table();
    private int requests;

    Merges(Losses losses) {
        this.losses = losses;
    }

    /**
     * The origin of a point; 0 if its sender says nothing.
     *
     * @param database empty for none
     */
    public static long origin(String database, int nanos) {
        return ((long) database.hashCode() << 32) | Integer.toUnsignedLong(nanos);
    }

    /** The hash that stands for a series. */
    public static long hash(String metric, long hashOfTags) {
        return GOLDEN_RATIO * hashOfTags + Tags.hash(metric);
    }

    /** A number for the points of one request. */
    public synchronized int nextRequest() {
        return ++requests;
    }

    /**
     * Looks at a point of a request. With the origin of an earlier request's point, it is a repetition or a correction.
     *
     * @param content the same for points of one request that only repeat each other
     */
    public synchronized void check(int request, Point point, long series, long origin, int content) {
        if (times.put(series * GOLDEN_RATIO + point.atMs(), (int) origin, request, content)
                && (times.otherMark || (!times.otherSender && times.otherContent))) {
            losses.add(Loss.SAME_MILLISECOND, 1, () -> Losses.example(text(point), point.atMs()));
        }
        if (origin >> 32 != 0 && databases.put(series, (int) (origin >> 32), 0, 0) && databases.otherMark) {
            losses.add(Loss.SEVERAL_DATABASES, 1, () -> text(point));
        }
    }

    /** Looks at a point that a process has stored, for what that process could not see. */
    public synchronized void checkStored(long process, String metric, String tags, long atMs, long origin) {
        long series = hash(metric, Tags.hash(tags));
        int sender = Long.hashCode(process);
        if (times.put(series * GOLDEN_RATIO + atMs, (int) origin, sender, 0) && times.otherMark && times.otherSender) {
            losses.add(Loss.SAME_MILLISECOND, 1, () -> Losses.example(metric + "{" + tags + "}", atMs));
        }
        if (origin >> 32 != 0
                && databases.put(series, (int) (origin >> 32), sender, 0)
                && databases.otherMark
                && databases.otherSender) {
            losses.add(Loss.SEVERAL_DATABASES, 1, () -> metric + "{" + tags + "}");
        }
    }

    private static String text(Point point) {
        return new Series(point.metric(), point.tags()).text();
    }
}
