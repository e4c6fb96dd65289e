package io.slipway.pipeline.timeseries.storage.head;

import io.slipway.pipeline.timeseries.model.Chunk;
import io.slipway.pipeline.timeseries.model.Cursor;
import io.slipway.pipeline.timeseries.model.Deletion;
import io.slipway.pipeline.timeseries.model.Points;
import io.slipway.pipeline.timeseries.storage.blocks.BlockWriter;
import io.slipway.pipeline.timeseries.storage.index.SeriesFilter;
import io.slipway.pipeline.timeseries.storage.segments.Overlay;
import io.slipway.pipeline.timeseries.storage.tables.Versions;
import io.slipway.pipeline.timeseries.storage.wal.LogEntries;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A part of both logs of one bucket, replayed in memory. Not thread-safe. */
public final class Changes {
    private final Map<String, Points.Builder> points = new LinkedHashMap<>();
    private final Map<String, List<Deletion>> deletions = new HashMap<>();
    private final List<Tail.Replay> shared;
    private final boolean fromTables;
    private Versions versions;
    private long lastVersion;
    private long weight;

    /**
     * @param shared its points in the shared log, the earlier versions first
     * @param fromTables whether some are read from a table, and not from memory
     */
    public Changes(Versions versions, List<Tail.Replay> shared, boolean fromTables) {
        this.versions = versions;
        this.shared = shared;
        this.fromTables = fromTables;
    }

    /** Applies the next entry of the own log. Returns false instead if the earlier versions weigh over a limit. */
    boolean apply(long version, byte[] entry, SeriesFilter filter, long maxWeight) {
        if (weight > maxWeight && version > lastVersion) {
            versions = new Versions(versions.from(), lastVersion);
            return false;
        }
        lastVersion = version;
        applyShared(version);
        apply(entry, filter);
        return true;
    }

    /** Is called after the last entry. */
    Changes finish() {
        applyShared(versions.to());
        return this;
    }

    private void applyShared(long version) {
        for (Tail.Replay replay : shared) {
            replay.upTo(version, (series, atMs, value) -> {
                Points.Builder all = points.computeIfAbsent(series, key -> new Points.Builder(0));
                weight += BlockWriter.weight(series, 1) - (all.size() == 0 ? 0 : BlockWriter.weight(series, 0));
                all.add(atMs, value, "", 0);
            });
        }
    }

    /** Whether a log may have been trimmed while they were read. */
    public boolean areFromTables() {
        return fromTables;
    }

    /** Those that were read. */
    public Versions versions() {
        return versions;
    }

    /** See {@code Segment.Content.weight}. */
    public long weight() {
        return weight;
    }

    public boolean hasDeletions() {
        return !deletions.isEmpty();
    }

    public static long weight(Deletion deletion) {
        return 2L * (BlockWriter.weight(deletion.series()) + BlockWriter.weight(deletion.firstDetail()));
    }

    /** The points of {@code earlier} after these changes. Must only be called once. */
    public Cursor over(Cursor earlier) {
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
