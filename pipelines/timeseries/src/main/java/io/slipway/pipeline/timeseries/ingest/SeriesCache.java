package io.slipway.pipeline.timeseries.ingest;

import io.slipway.pipeline.timeseries.model.ByteKeys;
import org.jspecify.annotations.Nullable;

/**
 * What a format has made of the bytes with which senders name a series, so that each is parsed once. A full cache keeps
 * what it has, because senders repeat their series in a cycle. It starts anew after many misses. Thread-safe.
 */
public final class SeriesCache<T> {
    /** How many times its size it refuses before it starts anew. */
    private static final int PATIENCE = 10;

    /** The approximate memory for an entry, without its key and its value. */
    private static final int ENTRY_WEIGHT = 64;

    private final long maxWeight;
    private volatile ByteKeys<T> known = new ByteKeys<>();
    private long offered;

    /** With a twelfth of the heap. */
    public SeriesCache() {
        this(Runtime.getRuntime().maxMemory() / 12);
    }

    public SeriesCache(long maxWeight) {
        this.maxWeight = maxWeight;
    }

    public @Nullable T get(byte[] bytes, int from, int to) {
        return known.get(bytes, from, to);
    }

    /** @param weight the approximate memory for the value */
    public synchronized void offer(byte[] bytes, int from, int to, T value, int weight) {
        if (known.get(bytes, from, to) != null) {
            return;
        }
        offered += ENTRY_WEIGHT + to - from + weight;
        if (offered <= maxWeight) {
            known.add(bytes, from, to, value);
        } else if (offered > PATIENCE * maxWeight) {
            known = new ByteKeys<>();
            offered = 0;
        }
    }
}
