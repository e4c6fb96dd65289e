package io.slipway.pipeline.timeseries.kafka;

import io.slipway.pipeline.timeseries.core.Bucket;
import io.slipway.pipeline.timeseries.core.StoredPoint;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Groups rows into batches for one partition of the store. A batch is ready when it is full, when its series has
 * reached the next bucket, when its rows have waited long enough, or when all buffered rows use too much memory; then
 * the oldest is ready first.
 *
 * <p>For chunks, a batch has rows of all series of a metric. Only one of each metric is written at a time, so that a
 * repeated write cannot overtake a correction. Not thread-safe.
 */
final class Batcher {
    /** Below the 50 KiB at which Cassandra refuses a batch by default. */
    private static final int MAX_BYTES = 36 * 1024;

    /** The same for a batch of a whole metric: some thousand rows. */
    private static final int MAX_METRIC_BYTES = 512 * 1024;

    /** In the key of such a batch. */
    private static final long ALL_BUCKETS = Long.MIN_VALUE;

    /** The approximate memory of a row in addition to its message and texts, in bytes. */
    private static final int OVERHEAD = 400;

    /**
     * How long full batches may overtake one that is not. Without a limit, one row of a rare series would keep all
     * later offsets of its partition from being committed as long as there is a backlog.
     */
    private static final long MAX_WAIT_MS = 5000;

    /** A row with its message. */
    record Pending(StoredPoint point, Received message, OffsetTracker.Chunk chunk) {
        int memoryBytes() {
            return OVERHEAD + message.sizeBytes() + 2 * point.detail().length();
        }
    }

    /** Rows of one partition that are written together. */
    static final class Batch {
        private final List<Pending> rows;
        private final long openedMs;
        private int sizeBytes;
        private long memoryBytes;
        private int attempts;
        private long lastAtMs = Long.MIN_VALUE;
        private boolean sorted = true;

        /** Null for a batch of one partition. */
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

    /** Compared for each row, for which the methods of a record are slow. */
    private record Key(String series, long bucketMs) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Key key && bucketMs == key.bucketMs && series.equals(key.series);
        }

        @Override
        public int hashCode() {
            return 31 * series.hashCode() + Long.hashCode(bucketMs);
        }
    }

    private final int maxRows;
    private final long maxBytes;
    private final Map<Key, Batch> open = new LinkedHashMap<>();
    private final Deque<Batch> ready = new ArrayDeque<>();
    private final Set<String> writing = new HashSet<>();
    private boolean byMetric;
    private int readyRows;
    private long bufferedBytes;
    private int bufferedRows;

    /**
     * @param maxRows the maximum number of rows in a batch
     * @param maxBytes if buffered rows use more memory, batches are ready before they are full
     */
    Batcher(int maxRows, long maxBytes) {
        this.maxRows = maxRows;
        this.maxBytes = maxBytes;
    }

    /** Sets whether further rows are batched for chunks. */
    void setByMetric(boolean byMetric) {
        this.byMetric = byMetric;
    }

    /** Reports that a result of {@link #next} is stored or given up. */
    void finished(Batch batch) {
        writing.remove(batch.metric);
    }

    void add(Pending row, long nowMs) {
        StoredPoint point = row.point();
        var key = byMetric
                ? new Key(point.metric(), ALL_BUCKETS)
                : new Key(point.series(), point.bucket().startMs());
        Batch batch = open.get(key);
        int size = point.sizeBytes();
        if (batch != null && batch.sizeBytes + size > (byMetric ? MAX_METRIC_BYTES : MAX_BYTES)) {
            close(key, batch);
            batch = null;
        }
        if (batch == null) {
            batch = new Batch(new ArrayList<>(), nowMs);
            batch.metric = byMetric ? point.metric() : null;
            open.put(key, batch);
            closeBucketBefore(key);
        }
        batch.rows.add(row);
        batch.sorted &= batch.lastAtMs <= point.atMs();
        batch.lastAtMs = point.atMs();
        batch.sizeBytes += size;
        int memory = row.memoryBytes();
        batch.memoryBytes += memory;
        bufferedBytes += memory;
        bufferedRows++;
        if (!byMetric && batch.rows.size() >= maxRows) {
            close(key, batch);
        }
    }

    /**
     * Returns the next batch to write, or null if none is ready.
     *
     * @param lingerMs how long a row waits for others
     */
    @Nullable
    Batch next(long nowMs, long lingerMs) {
        Batch batch = firstReady();
        for (Map.Entry<Key, Batch> oldest : open.entrySet()) {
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
            if (batch.metric != null) {
                writing.add(batch.metric);
            }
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

    /** The number of batches that only wait for the store. That of a metric counts as many as it has rows for. */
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

    /**
     * If rows arrive in the order of their times, that batch would wait in vain, and be copied by every garbage
     * collection meanwhile.
     */
    private void closeBucketBefore(Key key) {
        var before = new Key(key.series(), key.bucketMs() - Bucket.LENGTH_MS);
        Batch batch = open.get(before);
        if (batch != null && batch.sorted) {
            close(before, batch);
        }
    }

    private void close(Key key, Batch batch) {
        open.remove(key);
        ready.add(batch);
        readyRows += batch.rows.size();
    }
}
