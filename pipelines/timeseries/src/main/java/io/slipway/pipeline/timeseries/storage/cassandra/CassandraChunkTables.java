package io.slipway.pipeline.timeseries.storage.cassandra;

import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchType;
import com.datastax.oss.driver.api.core.cql.BatchableStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.data.ByteUtils;
import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.storage.tables.ChunkTables;
import io.slipway.pipeline.timeseries.storage.tables.Manifest;
import io.slipway.pipeline.timeseries.storage.tables.Segment;
import io.slipway.pipeline.timeseries.storage.tables.StorageFormat;
import io.slipway.pipeline.timeseries.storage.tables.Versions;
import io.slipway.runtime.loop.Blocking;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * The tables of {@code V5__chunks.sql} and {@code V6__shared_log.sql}. Where a value may only rise or fall, its
 * timestamp is made of the value, so the order of writes does not matter. Thread-safe.
 */
final class CassandraChunkTables implements ChunkTables {
    private static final String BUCKET = " WHERE metric = ? AND ends = ? AND bucket = ?";
    private static final String BLOCK = " WHERE segment = ? AND block = ?";

    /** All have the same partition key, so that they are one mutation. */
    private static final String APPEND = """
            BEGIN UNLOGGED BATCH
            INSERT INTO %s.chunk_log (metric, ends, bucket, version, writer, entry)
              VALUES (?, ?, ?, ?, ?, ?) USING TIMESTAMP ?;
            UPDATE %s.chunk_manifests USING TIMESTAMP ? SET last_change = ?, to_version = ?
              WHERE metric = ? AND ends = ? AND bucket = ? AND segment = ?;
            UPDATE %s.chunk_manifests USING TIMESTAMP ? SET from_version = ?
              WHERE metric = ? AND ends = ? AND bucket = ? AND segment = ?;
            APPLY BATCH""";

    private static final String APPEND_SHARED = """
            BEGIN UNLOGGED BATCH
            INSERT INTO %s.chunk_log (metric, ends, bucket, version, writer, entry)
              VALUES ('', false, ?, ?, ?, ?) USING TIMESTAMP ?;
            UPDATE %s.chunk_manifests USING TIMESTAMP ? SET to_version = ?
              WHERE metric = '' AND ends = false AND bucket = ? AND segment = ?;
            APPLY BATCH""";

    /** No metric has this name. It has a bucket for each writer of the shared log that has no partition of its own. */
    private static final Track SHARED = Track.pointsOf("");

    /** The row of a manifest with the versions of its log. */
    private static final UUID LOG = new UUID(0, 0);

    private static final List<Segment.State> STATES = List.of(Segment.State.values());
    private static final List<StorageFormat> FORMATS = List.of(StorageFormat.values());
    private static final State ONLY_ROWS = new State(StorageFormat.ROWS, 0);

    /** Entries are seldom larger than 100 kB. */
    private static final int LOG_PAGE = 64;

    private final Cql cql;
    private final SpreadLog spread;
    private final long writer = UUID.randomUUID().getLeastSignificantBits();
    private final BoundedClock clock = new BoundedClock(InstantSource.system(), System::nanoTime);
    private CompletableFuture<State> lastRead = CompletableFuture.completedFuture(ONLY_ROWS);
    private boolean readWaits;

    CassandraChunkTables(Cql cql) {
        this.cql = cql;
        spread = new SpreadLog(cql);
    }

    /** The time for versions and segments. */
    InstantSource clock() {
        return clock;
    }

    /** Callers that come during a read share the next one. */
    @Override
    public synchronized CompletableFuture<State> state() {
        if (!readWaits) {
            readWaits = true;
            lastRead = lastRead.handle((state, error) -> true).thenCompose(ended -> readState());
        }
        return lastRead;
    }

    private synchronized CompletableFuture<State> readState() {
        readWaits = false;
        return cql.start(
                        "SELECT format, sealed, toTimestamp(now()) FROM %s.storage WHERE part = 0",
                        PreparedStatement::bind)
                .thenCompose(result -> {
                    Row row = result.one();
                    if (row == null || row.isNull(0)) {
                        return CompletableFuture.supplyAsync(this::withoutFormat, Blocking.THREADS);
                    }
                    clock.observe(Objects.requireNonNull(row.getInstant(2)));
                    if (row.getInt(0) >= FORMATS.size()) {
                        throw StoreException.retry("the keyspace has format " + row.getInt(0) + ", expected at most "
                                + (FORMATS.size() - 1) + "; run the release of Slipway that wrote it");
                    }
                    return CompletableFuture.completedFuture(new State(FORMATS.get(row.getInt(0)), row.getLong(1)));
                });
    }

