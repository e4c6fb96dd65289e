package io.slipway.pipeline.timeseries.chunks;

import io.slipway.pipeline.timeseries.core.StoreException;
import io.slipway.pipeline.timeseries.core.Track;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Compacts and cleans all tracks of a keyspace. Only {@link #unsettled} is thread-safe. */
public final class Upkeep {
    /** The time between visits of a track without work. The deletion of a whole bucket leaves no sign in the log. */
    private static final Duration REST = Duration.ofHours(1);

    /** @param version that of the track's last change when it was visited */
    private record Visit(long version, long dueMs) {}

    private final ChunkTables tables;
    private final Compactor compactor;
    private final Cleaner cleaner;
    private final Duration compactAfter;
    private final Map<Track, Visit> visits = new HashMap<>();

    Upkeep(ChunkTables tables, Compactor compactor, Cleaner cleaner, Duration compactAfter) {
        this.tables = tables;
        this.compactor = compactor;
        this.cleaner = cleaner;
        this.compactAfter = compactAfter;
    }

    /**
     * Visits the tracks that are due: new ones, after a time those with changes or work left, and seldom all others.
     *
     * @throws StoreException if one failed; the others were visited
     */
    public void run() {
        Map<Track, Long> tracks = tables.tracks();
        visits.keySet().retainAll(tracks.keySet());
        StoreException.tryEach(tracks.entrySet(), each -> {
            long nowMs = cleaner.clock().millis();
            long nextMs = nowMs + compactAfter.toMillis();
            long version = each.getValue();
            Visit last = visits.get(each.getKey());
            if (last == null || last.dueMs <= nowMs) {
                visits.put(each.getKey(), new Visit(version, visit(each.getKey()) ? nowMs + REST.toMillis() : nextMs));
            } else if (last.version != version) {
                visits.put(each.getKey(), new Visit(version, Math.min(last.dueMs, nextMs)));
            }
        });
    }

    /** The number of buckets with work left. */
    public long unsettled() {
        return tables.tracks().keySet().stream()
                .flatMap(track -> tables.manifests(track).stream())
                .filter(manifest -> !isSettled(manifest))
                .count();
    }

    /** Returns true if there was nothing to do. Cleans first, which drops segments that cannot be read. */
    private boolean visit(Track track) {
        List<Manifest> open = tables.manifests(track).stream()
                .filter(manifest -> !isSettled(manifest))
                .toList();
        if (open.isEmpty()) {
            return true;
        }
        open.forEach(cleaner::clean);
        compactor.compact(track, Long.MAX_VALUE);
        long idleMs = cleaner.clock().millis() - compactAfter.toMillis();
        StoreException.tryEach(
                tables.manifests(track),
                manifest -> compactor.merge(
                        manifest, manifest.segments().stream().allMatch(one -> one.sinceMs() <= idleMs)));
        return false;
    }

    private static boolean isSettled(Manifest manifest) {
        return !manifest.hasLog()
                && Cleaner.isClean(manifest)
                && Compactor.toMerge(manifest, true).isEmpty();
    }
}
