package io.slipway.pipeline.timeseries.chunks;

import io.slipway.pipeline.timeseries.core.Chunk;
import io.slipway.pipeline.timeseries.core.Cursor;
import io.slipway.pipeline.timeseries.core.Deletion;
import io.slipway.pipeline.timeseries.core.Points;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A part of the log of one bucket, replayed in memory. Not thread-safe. */
final class Changes {
    private final Map<String, Points.Builder> points = new LinkedHashMap<>();
    private final Map<String, List<Deletion>> deletions = new HashMap<>();
    private Versions versions;
    private long lastVersion;
    private long weight;

    private Changes(Versions versions) {
        this.versions = versions;
    }

    /** Reads them, or stops early at the end of a version if they weigh more than {@code maxWeight}. */
    static Changes read(ChunkTables tables, Manifest manifest, Versions versions, SeriesFilter filter, long maxWeight) {
        var changes = new Changes(versions);
        tables.readLog(manifest.track(), manifest.bucket(), versions, (version, entry) -> {
            if (changes.weight > maxWeight && version > changes.lastVersion) {
                changes.versions = new Versions(versions.from(), changes.lastVersion);
                return false;
            }
            changes.lastVersion = version;
            changes.apply(entry, filter);
            return true;
        });
        return changes;
    }

    /** Those that were read. */
    Versions versions() {
        return versions;
    }

    /** See {@link Segment.Content#weight}. */
    long weight() {
        return weight;
    }

    boolean hasDeletions() {
        return !deletions.isEmpty();
    }

    static long weight(Deletion deletion) {
        return 2L * (BlockWriter.weight(deletion.series()) + BlockWriter.weight(deletion.firstDetail()));
    }

    /** The points of {@code earlier} after these changes. Must only be called once. */
    Cursor over(Cursor earlier) {
        List<Chunk> chunks = new ArrayList<>(points.size());
        points.forEach((series, added) -> chunks.add(new Chunk.Unpacked(series, added.build())));
        points.clear();
        chunks.sort(Cursor::compare);
        Cursor kept = deletions.isEmpty()
                ? earlier
                : earlier.map(chunk -> Deletion.apply(deletions.getOrDefault(chunk.series(), List.of()), chunk));
        return Overlay.of(kept, Cursor.of(chunks));
    }

    private void apply(byte[] entry, SeriesFilter filter) {
        Map<String, List<Deletion>> bySeries = new HashMap<>();
        LogEntries.read(entry, filter, this::add, deletion -> {
            bySeries.computeIfAbsent(deletion.series(), series -> new ArrayList<>(1))
                    .add(deletion);
            weight += weight(deletion);
        });
        bySeries.forEach((series, some) -> {
            deletions.computeIfAbsent(series, key -> new ArrayList<>(1)).addAll(some);
            Points.Builder before = points.remove(series);
            Chunk left = before == null ? null : Deletion.apply(some, new Chunk.Unpacked(series, before.build()));
            if (left != null) {
                points.computeIfAbsent(series, key -> new Points.Builder(0)).addAll(left.points());
            }
        });
    }

    private void add(Chunk chunk) {
        Points more = chunk.points();
        Points.Builder all = points.computeIfAbsent(chunk.series(), series -> new Points.Builder(0));
        weight += BlockWriter.weight(chunk.series(), more.size())
                - (all.size() == 0 ? 0 : BlockWriter.weight(chunk.series(), 0));
        for (int i = 0; more.hasDetails() && i < more.size(); i++) {
            weight += BlockWriter.weight(more.detail(i));
        }
        all.addAll(more);
    }
}
