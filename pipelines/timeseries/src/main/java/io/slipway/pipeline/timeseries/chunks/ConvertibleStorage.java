package io.slipway.pipeline.timeseries.chunks;

import io.slipway.pipeline.timeseries.core.Bucket;
import io.slipway.pipeline.timeseries.core.Cursor;
import io.slipway.pipeline.timeseries.core.Deletion;
import io.slipway.pipeline.timeseries.core.PointSource;
import io.slipway.pipeline.timeseries.core.Selection;
import io.slipway.pipeline.timeseries.core.Storage;
import io.slipway.pipeline.timeseries.core.StoreException;
import io.slipway.pipeline.timeseries.core.StoredPoint;
import io.slipway.pipeline.timeseries.core.Track;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Uses rows, chunks or both, by the {@link StorageFormat} of the keyspace. Until that is chunks it is read again after
 * each change of rows: so either a conversion finds the change there, or this makes it in the chunks too. Thread-safe.
 */
public final class ConvertibleStorage implements Storage {
    private final RowStorage rows;
    private final ChunkStorage chunks;
    private final ChunkTables tables;

    public ConvertibleStorage(RowStorage rows, ChunkStorage chunks, ChunkTables tables) {
        this.rows = rows;
        this.chunks = chunks;
        this.tables = tables;
    }

    /** The format that was last seen; costs nothing. */
    public StorageFormat lastKnownFormat() {
        return chunks.lastFormat();
    }

    /** Reads the format. */
    public StorageFormat format() {
        return StoreException.await(chunks.format());
    }

    private Storage current() {
        return lastKnownFormat().hasChunks() || format().hasChunks() ? chunks : rows;
    }

    /** Those that a deletion has to look at, the one that queries read last. */
    private List<Storage> copies() {
        StorageFormat format = lastKnownFormat().hasChunks() ? lastKnownFormat() : format();
        if (format.hasChunks()) {
            return rows.exists() ? List.of(rows, chunks) : List.of(chunks);
        }
        return format == StorageFormat.ROWS ? List.of(rows) : List.of(chunks, rows);
    }

    @Override
    public CompletionStage<Void> write(Track track, List<StoredPoint> points) {
        return write(Map.of(track, points));
    }

    @Override
    public CompletionStage<Void> write(Map<Track, List<StoredPoint>> tracks) {
        if (lastKnownFormat().hasChunks()) {
            // After a restore, the keyspace can have rows again.
            return chunks.write(tracks)
                    .exceptionallyCompose(
                            error -> chunks.format().thenCompose(format -> CompletableFuture.failedFuture(error)));
        }
        CompletableFuture<Void> inRows = rows.write(tracks).toCompletableFuture();
        return inRows.handle((done, error) -> true)
                .thenCompose(ended -> chunks.format())
                .thenCompose(format -> switch (format) {
                    case ROWS -> inRows;
                    case CONVERTING -> inRows.thenCompose(done -> chunks.write(tracks));
                    case CHUNKS, SHARED_LOG -> chunks.write(tracks);
                });
    }

    /** Also deletes rows that are no longer read, which the last step of a conversion would otherwise bring back. */
    @Override
    public void delete(Track track, List<Deletion> deletions) {
        if (!deletions.isEmpty() && rows.exists()) {
            rows.delete(track, deletions);
        }
        if (format() != StorageFormat.ROWS) {
            chunks.delete(track, deletions);
        }
    }

    /** A whole bucket is removed without reading its chunks, so also if they are damaged. */
    @Override
    public void deleteInBucket(Track track, Selection selection) {
        Bucket bucket = Bucket.of(selection.startMs());
        if (!selection.equals(Selection.ALL.in(bucket)) || rows.exists()) {
            Storage.super.deleteInBucket(track, selection);
        } else {
            chunks.clear(track, bucket);
        }
    }

    @Override
    public Cursor scan(Track track, Selection selection) {
        return current().scan(track, selection);
    }

    @Override
    public PointSource forQuery() {
        return current() == chunks ? chunks.forQuery() : this;
    }

    /** Until the rows are dropped, a change that failed or an outdated program can leave points in one copy only. */
    @Override
    public Cursor scanWithHidden(Track track, Selection selection) {
        return copies().stream()
                .map(copy -> copy.scanWithHidden(track, selection))
                .reduce(Overlay::of)
                .orElseThrow();
    }

    /** Hidden points can also be on their way to the chunks, in a copy that is not ready. */
    @Override
    public Cursor scanToDelete(Track track, Selection selection) {
        Bucket bucket = Bucket.of(selection.startMs());
        if (!lastKnownFormat().hasChunks()
                && format() == StorageFormat.CONVERTING
                && tables.manifest(track, bucket).isCopyingRows()) {
            throw StoreException.retry("metric " + track.metric() + " in the 28 days from "
                    + Instant.ofEpochMilli(bucket.startMs()) + " is being converted; repeat the deletion when the plan"
                    + " convert has copied these days");
        }
        return scanWithHidden(track, selection);
    }

    @Override
    public List<Bucket> bucketsToDelete(Track track, long startMs, long endMs) {
        return copies().stream()
                .flatMap(copy -> copy.bucketsToDelete(track, startMs, endMs).stream())
                .distinct()
                .sorted()
                .toList();
    }

    @Override
    public Set<String> seriesToDelete(Track track, Selection selection) {
        Set<String> series = new LinkedHashSet<>();
        copies().forEach(copy -> series.addAll(copy.seriesToDelete(track, selection)));
        return series;
    }

    @Override
    public Set<String> series(Track track, Selection selection) {
        return current().series(track, selection);
    }

    @Override
    public List<Bucket> buckets(Track track, long startMs, long endMs) {
        return current().buckets(track, startMs, endMs);
    }

    @Override
    public List<String> metricNames() {
        return current().metricNames();
    }
}
