package io.slipway.pipeline.timeseries.storage.cassandra;

import com.datastax.oss.driver.api.core.cql.Row;
import io.slipway.pipeline.timeseries.storage.tables.ChunkTables;
import io.slipway.pipeline.timeseries.storage.tables.Versions;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

/**
 * The table {@code shared_log}. A writer moves on to its next partition about every second, so that all nodes share its
 * load, while the entries of the last seconds are in few partitions. Thread-safe.
 */
final class SpreadLog {
    /** The partitions of a writer. Both numbers are part of the stored format. */
    private static final int STRIPES = 16;

    /** Versions that differ only in so many bits have the same partition. They count microseconds. */
    private static final int TURN_BITS = 20;

    /** A read holds a page of each partition. */
    private static final int PAGE = 4;

    private static final String APPEND = """
            BEGIN UNLOGGED BATCH
            INSERT INTO %s.shared_log (writer, stripe, version, entry) VALUES (?, ?, ?, ?) USING TIMESTAMP ?;
            UPDATE %s.chunk_manifests USING TIMESTAMP ? SET to_version = ?
              WHERE metric = '' AND ends = false AND bucket = ? AND segment = ?;
            APPLY BATCH""";

    private static final String READ = """
            SELECT version, entry FROM %s.shared_log
            WHERE writer = ? AND stripe = ? AND version >= ? AND version <= ?""";

    private record Next(Row row, Iterator<Row> later) {}

    private final Cql cql;

    SpreadLog(Cql cql) {
        this.cql = cql;
    }

    private static int stripe(long turn) {
        return Math.floorMod(turn, STRIPES);
    }

    /** Those that can have some versions. */
    private static List<Integer> stripes(Versions versions) {
        return LongStream.rangeClosed(versions.from() >> TURN_BITS, versions.to() >> TURN_BITS)
                .limit(STRIPES)
                .mapToObj(SpreadLog::stripe)
                .toList();
    }

    /** Also raises the writer's head, which is the given row of {@code chunk_manifests}. */
    CompletableFuture<Void> append(long writer, long version, byte[] entry, Instant bucket, UUID row) {
        int stripe = stripe(version >> TURN_BITS);
        Object[] values = {writer, stripe, version, ByteBuffer.wrap(entry), version, version, version, bucket, row};
        return cql.start(APPEND, statement -> statement.bind(values)).thenAccept(done -> {});
    }

    /**
     * Reads in the order of versions. A writer appends one entry at a time, so all entries below its head were complete
     * before the first partition is read.
     */
    void read(long writer, Versions versions, ChunkTables.LogReader reader) {
        var firstPages = stripes(versions).stream()
                .map(stripe -> cql.start(
                        READ,
                        statement -> statement
                                .bind(writer, stripe, versions.from(), versions.to())
                                .setPageSize(PAGE)))
                .toList();
        var queue = new PriorityQueue<Next>(Comparator.comparingLong(next -> next.row.getLong(0)));
        firstPages.forEach(page -> offer(cql.rows(page), queue));
        while (!queue.isEmpty()) {
            Next next = queue.remove();
            if (!reader.accept(next.row.getLong(0), CassandraChunkTables.bytes(next.row, 1))) {
                return;
            }
            offer(next.later, queue);
        }
    }

    private static void offer(Iterator<Row> rows, PriorityQueue<Next> queue) {
        if (rows.hasNext()) {
            queue.add(new Next(rows.next(), rows));
        }
    }

    /** Removes the entries up to a version. */
    void trim(long writer, long version) {
        cql.run(
                "DELETE FROM %s.shared_log USING TIMESTAMP ? WHERE writer = ? AND stripe IN ? AND version <= ?",
                version, writer, stripes(new Versions(0, version)), version);
    }
}
