package io.slipway.pipeline.timeseries.ingest.kafka;

import io.slipway.pipeline.timeseries.model.StoredPoint;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Groups rows into batches, each with all series of one metric. A batch is ready when it is full, when its rows have
 * waited long enough, or when all buffered rows use too much memory; then the oldest is ready first. Only one of each
 * metric is written at a time, so that a repeated write cannot overtake a correction. Not thread-safe.
 */
final class Batcher {
    /** Some thousand rows. */
    private static final int MAX_BYTES = 512 * 1024;

    /** The approximate memory of a row in addition to its message and texts, in bytes. */
    private static final int OVERHEAD = 400;

    /**
     * How long full batches may overtake one that is not. Without a limit, one row of a rare metric would keep all
     * later offsets of its partition from being committed as long as there is a backlog.
     */
    private static final long MAX_WAIT_MS = 5000;

    /** A row with its message. */
    record Pending(StoredPoint point, Received message, OffsetTracker.Chunk chunk) {
        int memoryBytes() {
            return OVERHEAD + message.sizeBytes() + 2 * point.detail().length();
        }
    }

    /** Rows that are written together. */
    static final class Batch {
        private final List<Pending> rows;
        private final long openedMs;
        private int sizeBytes;
        private long memoryBytes;
        private int attempts;

        /** Null for a single row that is repeated after its batch was refused. */
        private @Nullable String metric;

        Batch(List<Pending> rows, long openedMs) {
            this.rows = rows;
            this.openedMs = openedMs;
        }

        List<Pending> rows() {
            return rows;
        }

        List<StoredPoint> points() {
            var points = new ArrayList<StoredPoint>(rows.size());
            for (Pending row : rows) {
                points.add(row.point());
            }
            return points;
        }

        /** Counts an attempt to write it. Returns the number of attempts. */
        int attempt() {
            return ++attempts;
        }
    }

    private final int maxRows;
    private final long maxBytes;
    private final Map<String, Batch> open = new LinkedHashMap<>();
    private final Deque<Batch> ready = new ArrayDeque<>();
    private final Set<String> writing = new HashSet<>();
    private int readyRows;
    private long bufferedBytes;
    private int bufferedRows;

    /**
     * @param maxRows so many rows count as one of the {@link #readyBatches}
     * @param maxBytes if buffered rows use more memory, batches are ready before they are full
     */
    Batcher(int maxRows, long maxBytes) {
        this.maxRows = maxRows;
        this.maxBytes = maxBytes;
    }

    /** Reports that a result of {@link #next} is stored or given up. */
    void finished(Batch batch) {
        writing.remove(batch.metric);
    }

    void add(Pending row, long nowMs) {
        StoredPoint point = row.point();
        String key = point.metric();
        Batch batch = open.get(key);
        int size = point.sizeBytes();
        if (batch != null && batch.sizeBytes + size > MAX_BYTES) {
            close(key, batch);
            batch = null;
        }
        if (batch == null) {
            batch = new Batch(new ArrayList<>(), nowMs);
            batch.metric = key;
            open.put(key, batch);
        }
        batch.rows.add(row);
        batch.sizeBytes += size;
        int memory = row.memoryBytes();
        batch.memoryBytes += memory;
        bufferedBytes += memory;
        bufferedRows++;
    }

    /**
     * Returns the next batch to write, or null if none is ready.
     *
     * @param lingerMs how long a row waits for others
     */
    @Nullable
    Batch next(long nowMs, long lingerMs) {
        Batch batch = firstReady();
        for (Map.Entry<String, Batch> oldest : open.entrySet()) {
            if (!writing.contains(oldest.getValue().metric)) {
                long waitedMs = nowMs - oldest.getValue().openedMs;
                if (batch == null ? isFull() || waitedMs >= lingerMs : waitedMs >= MAX_WAIT_MS) {
                    close(oldest.getKey(), oldest.getValue());
                    batch = firstReady();
                }
                break;
            }
        }
        if (batch != null) {
            ready.remove(batch);
            readyRows -= batch.rows.size();
            bufferedBytes -= batch.memoryBytes;
            bufferedRows -= batch.rows.size();
            writing.add(Objects.requireNonNull(batch.metric));
        }
        return batch;
    }

    private @Nullable Batch firstReady() {
        for (Batch batch : ready) {
            if (!writing.contains(batch.metric)) {
                return batch;
            }
        }
        return null;
    }

    /** The memory that buffered rows use. */
    long bufferedBytes() {
        return bufferedBytes;
    }

    /** The number of batches that only wait for the store. A large one counts as many as it has rows for. */
    int readyBatches() {
        return Math.max(ready.size(), readyRows / maxRows);
    }

    int bufferedRows() {
        return bufferedRows;
    }

    /** Whether buffered rows use more than the maximum memory. */
    boolean isFull() {
        return bufferedBytes > maxBytes;
    }

    private void close(String key, Batch batch) {
        open.remove(key);
        ready.add(batch);
        readyRows += batch.rows.size();
    }
}
