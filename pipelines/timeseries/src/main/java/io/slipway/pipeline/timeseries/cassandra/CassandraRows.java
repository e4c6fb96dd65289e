package io.slipway.pipeline.timeseries.cassandra;

import com.datastax.oss.driver.api.core.ProtocolVersion;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchType;
import com.datastax.oss.driver.api.core.cql.BatchableStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.type.codec.TypeCodecs;
import io.slipway.pipeline.timeseries.chunks.RowStorage;
import io.slipway.pipeline.timeseries.core.Bucket;
import io.slipway.pipeline.timeseries.core.Chunk;
import io.slipway.pipeline.timeseries.core.Cursor;
import io.slipway.pipeline.timeseries.core.Deletion;
import io.slipway.pipeline.timeseries.core.Points;
import io.slipway.pipeline.timeseries.core.Selection;
import io.slipway.pipeline.timeseries.core.Series;
import io.slipway.pipeline.timeseries.core.StoreException;
import io.slipway.pipeline.timeseries.core.StoredPoint;
import io.slipway.pipeline.timeseries.core.Tags;
import io.slipway.pipeline.timeseries.core.TextOrder;
import io.slipway.pipeline.timeseries.core.Track;
import io.slipway.pipeline.timeseries.core.Value;
import io.slipway.pipeline.timeseries.core.Writes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * One row for each point, in the tables of releases before 0.3.0. The index tables {@code buckets} and {@code series}
 * keep their entries after a deletion, because writers remember what they have added. Thread-safe.
 */
final class CassandraRows implements RowStorage {
    private static final int READ_AHEAD = 16;

    /** Below the 50 KiB at which Cassandra refuses a batch by default. */
    private static final int BATCH_BYTES = 36 * 1024;

    private static final String PARTITION = " WHERE series = ? AND bucket = ?";

    /** @param series a {@link Series#text} */
    private record Partition(String series, Instant bucket) {}

    private final Cql cql;
    private final LongSupplier timestamps;
    private final Written indexed = new Written();

    /** @param timestamps rising microseconds since 1970 */
    CassandraRows(Cql cql, LongSupplier timestamps) {
        this.cql = cql;
        this.timestamps = timestamps;
    }

    private static String table(Track track) {
        return track.ends() ? "%s.series_ends" : "%s.points";
    }

    @Override
    public CompletionStage<Void> write(Track track, List<StoredPoint> points) {
        long nowUs = timestamps.getAsLong();
        Map<Partition, Points.Builder> partitions = new LinkedHashMap<>();
        for (StoredPoint point : points) {
            partitions
                    .computeIfAbsent(new Partition(point.series(), start(point.atMs())), key -> new Points.Builder(1))
                    .add(point.atMs(), point.value(), point.detail(), point.versionUs());
        }
        List<Supplier<CompletableFuture<?>>> writes = new ArrayList<>();
        partitions.forEach((partition, added) -> {
            long hash = Tags.hash(partition.series + partition.bucket.toEpochMilli());
            if (!indexed.contains(hash)) {
                writes.add(() -> index(track.metric(), partition).thenRun(() -> indexed.add(hash)));
            }
            batches(added.build()).forEach(batch -> writes.add(() -> insert(track, partition, batch, nowUs)));
        });
        return Writes.all(writes);
    }

    private static List<Points> batches(Points points) {
        List<Points> batches = new ArrayList<>();
        int from = 0;
        int bytes = 0;
        for (int i = 0; i < points.size(); i++) {
            bytes += points.detail(i).length() + StoredPoint.ROW_BYTES;
            if (bytes >= BATCH_BYTES || i + 1 == points.size()) {
                batches.add(points.slice(from, i + 1));
                from = i + 1;
                bytes = 0;
            }
        }
        return batches;
    }

    private CompletableFuture<?> index(String metric, Partition partition) {
        return cql.start(
                "BEGIN UNLOGGED BATCH INSERT INTO %s.buckets (metric, bucket) VALUES (?, ?);"
                        + " INSERT INTO %s.series (metric, bucket, series) VALUES (?, ?, ?); APPLY BATCH",
                insert -> insert.bind(metric, partition.bucket, metric, partition.bucket, partition.series));
    }

    /** Binds encoded bytes: what all rows share is encoded once, and a string much faster than in the driver. */
    private CompletableFuture<?> insert(Track track, Partition partition, Points points, long nowUs) {
        ByteBuffer series = text(partition.series);
        ByteBuffer bucket = whole(partition.bucket.toEpochMilli());
        String columns = " (series, bucket, at, detail, value) VALUES (?, ?, ?, ?, ?) USING TIMESTAMP ?";
        return cql.start("INSERT INTO " + table(track) + columns, insert -> {
            List<BatchableStatement<?>> rows = new ArrayList<>(points.size());
            for (int i = 0; i < points.size(); i++) {
                rows.add(insert.boundStatementBuilder()
                        .setBytesUnsafe(0, series)
                        .setBytesUnsafe(1, bucket)
                        .setBytesUnsafe(2, whole(points.time(i)))
                        .setBytesUnsafe(3, text(points.detail(i)))
                        .setBytesUnsafe(
                                4, TypeCodecs.DECIMAL.encode(points.value(i).asDecimal(), ProtocolVersion.DEFAULT))
                        .setBytesUnsafe(5, whole(points.version(i) == 0 ? nowUs : points.version(i)))
                        .build());
            }
            return rows.size() == 1 ? rows.get(0) : BatchStatement.newInstance(BatchType.UNLOGGED, rows);
        });
    }

