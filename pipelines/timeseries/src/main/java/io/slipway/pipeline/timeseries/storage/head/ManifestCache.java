package io.slipway.pipeline.timeseries.storage.head;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.storage.tables.ChunkTables;
import io.slipway.pipeline.timeseries.storage.tables.Manifest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The stored manifests and names that queries have read. A change of a track that succeeds has left a notice in the
 * shared log, and a query reads that log first. A slot is in place before its read begins, so a notice removes every
 * result that may lack its change. Thread-safe.
 */
final class ManifestCache {
    private static final int MAX_ROWS = 50_000;

    private record Slot(Bucket first, Bucket last, AtomicReference<@Nullable List<Manifest>> manifests) {}

    private final ChunkTables tables;
    private final Map<Track, Slot> slots = new ConcurrentHashMap<>();
    private final Set<Track> changing = ConcurrentHashMap.newKeySet();
    private final AtomicInteger rows = new AtomicInteger();
    private volatile AtomicReference<@Nullable Set<Track>> tracks = new AtomicReference<>();

    ManifestCache(ChunkTables tables) {
        this.tables = tables;
    }

    /** As {@link ChunkTables#manifests}. */
    List<Manifest> manifests(Track track, Bucket first, Bucket last) {
        if (changing.contains(track)) {
            return tables.manifests(track, first, last);
        }
        Slot slot = slots.get(track);
        List<Manifest> found = slot == null ? null : slot.manifests.get();
        if (slot == null || found == null || slot.first.compareTo(first) > 0 || slot.last.compareTo(last) < 0) {
            return read(track, first, last);
        }
        List<Manifest> wanted = new ArrayList<>(found);
        wanted.removeIf(one -> one.bucket().compareTo(first) < 0 || one.bucket().compareTo(last) > 0);
        return wanted;
    }

    private List<Manifest> read(Track track, Bucket first, Bucket last) {
        var slot = new Slot(first, last, new AtomicReference<>());
        slots.put(track, slot);
        List<Manifest> found = tables.manifests(track, first, last);
        slot.manifests.set(found);
        int added = found.stream().mapToInt(one -> 1 + one.segments().size()).sum();
        if (rows.addAndGet(1 + added) > MAX_ROWS) {
            rows.set(0);
            slots.clear();
        }
        return found;
    }

    /** Those of {@link ChunkTables#tracks}. */
    Set<Track> tracks() {
        AtomicReference<@Nullable Set<Track>> slot = tracks;
        Set<Track> found = slot.get();
        if (found == null) {
            found = tables.tracks().keySet();
            slot.set(found);
        }
        return found;
    }

    /**
     * Forgets what a change of a track has outdated.
     *
     * @param lasting whether more can come without a notice
     */
    void changed(Track track, boolean lasting) {
        if (lasting) {
            changing.add(track);
        }
        slots.remove(track);
        Set<Track> known = tracks.get();
        if (known == null || !known.contains(track)) {
            tracks = new AtomicReference<>();
        }
    }
}
