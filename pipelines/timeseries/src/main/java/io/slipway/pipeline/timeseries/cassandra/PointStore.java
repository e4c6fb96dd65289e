package io.slipway.pipeline.timeseries.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.ProtocolVersion;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchType;
import com.datastax.oss.driver.api.core.cql.BatchableStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatementBuilder;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.Statement;
import com.datastax.oss.driver.api.core.type.codec.TypeCodecs;
import io.slipway.pipeline.timeseries.core.Bucket;
import io.slipway.pipeline.timeseries.core.Layout;
import io.slipway.pipeline.timeseries.core.Layouts;
import io.slipway.pipeline.timeseries.core.Series;
import io.slipway.pipeline.timeseries.core.Store;
import io.slipway.pipeline.timeseries.core.StoreException;
import io.slipway.pipeline.timeseries.core.StoredPoint;
import io.slipway.pipeline.timeseries.core.Tags;
import io.slipway.pipeline.timeseries.core.Value;
import io.slipway.pipeline.timeseries.sinks.SinkReports;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stores points in Cassandra. Errors are {@link StoreException}s, thrown or in the futures. Must be closed.
 * Thread-safe.
 */
public final class PointStore implements Store, AutoCloseable {
    private static final int READ_AHEAD = 16;

    private final CqlSession session;
    private final RollupStore rollups;
    private final SinkReports sinkReports;
    private final FuturePoints future = new FuturePoints(InstantSource.system());
    private final Index index;
    private final MetricTable metrics;
    private final SupersededPoints superseded;
    private final Statements pointTable;
    private final String keyspace;
    private final PreparedStatement deleteRows;
    private @Nullable Statements ends;

    /** The statements for a table with the columns of points. */
    private record Statements(
            PreparedStatement insert,
            PreparedStatement insertVersion,
            PreparedStatement select,
            PreparedStatement delete) {
        static Statements of(CqlSession session, String table) {
            String into = "INSERT INTO " + table + " (series, bucket, at, detail, value) VALUES (?, ?, ?, ?, ?)";
            String range = " FROM " + table + " WHERE series = ? AND bucket = ? AND at >= ? AND at <= ?";
            return new Statements(
                    session.prepare(into),
                    session.prepare(into + " USING TIMESTAMP ?"),
                    session.prepare("SELECT at, detail, value" + range),
                    session.prepare("DELETE" + range));
        }
    }

    private PointStore(CqlSession session, String keyspace) {
        this.session = session;
        rollups = new RollupStore(session, keyspace);
        sinkReports = new SinkReportStore(session, keyspace);
        index = new Index(session, keyspace);
        metrics = new MetricTable(session, keyspace);
        superseded = new SupersededPoints(session, keyspace, index);
        pointTable = Statements.of(session, keyspace + ".points");
        this.keyspace = keyspace;
        deleteRows = session.prepare("DELETE FROM " + keyspace + ".points WHERE series = ? AND bucket = ? AND"
                + " (at, detail) >= (?, ?) AND (at, detail) <= (?, ?)");
    }

    /**
     * Connects.
     *
     * @throws StoreException if no node responds or the tables do not exist
     */
    public static PointStore open(StoreAddress address) {
        CqlSession session = Connection.open(address);
        try {
            return new PointStore(session, address.keyspace());
        } catch (RuntimeException e) {
            session.close();
            throw Connection.failure("keyspace " + address.keyspace() + " at " + address.nodes(), e);
        }
    }

    /** Connects for writing, after {@code migration} if the keyspace has the tables of an earlier release. */
    public static PointStore open(StoreAddress address, Runnable migration) {
        PointStore store = open(address);
        try {
            store.session
                    .getMetadata()
                    .getKeyspace(address.keyspace())
                    .filter(tables -> tables.getTable("metrics").isEmpty())
                    .ifPresent(outdated -> migration.run());
            store.layouts(); // cannot fail after its first success
            return store;
        } catch (RuntimeException e) {
            store.close();
            throw Connection.failure("keyspace " + address.keyspace() + " at " + address.nodes(), e);
        }
    }

    /** Prepared at its first use: the batch program also runs on the tables of an earlier release. */
    private synchronized Statements endTable() {
        if (ends == null) {
            ends = convertErrors(
                    "cannot use the table series_ends", () -> Statements.of(session, keyspace + ".series_ends"));
        }
        return ends;
    }