    @Override
    public Cursor scan(Track track, Selection selection) {
        record Read(String series, CompletableFuture<AsyncResultSet> page) {}
        List<Partition> partitions = partitions(track, selection);
        partitions.sort(Comparator.comparing(Partition::series, TextOrder::compare));
        Iterator<Partition> unread = partitions.iterator();
        Deque<Read> reads = new ArrayDeque<>();
        String select = "SELECT at, detail, value, WRITETIME(value) FROM " + table(track) + PARTITION
                + " AND at >= ? AND at <= ?";
        Instant from = Instant.ofEpochMilli(selection.startMs());
        Instant to = Instant.ofEpochMilli(selection.endMs());
        return new Cursor(() -> {
            Chunk chunk = null;
            while (chunk == null && (unread.hasNext() || !reads.isEmpty())) {
                while (unread.hasNext() && reads.size() < READ_AHEAD) {
                    Partition next = unread.next();
                    reads.add(new Read(
                            Series.tagsOf(next.series),
                            cql.start(select, one -> one.bind(next.series, next.bucket, from, to))));
                }
                Read read = reads.remove();
                AsyncResultSet page = StoreException.await(read.page);
                if (page.hasMorePages()) {
                    reads.addFirst(new Read(read.series, cql.nextPage(page)));
                }
                chunk = Chunk.of(read.series, points(page));
            }
            return chunk;
        });
    }

    private static Points points(AsyncResultSet page) {
        var points = new Points.Builder(page.remaining());
        for (Row row : page.currentPage()) {
            points.add(
                    Objects.requireNonNull(row.getInstant(0)).toEpochMilli(),
                    Value.of(Objects.requireNonNull(row.getBigDecimal(2))),
                    Objects.requireNonNull(row.getString(1)),
                    row.getLong(3));
        }
        return points.build();
    }

    @Override
    public Set<String> series(Track track, Selection selection) {
        return partitions(track, selection).stream()
                .map(partition -> Series.tagsOf(partition.series))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private List<Partition> partitions(Track track, Selection selection) {
        List<Partition> partitions = new ArrayList<>();
        for (Bucket bucket : buckets(track, selection.startMs(), selection.endMs())) {
            Instant start = start(bucket.startMs());
            cql.forEach(
                    cql.start(
                            "SELECT series FROM %s.series WHERE metric = ? AND bucket = ?",
                            select -> select.bind(track.metric(), start)),
                    row -> {
                        String series = Objects.requireNonNull(row.getString(0));
                        return !selection.matches(Series.tagsOf(series))
                                || partitions.add(new Partition(series, start));
                    });
        }
        return partitions;
    }

    @Override
    public void delete(Track track, List<Deletion> deletions) {
        List<Supplier<CompletableFuture<?>>> writes = new ArrayList<>();
        deletions.forEach(deletion -> writes.add(() -> delete(track, deletion)));
        StoreException.await(Writes.all(writes));
    }

    private CompletableFuture<?> delete(Track track, Deletion one) {
        String from = "DELETE FROM " + table(track);
        String series = Tags.escaped(track.metric()) + "{" + one.series() + "}";
        Instant bucket = start(one.firstMs());
        Instant first = Instant.ofEpochMilli(one.firstMs());
        Instant last = Instant.ofEpochMilli(one.lastMs());
        if (one.versionUs() != Deletion.ANY_VERSION) {
            return cql.start(
                    from + " USING TIMESTAMP ?" + PARTITION + " AND at = ? AND detail = ?",
                    delete -> delete.bind(one.versionUs(), series, bucket, first, one.firstDetail()));
        }
        return one.lastDetail() == null
                ? cql.start(
                        from + PARTITION + " AND at >= ? AND at <= ?",
                        delete -> delete.bind(series, bucket, first, last))
                : cql.start(
                        from + PARTITION + " AND (at, detail) >= (?, ?) AND (at, detail) <= (?, ?)",
                        delete -> delete.bind(series, bucket, first, one.firstDetail(), last, one.lastDetail()));
    }

    @Override
    public List<Bucket> buckets(Track track, long startMs, long endMs) {
        String select = "SELECT bucket FROM %s.buckets WHERE metric = ? AND bucket >= ? AND bucket <= ?";
        return cql.all(select, track.metric(), start(startMs), start(endMs)).stream()
                .map(row -> new Bucket(Objects.requireNonNull(row.getInstant(0)).toEpochMilli()))
                .toList();
    }

    @Override
    public List<String> metricNames() {
        return cql.sortedTexts("SELECT DISTINCT metric FROM %s.buckets");
    }

    @Override
    public boolean exists() {
        return cql.hasTable("points");
    }

    @Override
    public void drop() {
        List.of("points", "series_ends", "series", "buckets").forEach(cql::dropTable);
    }

    private static Instant start(long atMs) {
        return Instant.ofEpochMilli(Bucket.of(atMs).startMs());
    }

    private static ByteBuffer text(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    private static ByteBuffer whole(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(0, number);
    }
}
