package io.slipway.pipeline.timeseries.model;

import java.util.Map;

/** The tags that keep what a point's time and value cannot hold. They are never series tags. Pure. */
public final class Details {
    /** The nanoseconds beyond the millisecond, in six digits so that they sort. */
    public static final String NANOS = "_nanos";

    /** The content of a field with a text. */
    public static final String TEXT = "_text";

    private static final int NANOS_PER_MS = 1_000_000;

    private Details() {}

    /** Whether {@code tag} is one of them. */
    public static boolean has(String tag) {
        return tag.equals(NANOS) || tag.equals(TEXT);
    }

    /** The tags of a point that is {@code nanos} after its millisecond. */
    public static Tags withNanos(Tags tags, int nanos) {
        return nanos == 0
                ? tags
                : tags.merge(Tags.of(
                        Map.of(NANOS, Integer.toString(NANOS_PER_MS + nanos).substring(1))));
    }
}
