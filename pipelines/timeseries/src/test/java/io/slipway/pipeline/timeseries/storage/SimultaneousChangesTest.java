package io.slipway.pipeline.timeseries.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.pipeline.timeseries.ingest.PointRemover;
import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Cursor;
import io.slipway.pipeline.timeseries.model.Deletion;
import io.slipway.pipeline.timeseries.model.Layout;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.StoredPoint;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Value;
import io.slipway.pipeline.timeseries.storage.tables.ChunkTables;
import io.slipway.pipeline.timeseries.storage.tables.Segment;
import io.slipway.pipeline.timeseries.storage.tables.StorageFormat;
import io.slipway.pipeline.timeseries.testing.MemoryStore;
import io.slipway.pipeline.timeseries.testing.MemoryTables;
import io.slipway.pipeline.timeseries.testing.PlainMap;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;

/** Another process writes, deletes or compacts before each access that an operation makes to the tables. */
class SimultaneousChangesTest {
    private static final Bucket BUCKET = Bucket.of(0);

    /** A keyspace whose chunks have a compacted point with the value 1, and one in the log with 2. */
    private static final class Keyspace {
        private final MemoryTables tables = new MemoryTables(StorageFormat.SHARED_LOG);
        private final PlainMap rows = new PlainMap();
        private final Random ids = new Random(1);
        private final ChunkStorage chunks = process(tables);
        private long nowMs = 1;

        Keyspace() {
            write(1, 1);
            chunks.compact(PlainMap.TRACK);
            write(2, 2);
        }

        ChunkStorage process(ChunkTables used) {
            return new ChunkStorage(
                    used, () -> Instant.ofEpochMilli(nowMs++), ids::nextLong, Runnable::run, ChunkStorage.LOG_WEIGHT);
        }

        /** The tables, which report the number of each access before it is made. */
        ChunkTables watched(IntConsumer before) {
            int[] accesses = {0};
            return proxy((proxy, method, arguments) -> {
                before.accept(accesses[0]++);
                return method.invoke(tables, arguments);
            });
        }

        void write(long atMs, long value) {
            StoreException.await(chunks.write(PlainMap.TRACK, point(atMs, value)));
        }

        void writeAndCompact() {
            write(3, 3);
            chunks.compact(PlainMap.TRACK);
        }

        void deleteBucket(ChunkTables used) {
            process(used).deleteInBucket(PlainMap.TRACK, Selection.ALL.in(BUCKET));
        }

        /** Runs the last check of a conversion, for which only the rows have a point with the value 5. */
        void addMissingRow(ChunkTables used) {
            rows.write(PlainMap.TRACK, point(5, 5));
            ChunkStorage converting = process(used);
            new Conversion(new MemoryStore(converting), rows, converting, used).run((phase, done, total) -> {});
        }

        List<String> valuesAfterUpkeep() {
            new MemoryStore(chunks).compact();
            return PlainMap.read(chunks, Selection.ALL).stream()
                    .map(point -> point.get(3).toString())
                    .toList();
        }
    }

    @FunctionalInterface
    private interface Operation {
        void run(Keyspace keyspace, ChunkTables tables);
    }

    /** With a detail, so that it goes to the track's own log. */
    private static List<StoredPoint> point(long atMs, long value) {
        return List.of(StoredPoint.read("m", Tags.parse("s=1"), "id=1", atMs, Value.of(value)));
    }

    @Test
    void aCompactionDoesNotBringADeletedBucketBack() {
        assertThat(results(Keyspace::deleteBucket, Keyspace::writeAndCompact))
                .allSatisfy(values -> assertThat(values).isSubsetOf("3"));
    }

    @Test
    void aSlowCompactionDoesNotBringADeletedBucketBack() {
        assertThat(resultsOfSlowCompaction(Keyspace::deleteBucket))
                .allSatisfy(values -> assertThat(values).isSubsetOf("3"));
    }

    @Test
    void aDeletionThatCompactionsKeepOvertakingIsNotAcknowledged() {
        var keyspace = new Keyspace();
        ChunkTables busy = keyspace.watched(access -> keyspace.writeAndCompact());

        assertThatThrownBy(() -> keyspace.deleteBucket(busy))
                .hasMessageContaining("metric m in the 28 days from 1970-01-01");
    }

