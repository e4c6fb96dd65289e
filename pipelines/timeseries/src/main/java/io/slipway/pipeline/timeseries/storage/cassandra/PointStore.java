package io.slipway.pipeline.timeseries.storage.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import io.slipway.pipeline.timeseries.model.Layout;
import io.slipway.pipeline.timeseries.model.Layouts;
import io.slipway.pipeline.timeseries.model.Samples;
import io.slipway.pipeline.timeseries.model.SinkReports;
import io.slipway.pipeline.timeseries.model.Storage;
import io.slipway.pipeline.timeseries.model.Store;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.StoredPoint;
import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.storage.ChunkStorage;
import io.slipway.pipeline.timeseries.storage.Conversion;
import io.slipway.pipeline.timeseries.storage.compaction.Upkeep;
import io.slipway.pipeline.timeseries.storage.tables.StorageFormat;
import io.slipway.runtime.loop.Daemons;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Stores points in Cassandra. Errors are {@link StoreException}s, thrown or in the futures. Must be closed.
 * Thread-safe.
 */
public final class PointStore implements Store, AutoCloseable {
    /** A compaction costs most for each series, so a larger heap makes points cheaper. All readers hold the log. */
    private static final long SHARED_WEIGHT = Math.min(
            4 * ChunkStorage.LOG_WEIGHT,
            Math.max(ChunkStorage.LOG_WEIGHT, Runtime.getRuntime().maxMemory() / 32));

    private final CqlSession session;
    private final String keyspace;
    private final Runnable disconnect;
    private final RollupStore rollups;
    private final SinkReports sinkReports;
    private final FuturePoints future = new FuturePoints(InstantSource.system());
    private final MetricTable metrics;
    private final TagTable tags;
    private final CassandraRows rows;
    private final CassandraChunkTables tables;
    private final ChunkStorage chunks;
    private final ExecutorService compactions = Executors.newSingleThreadExecutor(Daemons.named("compaction"));

    private PointStore(Keyspace connection, Runnable disconnect) {
        this.disconnect = disconnect;
        session = connection.session();
        keyspace = connection.address().keyspace();
        var cql = new Cql(session, keyspace);
        if (!cql.hasTable("storage")) {
            throw cql.hasTable("tags")
                    ? notMigrated()
                    : StoreException.retry(
                            "keyspace " + keyspace + " does not exist, or has no tables of a pipeline yet");
        }
        rollups = new RollupStore(session, keyspace);
        sinkReports = new SinkReportStore(session, keyspace);
        metrics = new MetricTable(session, keyspace);
        tags = new TagTable(cql);
        rows = new CassandraRows(cql, connection);
        tables = new CassandraChunkTables(cql);
        chunks = new ChunkStorage(
                tables,
                tables.clock(),
                () -> UUID.randomUUID().getLeastSignificantBits(),
                compactions,
                ChunkStorage.LOG_WEIGHT,
                SHARED_WEIGHT);
    }

    /**
     * Connects, for a program that reads points and is no part of the pipeline.
     *
     * @throws StoreException if no node responds, or the points are not in chunks yet
     */
    public static PointStore open(StoreAddress address) {
        Keyspace keyspace = Keyspace.open(address);
        try {
            return open(
                    keyspace,
                    keyspace::close,
                    store -> StoreException.await(store.tables.state()).format().hasChunks());
        } catch (RuntimeException e) {
            keyspace.close();
            throw e;
        }
    }

    /**
     * Opens it for writing, over a connection that stays the caller's.
     *
     * @throws StoreException if no node responds, or the keyspace is not migrated yet
     */
    public static PointStore open(Keyspace keyspace) {
        return open(keyspace, () -> {}, store -> {
            store.layouts(); // cannot fail after its first success
            return store.conversion().isDone();
        });
    }

    /** As {@link #open(Keyspace)}, but in any format, so only its {@link #conversion} may be used. */
    public static PointStore toConvert(Keyspace keyspace) {
        return open(keyspace, () -> {}, store -> true);
    }

    private static PointStore open(Keyspace keyspace, Runnable disconnect, Predicate<PointStore> usable) {
        return convertErrors("keyspace " + keyspace.address(), () -> {
            var store = new PointStore(keyspace, disconnect);
            if (!usable.test(store)) {
                throw store.notMigrated();
            }
            return store;
        });
    }

    private StoreException notMigrated() {
        return StoreException.retry("keyspace " + keyspace + " is not migrated yet. The pipeline does that"
                + " when it starts, and 'slipway health' shows the progress; if it shows none, restart the pipeline");
    }

    @Override
    public Storage storage() {
        return chunks;
    }

    /** See {@link ChunkStorage#upkeep}. */
    public Upkeep upkeep(Duration compactAfter, Duration keepReplaced) {
        return chunks.upkeep(compactAfter, keepReplaced);
    }

    /** Whether each process appends to partitions of its own. */
    public boolean hasSpreadLog() {
        return StoreException.await(tables.state()).format() == StorageFormat.SPREAD_LOG;
    }

    /** The migration of its points. */
    public Conversion conversion() {
        return new Conversion(this, rows, chunks, tables);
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
        return write(points, Track::pointsOf).thenRun(() -> future.note(points));
    }

    @Override
    public CompletionStage<Void> writeEnds(List<StoredPoint> ends) {
        return write(ends, Track::endsOf);
    }

    @Override
    public CompletionStage<Void> writeSamples(Map<Track, Samples> tracks) {
        long limitMs = future.limitMs();
        List<StoredPoint> unlisted = new ArrayList<>();
        List<StoredPoint> ahead = new ArrayList<>();
        tracks.forEach((track, samples) -> {
            unlisted.addAll(samples.points(track.metric(), i -> !tags.has(samples.series(i))));
            ahead.addAll(samples.points(track.metric(), i -> !track.ends() && samples.time(i) > limitMs));
        });
        return withTags(chunks.writeSamples(tracks), List.copyOf(tracks.keySet()), unlisted)
                .thenRun(() -> future.note(ahead));
    }

    private CompletionStage<Void> write(List<StoredPoint> points, Function<String, Track> trackOf) {
        Map<Track, List<StoredPoint>> tracks = Track.group(points, trackOf);
        return withTags(chunks.write(tracks), tracks.keySet(), points);
    }

    /** Concurrently: the write only succeeds if both parts do, and is repeated otherwise. */
    private CompletionStage<Void> withTags(
            CompletionStage<Void> write, Collection<Track> tracks, List<StoredPoint> of) {
        return write.runAfterBoth(tags.add(of), () -> tracks.forEach(one -> metrics.onWritten(one.metric())));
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
    public List<String> tagNames() {
        return tags.names();
    }

    @Override
    public List<String> tagValues() {
        return tags.values();
    }

    @Override
    public void close() {
        compactions.shutdownNow();
        disconnect.run();
    }

    private static <T> T convertErrors(String action, Supplier<T> work) {
        try {
            return work.get();
        } catch (RuntimeException e) {
            throw Connection.failure(action, e);
        }
    }
}