    /** The results of the batch program, over the same connection. */
    public RollupStore rollups() {
        return rollups;
    }

    /** Who uses the keyspace, over the same connection. */
    public InstallationTable installations() {
        return new InstallationTable(session, keyspace);
    }

    /** Warnings and closed letters, over the same connection. */
    public WatchTables watchTables() {
        return new WatchTables(session, keyspace);
    }

    @Override
    public long pointsInFuture() {
        return future.count();
    }

    /** The reports of sinks, over the same connection. */
    public SinkReports sinkReports() {
        return sinkReports;
    }

    @Override
    public CompletionStage<Void> write(List<StoredPoint> points) {
        return write(pointTable, points).thenRun(() -> future.note(points));
    }

    @Override
    public CompletionStage<Void> writeEnds(List<StoredPoint> ends) {
        return write(endTable(), ends);
    }

    private CompletionStage<Void> write(Statements table, List<StoredPoint> points) {
        StoredPoint first = points.get(0);
        List<BatchableStatement<?>> rows = statements(table, points);
        Statement<?> statement = rows.size() == 1 ? rows.get(0) : BatchStatement.newInstance(BatchType.UNLOGGED, rows);
        // Concurrently: the write only succeeds if both do, and is repeated otherwise.
        return index.addEntries(points)
                .thenCombine(session.executeAsync(statement), (indexed, stored) -> stored)
                .handle((result, error) -> {
                    if (error != null) {
                        throw Connection.failure(
                                "cannot write " + points.size() + " points of " + first.series(), error);
                    }
                    metrics.onWritten(first.metric());
                    return null;
                });
    }

    @Override
    public int removeSuperseded(String metric, Bucket bucket) {
        String identity = layouts().of(metric).identity();
        return identity == null
                ? 0
                : convertErrors(
                        "cannot remove corrected points of " + metric,
                        () -> superseded.remove(metric, bucket, Tags.escaped(identity)));
    }

    @Override
    public long nextVersionUs() {
        return session.getContext().getTimestampGenerator().next();
    }

    @Override
    public Layouts layouts() {
        return convertErrors("cannot read the layouts", metrics::layouts);
    }

    @Override
    public void setLayout(String metric, Layout layout) {
        convertErrors("cannot set the layout of metric " + metric, () -> {
            metrics.setLayout(metric, layout);
            return true;
        });
    }

    @Override
    public void unlist(String metric) {
        convertErrors("cannot remove the name of metric " + metric, () -> {
            metrics.setUnlisted(metric, true);
            return true;
        });
    }

    @Override
    public List<String> listedMetrics() {
        Set<String> unlisted = convertErrors("cannot read the metric names", () -> metrics.unlisted(this::hasPoints));
        return metricNames().stream().filter(name -> !unlisted.contains(name)).toList();
    }

    @Override
    public void read(String metric, long startMs, long endMs, Predicate<Tags> filter, Reader reader) {
        read(pointTable.select, metric, startMs, endMs, filter, reader);
    }

    @Override
    public void readEnds(String metric, long startMs, long endMs, Predicate<Tags> filter, Reader reader) {
        read(endTable().select, metric, startMs, endMs, filter, reader);
    }

    private void read(
            PreparedStatement select, String metric, long startMs, long endMs, Predicate<Tags> filter, Reader reader) {
        convertErrors("cannot read metric " + metric, () -> {
            Deque<PartitionReader> queue = new ArrayDeque<>();
            for (Index.Partition partition : index.partitions(metric, Bucket.of(startMs), Bucket.of(endMs))) {
                Series series = Series.parse(partition.series());
                if (filter.test(series.tags())) {
                    queue.add(new PartitionReader(series.tags(), start(select, partition, startMs, endMs)));
                }
                if (queue.size() >= READ_AHEAD && !queue.remove().finish(reader)) {
                    return false;
                }
            }
            return queue.stream().allMatch(reading -> reading.finish(reader));
        });
    }

    /** Keeps the index: programs that write remember what they have added to it. */
    @Override
    public void delete(String metric, long startMs, long endMs, Predicate<Tags> filter) {
        convertErrors("cannot remove points of metric " + metric, () -> {
            Deque<CompletableFuture<?>> queue = new ArrayDeque<>();
            for (Index.Partition partition : index.partitions(metric, Bucket.of(startMs), Bucket.of(endMs))) {
                if (filter.test(Series.parse(partition.series()).tags())) {
                    queue.add(start(pointTable.delete, partition, startMs, endMs));
                    queue.add(start(endTable().delete, partition, startMs, endMs));
                }
                while (queue.size() >= READ_AHEAD) {
                    queue.remove().join();
                }
            }
            queue.forEach(CompletableFuture::join);
            return true;
        });
    }

