package io.slipway.pipeline.timeseries.storage.cassandra;

import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Chunk;
import io.slipway.pipeline.timeseries.model.Cursor;
import io.slipway.pipeline.timeseries.model.Points;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.Series;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.TextOrder;
import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.model.Value;
import io.slipway.pipeline.timeseries.storage.tables.RowStorage;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * Reads the tables of {@code V1__points.sql} and {@code series_ends}. The index tables {@code buckets} and
 * {@code series} have kept their entries after a deletion. Thread-safe.
 */
final class CassandraRows implements RowStorage {
    private static final int READ_AHEAD = 16;

    /** In the order in which they are dropped: without the first, the others mean nothing. */
    private static final List<String> TABLES = List.of("points", "series_ends", "series", "buckets");

    /** @param series a {@link Series#text} */
    private record Partition(String series, Instant bucket) {}

    private final Cql cql;
    private final Keyspace keyspace;

    CassandraRows(Cql cql, Keyspace keyspace) {
        this.cql = cql;
        this.keyspace = keyspace;
    }

    @Override
    public Cursor scan(Track track, Selection selection) {
        record Read(String series, CompletableFuture<AsyncResultSet> page) {}
        List<Partition> partitions = partitions(track, selection);
        partitions.sort(Comparator.comparing(Partition::series, TextOrder::compare));
        Iterator<Partition> unread = partitions.iterator();
        Deque<Read> reads = new ArrayDeque<>();
        String select =
                "SELECT at, detail, value, WRITETIME(value) FROM %s." + (track.ends() ? "series_ends" : "points")
                        + " WHERE series = ? AND bucket = ? AND at >= ? AND at <= ?";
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
        keyspace.change(TABLES.stream()
                .filter(keyspace.tables()::contains)
                .map(table -> "DROP TABLE IF EXISTS %s." + table)
                .toList());
    }

    private static Instant start(long atMs) {
        return Instant.ofEpochMilli(Bucket.of(atMs).startMs());
    }
}