    /** It waits for Cassandra, which the driver's threads must not do. */
    private State withoutFormat() {
        LostFormat.find(cql).ifPresent(damage -> {
            throw StoreException.retry(damage);
        });
        return ONLY_ROWS;
    }

    @Override
    public void seal(long version) {
        cql.run("UPDATE %s.storage USING TIMESTAMP ? SET sealed = ? WHERE part = 0", version, version);
    }

    @Override
    public void advance(StorageFormat format) {
        int position = FORMATS.indexOf(format);
        cql.run("UPDATE %s.storage USING TIMESTAMP ? SET format = ? WHERE part = 0", (long) position, position);
    }

    @Override
    public CompletableFuture<Void> append(Track track, Bucket bucket, long version, byte[] entry) {
        List<Object> key = List.of(track.metric(), track.ends(), start(bucket));
        List<Object> values = new ArrayList<>(key);
        Collections.addAll(values, version, writer, ByteBuffer.wrap(entry), version);
        Collections.addAll(values, version, version, version);
        values.addAll(key);
        Collections.addAll(values, LOG, Long.MAX_VALUE / 2 - version, version);
        values.addAll(key);
        values.add(LOG);
        return cql.start(APPEND, statement -> statement.bind(values.toArray())).thenAccept(done -> {});
    }

    @Override
    public void readLog(Track track, Bucket bucket, Versions versions, LogReader reader) {
        cql.forEach(
                cql.start(
                        "SELECT version, entry FROM %s.chunk_log" + BUCKET + " AND version >= ? AND version <= ?",
                        statement -> statement
                                .bind(track.metric(), track.ends(), start(bucket), versions.from(), versions.to())
                                .setPageSize(LOG_PAGE)),
                row -> reader.accept(row.getLong(0), bytes(row, 1)));
    }

    @Override
    public void trimLog(Track track, Bucket bucket, Versions versions) {
        cql.run(
                "DELETE FROM %s.chunk_log USING TIMESTAMP ?" + BUCKET + " AND version >= ? AND version <= ?",
                versions.to(),
                track.metric(),
                track.ends(),
                start(bucket),
                versions.from(),
                versions.to());
    }

    @Override
    public CompletableFuture<Void> appendShared(long by, long version, byte[] entry) {
        Instant bucket = start(new Bucket(by));
        if (by > OWN_PARTITION) {
            return spread.append(by, version, entry, bucket, LOG);
        }
        Object[] values = {bucket, version, writer, ByteBuffer.wrap(entry), version, version, version, bucket, LOG};
        return cql.start(APPEND_SHARED, statement -> statement.bind(values)).thenAccept(done -> {});
    }

    @Override
    public CompletableFuture<Map<Long, Long>> sharedHeads() {
        return cql.start(
                        "SELECT bucket, to_version FROM %s.chunk_manifests WHERE metric = '' AND ends = false",
                        statement -> statement.bind().setPageSize(Integer.MAX_VALUE))
                .thenApply(rows -> {
                    Map<Long, Long> heads = new HashMap<>();
                    for (Row row : rows.currentPage()) {
                        heads.put(Objects.requireNonNull(row.getInstant(0)).toEpochMilli(), row.getLong(1));
                    }
                    return heads;
                });
    }

    @Override
    public void readShared(long by, Versions versions, LogReader reader) {
        if (by <= OWN_PARTITION) {
            readLog(SHARED, new Bucket(by), versions, reader);
        } else {
            spread.read(by, versions, reader);
        }
    }

    @Override
    public void trimShared(long by, long version) {
        if (by <= OWN_PARTITION) {
            trimLog(SHARED, new Bucket(by), new Versions(0, version));
        } else {
            spread.trim(by, version);
        }
        delete(SHARED, new Bucket(by), LOG, version);
    }

    @Override
    public Map<Track, Long> tracks() {
        Map<Track, Long> tracks = new HashMap<>();
        for (Row row : cql.all("SELECT DISTINCT metric, ends, last_change FROM %s.chunk_manifests")) {
            tracks.put(new Track(Objects.requireNonNull(row.getString(0)), row.getBoolean(1)), row.getLong(2));
        }
        tracks.remove(SHARED);
        return tracks;
    }

