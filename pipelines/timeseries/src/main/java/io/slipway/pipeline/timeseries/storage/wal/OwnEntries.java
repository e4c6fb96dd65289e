package io.slipway.pipeline.timeseries.storage.wal;

import io.slipway.pipeline.timeseries.storage.tables.ChunkTables;
import io.slipway.pipeline.timeseries.storage.tables.Versions;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * The latest entries that this process has appended to the shared log, so that it never reads them back. An entry gets
 * here before its writer reads the seal. So a compaction that misses it has sealed earlier, and it is appended again.
 * Thread-safe.
 */
public final class OwnEntries {
    private record Entry(long writer, byte[] bytes) {}

    private final long maxBytes;
    private final NavigableMap<Long, Entry> entries = new TreeMap<>();
    private final Set<Long> writers = new HashSet<>();
    private long bytes;

    /** It has all entries with a higher version. */
    private long completeAfter;

    public OwnEntries(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Adds one that the table has stored. */
    synchronized void add(long writer, long version, byte[] entry) {
        writers.add(writer);
        entries.put(version, new Entry(writer, entry));
        bytes += entry.length;
        while (bytes > maxBytes) {
            forget(entries.firstKey());
        }
    }

    /** Leaves the entries up to a version to the table: they are compacted, or only the table knows if it has one. */
    public synchronized void forget(long version) {
        completeAfter = Math.max(completeAfter, version);
        Map<Long, Entry> old = entries.headMap(version, true);
        old.values().forEach(entry -> bytes -= entry.bytes.length);
        old.clear();
    }

    /** As {@link ChunkTables#readShared}. Returns false instead if the table may have more. */
    public boolean read(long writer, Versions versions, ChunkTables.LogReader reader) {
        Map<Long, Entry> found;
        synchronized (this) {
            if (!writers.contains(writer) || versions.from() <= completeAfter) {
                return false;
            }
            found = new TreeMap<>(entries.subMap(versions.from(), true, versions.to(), true));
        }
        found.values().removeIf(entry -> entry.writer != writer);
        found.forEach((version, entry) -> reader.accept(version, entry.bytes));
        return true;
    }
}