    /** The deletion has saved its empty segment and failed, and a compaction that had not seen it ends later. */
    @Test
    void aNarrowerDeletionTakesThePointsThatAFailedOneHides() {
        var keyspace = new Keyspace();
        Segment[] compacted = new Segment[1];
        Segment empty = keyspace.chunks.replace(PlainMap.TRACK, BUCKET, () -> {
            keyspace.write(3, 3);
            ChunkTables slow = proxy((proxy, method, arguments) -> {
                if (method.getName().equals("save") && ((Segment) arguments[2]).isReadable()) {
                    compacted[0] = (Segment) arguments[2];
                    return null;
                }
                return method.invoke(keyspace.tables, arguments);
            });
            keyspace.process(slow).compact(PlainMap.TRACK);
            return Cursor.of(List.of());
        });
        assertThat(keyspace.tables.manifest(PlainMap.TRACK, BUCKET).hasOtherAtEndOf(empty))
                .isTrue();

        var store = new MemoryStore(keyspace.chunks);
        store.setLayout("m", new Layout(List.of("s"), null));
        new PointRemover(store).remove(List.of(new Point("m", Tags.parse("id=1,s=1"), 2, Value.of(2))));
        keyspace.tables.save(PlainMap.TRACK, BUCKET, compacted[0]);

        assertThat(keyspace.valuesAfterUpkeep()).contains("3").doesNotContain("2");
    }

    @Test
    void aCompactionKeepsAWriteThatIsEarlierThanTheWholeLog() {
        Operation compact = (keyspace, tables) -> {
            keyspace.chunks.clear(PlainMap.TRACK, Bucket.of(-1));
            keyspace.write(-3, 3);
            keyspace.process(tables).compact(PlainMap.TRACK);
        };
        Consumer<Keyspace> writeWithSlowClock = keyspace -> StoreException.await(
                new ChunkStorage(keyspace.tables, InstantSource.fixed(Instant.EPOCH), () -> 0, Runnable::run, 1 << 20)
                        .write(PlainMap.TRACK, point(-4, 4)));

        assertThat(results(compact, writeWithSlowClock)).containsOnly(List.of("4", "3", "1", "2"));
    }

    @Test
    void aMissingRowDoesNotReplaceASimultaneousWrite() {
        assertThat(results(Keyspace::addMissingRow, keyspace -> keyspace.write(5, 6)))
                .containsOnly(List.of("1", "2", "6"));
    }

    @Test
    void aMissingRowDoesNotUndoASimultaneousDeletion() {
        List<Deletion> deletion = List.of(Deletion.between("s=1", 5, 5));
        Consumer<Keyspace> delete = keyspace -> {
            keyspace.rows.delete(PlainMap.TRACK, deletion); // as a program of release 0.4.0 does
            keyspace.chunks.delete(PlainMap.TRACK, deletion);
        };

        assertThat(results(Keyspace::addMissingRow, delete)).containsOnly(List.of("1", "2"));
    }

    @Test
    void aCompactionDoesNotLoseAMissingRow() {
        assertThat(results(Keyspace::addMissingRow, Keyspace::writeAndCompact))
                .containsOnly(List.of("1", "2", "3", "5"));
    }

    /** The values that are left, for each access of the operation before which the other work can happen. */
    private static List<List<String>> results(Operation operation, Consumer<Keyspace> meanwhile) {
        return results(operation, meanwhile, keyspace -> {});
    }

    private static List<List<String>> results(
            Operation operation, Consumer<Keyspace> meanwhile, Consumer<Keyspace> afterwards) {
        List<List<String>> results = new ArrayList<>();
        while (true) {
            var keyspace = new Keyspace();
            boolean[] reached = {false};
            operation.run(keyspace, keyspace.watched(access -> {
                if (access == results.size()) {
                    reached[0] = true;
                    meanwhile.accept(keyspace);
                }
            }));
            if (!reached[0]) {
                assertThat(results).hasSizeGreaterThan(3);
                return results;
            }
            afterwards.accept(keyspace);
            results.add(keyspace.valuesAfterUpkeep());
        }
    }

    /** The compaction reads the manifest during the operation, and does all else after it. */
    private static List<List<String>> resultsOfSlowCompaction(Operation operation) {
        Map<String, Object> earlierAnswers = new HashMap<>();
        Consumer<Keyspace> begin = keyspace -> {
            keyspace.write(3, 3);
            earlierAnswers.put("manifests", keyspace.tables.manifests(PlainMap.TRACK));
            earlierAnswers.put("manifest", keyspace.tables.manifest(PlainMap.TRACK, BUCKET));
        };
        Consumer<Keyspace> finish = keyspace -> {
            ChunkTables slow = proxy((proxy, method, arguments) -> earlierAnswers.containsKey(method.getName())
                    ? earlierAnswers.remove(method.getName())
                    : method.invoke(keyspace.tables, arguments));
            keyspace.process(slow).compact(PlainMap.TRACK);
        };
        return results(operation, begin, finish);
    }

    private static ChunkTables proxy(InvocationHandler handler) {
        return (ChunkTables)
                Proxy.newProxyInstance(ChunkTables.class.getClassLoader(), new Class<?>[] {ChunkTables.class}, handler);
    }
}
