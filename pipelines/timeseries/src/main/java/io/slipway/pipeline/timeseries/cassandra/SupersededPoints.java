package io.slipway.pipeline.timeseries.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.slipway.pipeline.timeseries.core.Bucket;
import io.slipway.pipeline.timeseries.core.Tags;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * Removes points that later ones correct. These are rare, so it first reads only hashes of the identities in a bucket,
 * and reads the points again only if there are duplicates. Thread-safe.
 */
final class SupersededPoints {
    /** The maximum number of hashes in memory, 8 bytes each. A bucket with more is read several times. */
    private static final int MAX_HASHES = 2_000_000;

    private static final int READ_AHEAD = 16;

    private final CqlSession session;
    private final Index index;
    private final PreparedStatement select;
    private final PreparedStatement delete;

    SupersededPoints(CqlSession session, String keyspace, Index index) {
        this.session = session;
        this.index = index;
        select = session.prepare(
                "SELECT at, detail, WRITETIME(value) FROM " + keyspace + ".points WHERE series = ? AND bucket = ?");
        // The timestamp keeps points that were written concurrently after the superseded version.
        delete = session.prepare("DELETE FROM " + keyspace
                + ".points USING TIMESTAMP ? WHERE series = ? AND bucket = ? AND at = ? AND detail = ?");
    }

    private record PointVersion(String series, Instant at, String detail, long versionUs) {
        /** A total order, so that all processes keep the same point of equal versions. */
        static final Comparator<PointVersion> LAST = Comparator.comparingLong(PointVersion::versionUs)
                .thenComparing(PointVersion::at)
                .thenComparing(PointVersion::series)
                .thenComparing(PointVersion::detail);
    }

    private interface Reader {
        void accept(String identity, long hash, PointVersion found);
    }

    int remove(String metric, Bucket bucket, String identity) {
        int removed = 0;
        int parts = 1;
        for (int part = 0; part < parts; part++) {
            var hashes = new Hashes(part, parts);
            read(metric, bucket, identity, (value, hash, found) -> hashes.add(hash));
            if (hashes.isFull()) {
                part = -1;
                parts *= 2;
                continue;
            }
            long[] duplicates = hashes.duplicates();
            if (duplicates.length > 0) {
                removed += remove(metric, bucket, identity, duplicates);
            }
        }
        return removed;
    }

    private int remove(String metric, Bucket bucket, String identity, long[] duplicates) {
        Map<String, PointVersion> last = new HashMap<>();
        int[] removed = {0};
        read(metric, bucket, identity, (value, hash, found) -> {
            if (Arrays.binarySearch(duplicates, hash) < 0) {
                return;
            }
            PointVersion before = last.get(value);
            if (before == null) {
                last.put(value, found);
                return;
            }
            boolean later = PointVersion.LAST.compare(found, before) > 0;
            last.put(value, later ? found : before);
            PointVersion old = later ? before : found;
            session.execute(
                    delete.bind(old.versionUs, old.series, Instant.ofEpochMilli(bucket.startMs()), old.at, old.detail));
            removed[0]++;
        });
        return removed[0];
    }

    private void read(String metric, Bucket bucket, String identity, Reader reader) {
        Deque<PartitionReader> queue = new ArrayDeque<>();
        for (Index.Partition partition : index.partitions(metric, bucket, bucket)) {
            queue.add(new PartitionReader(
                    partition.series(),
                    session.executeAsync(select.bind(partition.series(), Instant.ofEpochMilli(bucket.startMs())))
                            .toCompletableFuture()));
            if (queue.size() == READ_AHEAD) {
                queue.remove().finish(identity, reader);
            }
        }
        queue.forEach(reading -> reading.finish(identity, reader));
    }

    private record PartitionReader(String series, CompletableFuture<AsyncResultSet> first) {
        void finish(String identity, Reader reader) {
            AsyncResultSet page = first.join();
            while (true) {
                for (Row row : page.currentPage()) {
                    String detail = Objects.requireNonNull(row.getString(1));
                    String value = Tags.find(identity, detail);
                    if (value != null) {
                        Instant at = Objects.requireNonNull(row.getInstant(0));
                        reader.accept(value, hash(value), new PointVersion(series, at, detail, row.getLong(2)));
                    }
                }
                if (!page.hasMorePages()) {
                    return;
                }
                page = page.fetchNextPage().toCompletableFuture().join();
            }
        }
    }

    private static long hash(String text) {
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
        }
        return hash ^ hash >>> 32;
    }

    /** The hashes of one of several equal parts. */
    private static final class Hashes {
        private final int part;
        private final int parts;
        private long[] all = new long[1024];
        private int count;

        Hashes(int part, int parts) {
            this.part = part;
            this.parts = parts;
        }

        void add(long hash) {
            if ((hash & parts - 1) != part || isFull()) {
                return;
            }
            if (count == all.length) {
                all = Arrays.copyOf(all, Math.min(MAX_HASHES, 2 * count));
            }
            all[count++] = hash;
        }

        boolean isFull() {
            return count == MAX_HASHES;
        }

        /** The hashes that occur more than once, sorted. */
        long[] duplicates() {
            Arrays.sort(all, 0, count);
            long[] duplicates = new long[16];
            int found = 0;
            for (int i = 1; i < count; i++) {
                if (all[i] == all[i - 1] && (found == 0 || duplicates[found - 1] != all[i])) {
                    duplicates = found == duplicates.length ? Arrays.copyOf(duplicates, 2 * found) : duplicates;
                    duplicates[found++] = all[i];
                }
            }
            return Arrays.copyOf(duplicates, found);
        }
    }
}
