package io.slipway.pipeline.timeseries.chunks;

import io.slipway.pipeline.timeseries.core.Bucket;
import io.slipway.pipeline.timeseries.core.Cursor;
import io.slipway.pipeline.timeseries.core.Deletion;
import io.slipway.pipeline.timeseries.core.Selection;
import io.slipway.pipeline.timeseries.core.Storage;
import io.slipway.pipeline.timeseries.core.StoreException;
import io.slipway.pipeline.timeseries.core.StoredPoint;
import io.slipway.pipeline.timeseries.core.Track;
import java.time.Instant;
import java.util.List;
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
    private volatile StorageFormat lastKnown = StorageFormat.ROWS;

    public ConvertibleStorage(RowStorage rows, ChunkStorage chunks, ChunkTables tables) {
        this.rows = rows;
        this.chunks = chunks;
        this.tables = tables;
    }

    /** The format that was last seen; costs nothing. */
    public StorageFormat lastKnownFormat() {
        return lastKnown;
    }

    /** Reads the format. */
    public StorageFormat format() {
        return StoreException.await(readFormat());
    }

    private CompletableFuture<StorageFormat> readFormat() {
        return tables.state().thenApply(state -> {
            lastKnown = state.format();
            return state.format();
        });
    }

    private Storage current() {
        return lastKnown == StorageFormat.CHUNKS || format() == StorageFormat.CHUNKS ? chunks : rows;
    }

    @Override
    public CompletionStage<Void> write(Track track, List<StoredPoint> points) {
        if (lastKnown == StorageFormat.CHUNKS) {
            // After a restore, the keyspace can have rows again.
            return chunks.write(track, points)
                    .exceptionallyCompose(
                            error -> readFormat().thenCompose(format -> CompletableFuture.failedFuture(error)));
        }
        CompletableFuture<Void> inRows = rows.write(track, points).toCompletableFuture();
        return inRows.handle((done, error) -> true)
                .thenCompose(ended -> readFormat())
                .thenCompose(format -> switch (format) {
                    case ROWS -> inRows;
                    case CONVERTING -> inRows.thenCompose(done -> chunks.write(track, points));
                    case CHUNKS -> chunks.write(track, points);
                });
    }

    /** Also deletes rows that are no longer read, which the last step of a conversion would otherwise bring back. */
    @Override
    public void delete(Track track, List<Deletion> deletions) {
        if (deletions.isEmpty()) {
            return;
        }
        if (rows.exists()) {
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

    /** During a conversion, such points are only in the chunks, or on their way there in a copy that is not ready. */
    @Override
    public Cursor scanToDelete(Track track, Selection selection) {
        if (lastKnown == StorageFormat.CHUNKS || format() != StorageFormat.CONVERTING) {
            return scan(track, selection);
        }
        Bucket bucket = Bucket.of(selection.startMs());
        if (tables.manifest(track, bucket).isCopyingRows()) {
            throw StoreException.retry("metric " + track.metric() + " in the 28 days from "
                    + Instant.ofEpochMilli(bucket.startMs()) + " is being converted; repeat the deletion when the plan"
                    + " convert has copied these days, and start that plan again if it has stopped");
        }
        return Overlay.of(chunks.scan(track, selection), rows.scan(track, selection));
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