    @Override
    public List<Manifest> manifests(Track track, Bucket first, Bucket last) {
        Map<Bucket, Versions> written = new HashMap<>();
        Map<Bucket, List<Segment>> segments = new LinkedHashMap<>();
        String select =
                "SELECT bucket, segment, from_version, to_version, state, since, blocks, weight, first_ms, last_ms"
                        + " FROM %s.chunk_manifests WHERE metric = ? AND ends = ? AND bucket >= ? AND bucket <= ?";
        for (Row row : cql.all(select, track.metric(), track.ends(), start(first), start(last))) {
            var bucket = new Bucket(Objects.requireNonNull(row.getInstant(0)).toEpochMilli());
            UUID id = Objects.requireNonNull(row.getUuid(1));
            var versions = new Versions(row.getLong(2), row.getLong(3));
            List<Segment> ofBucket = segments.computeIfAbsent(bucket, key -> new ArrayList<>());
            if (id.equals(LOG)) {
                written.put(bucket, versions);
            } else {
                var content = new Segment.Content(row.getInt(6), row.getLong(7), row.getLong(8), row.getLong(9));
                ofBucket.add(new Segment(id, versions, STATES.get(row.getInt(4)), row.getLong(5), content));
            }
        }
        List<Manifest> manifests = new ArrayList<>();
        segments.forEach((bucket, some) -> manifests.add(new Manifest(track, bucket, written.get(bucket), some)));
        return manifests;
    }

    @Override
    public void save(Track track, Bucket bucket, Segment segment) {
        int state = STATES.indexOf(segment.state());
        Segment.Content content = segment.content();
        cql.run(
                "UPDATE %s.chunk_manifests USING TIMESTAMP ? SET from_version = ?, to_version = ?, state = ?,"
                        + " since = ?, blocks = ?, weight = ?, first_ms = ?, last_ms = ?" + BUCKET + " AND segment = ?",
                segment.id().getMostSignificantBits() + state,
                segment.versions().from(),
                segment.versions().to(),
                state,
                segment.sinceMs(),
                content.blocks(),
                content.weight(),
                content.firstMs(),
                content.lastMs(),
                track.metric(),
                track.ends(),
                start(bucket),
                segment.id());
    }

    @Override
    public void forget(Track track, Bucket bucket, UUID segment) {
        delete(track, bucket, segment, segment.getMostSignificantBits() + STATES.size());
    }

    private void delete(Track track, Bucket bucket, UUID segment, long timestamp) {
        cql.run(
                "DELETE FROM %s.chunk_manifests USING TIMESTAMP ?" + BUCKET + " AND segment = ?",
                timestamp,
                track.metric(),
                track.ends(),
                start(bucket),
                segment);
    }

    @Override
    public void writeBlock(UUID segment, int block, List<byte[]> parts) {
        StoreException.await(cql.start("UPDATE %s.chunk_blocks SET data = ?" + BLOCK + " AND part = ?", statement -> {
            List<BatchableStatement<?>> rows = new ArrayList<>();
            for (byte[] part : parts) {
                rows.add(statement.bind(ByteBuffer.wrap(part), segment, block, rows.size()));
            }
            return BatchStatement.newInstance(BatchType.UNLOGGED, rows)
                    .setQueryTimestamp(segment.getMostSignificantBits());
        }));
    }

    @Override
    public List<byte[]> readBlock(UUID segment, int block, List<Integer> parts) {
        return cql.all("SELECT data FROM %s.chunk_blocks" + BLOCK + " AND part IN ?", segment, block, parts).stream()
                .map(row -> bytes(row, 0))
                .toList();
    }

    @Override
    public void deleteBlock(UUID segment, int block) {
        cql.run(
                "DELETE FROM %s.chunk_blocks USING TIMESTAMP ?" + BLOCK,
                segment.getMostSignificantBits() + 1,
                segment,
                block);
    }

    private static Instant start(Bucket bucket) {
        return Instant.ofEpochMilli(bucket.startMs());
    }

    static byte[] bytes(Row row, int column) {
        return ByteUtils.getArray(Objects.requireNonNull(row.getBytesUnsafe(column)));
    }
}
