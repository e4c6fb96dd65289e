package io.slipway.pipeline.timeseries.storage.segments;

import java.lang.ref.SoftReference;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** What was read of blocks or built from them last. It gives way when a query needs the memory. Thread-safe. */
final class BlockCache {
    private static final int ENTRY_BYTES = 200;

    /** @param part see {@code BlockIndex.INDEX}; negative for what is built */
    record PartKey(UUID segment, int block, int part) {}

    private record Cached(SoftReference<Object> content, int bytes) {}

    private final long maxBytes;
    private final Map<PartKey, Cached> cache = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;

    BlockCache(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    synchronized @Nullable Object find(PartKey key) {
        Cached cached = cache.get(key);
        return cached == null ? null : cached.content.get();
    }

    synchronized void keep(PartKey key, Object content, int size) {
        Cached replaced = cache.put(key, new Cached(new SoftReference<>(content), size + ENTRY_BYTES));
        bytes += size + ENTRY_BYTES - (replaced == null ? 0 : replaced.bytes);
        for (Iterator<Cached> oldest = cache.values().iterator(); bytes > maxBytes; oldest.remove()) {
            bytes -= oldest.next().bytes;
        }
    }
}