    @Override
    public CompletionStage<Void> delete(StoredPoint first, StoredPoint last) {
        return session.executeAsync(deleteRows.bind(
                        first.series(),
                        Instant.ofEpochMilli(first.bucket().startMs()),
                        Instant.ofEpochMilli(first.atMs()),
                        first.detail(),
                        Instant.ofEpochMilli(last.atMs()),
                        last.detail()))
                .handle((result, error) -> {
                    if (error != null) {
                        throw Connection.failure("cannot remove points of " + first.series(), error);
                    }
                    return null;
                });
    }

    @Override
    public List<Bucket> buckets(String metric, long startMs, long endMs) {
        return convertErrors(
                "cannot read the buckets of metric " + metric,
                () -> index.buckets(metric, Bucket.of(startMs), Bucket.of(endMs)));
    }

    @Override
    public List<String> metricNames() {
        return convertErrors("cannot read the metric names", index::metricNames);
    }

    @Override
    public List<String> tagNames() {
        return convertErrors("cannot read the tag names", index::tagNames);
    }

    @Override
    public List<String> tagValues() {
        return convertErrors("cannot read the tag values", index::tagValues);
    }

    @Override
    public void close() {
        session.close();
    }

    private CompletableFuture<AsyncResultSet> start(
            PreparedStatement statement, Index.Partition partition, long startMs, long endMs) {
        return session.executeAsync(statement.bind(
                        partition.series(),
                        Instant.ofEpochMilli(partition.bucket().startMs()),
                        Instant.ofEpochMilli(startMs),
                        Instant.ofEpochMilli(endMs)))
                .toCompletableFuture();
    }

    private List<BatchableStatement<?>> statements(Statements table, List<StoredPoint> points) {
        ByteBuffer series = text(points.get(0).series());
        ByteBuffer bucket = whole(points.get(0).bucket().startMs());
        var statements = new ArrayList<BatchableStatement<?>>(points.size());
        for (StoredPoint point : points) {
            statements.add(bind(table, series, bucket, point));
        }
        return statements;
    }

    /**
     * Binds encoded bytes: values that all rows of a batch share are only encoded once, and encoding a string here is
     * much faster than in the driver.
     */
    private BoundStatement bind(Statements table, ByteBuffer series, ByteBuffer bucket, StoredPoint point) {
        BoundStatementBuilder row =
                (point.versionUs() == 0 ? table.insert : table.insertVersion).boundStatementBuilder();
        if (point.versionUs() != 0) {
            row = row.setBytesUnsafe(5, whole(point.versionUs()));
        }
        return row.setBytesUnsafe(0, series)
                .setBytesUnsafe(1, bucket)
                .setBytesUnsafe(2, whole(point.atMs()))
                .setBytesUnsafe(3, text(point.detail()))
                .setBytesUnsafe(4, TypeCodecs.DECIMAL.encode(point.value(), ProtocolVersion.DEFAULT))
                .build();
    }

    private static ByteBuffer text(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    private static ByteBuffer whole(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(0, number);
    }

    private static <T> T convertErrors(String action, Supplier<T> work) {
        try {
            return work.get();
        } catch (RuntimeException e) {
            throw Connection.failure(action, e);
        }
    }

    private record PartitionReader(Tags series, CompletableFuture<AsyncResultSet> first) {
        /** Returns false if {@code reader} stopped. */
        boolean finish(Reader reader) {
            AsyncResultSet page = first.join();
            while (true) {
                for (Row row : page.currentPage()) {
                    Instant at = Objects.requireNonNull(row.getInstant(0));
                    String detail = Objects.requireNonNull(row.getString(1));
                    Value value = Value.of(Objects.requireNonNull(row.getBigDecimal(2)));
                    if (!reader.accept(series, detail, at.toEpochMilli(), value)) {
                        return false;
                    }
                }
                if (!page.hasMorePages()) {
                    return true;
                }
                page = page.fetchNextPage().toCompletableFuture().join();
            }
        }
    }
}
