package io.slipway.pipeline.timeseries.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Deletion;
import io.slipway.pipeline.timeseries.model.Layout;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.Storage;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.StoredPoint;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Value;
import io.slipway.pipeline.timeseries.storage.tables.ChunkTables;
import io.slipway.pipeline.timeseries.storage.tables.RowStorage;
import io.slipway.pipeline.timeseries.storage.tables.StorageFormat;
import io.slipway.pipeline.timeseries.testing.MemoryStore;
import io.slipway.pipeline.timeseries.testing.MemoryTables;
import io.slipway.pipeline.timeseries.testing.PlainMap;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** At each access of a conversion to the tables, it is killed, or a program of release 0.4.0 changes a point. */
class ConversionTest {
    private static final Conversion.Progress SILENT = (phase, done, total) -> {};
    private static final long LATER = Bucket.LENGTH_MS;

    private static final class Killed extends RuntimeException {}

    /** What a keyspace can have when the conversion begins. */
    enum Start {
        ROWS,
        HALF_COPIED,
        COPIED_BUT_NOT_DROPPED,
        CHUNKS_WITHOUT_SHARED_LOG,
        ROWS_RESTORED_BESIDE_CHUNKS
    }

    private static final class Keyspace {
        private final MemoryTables tables = new MemoryTables(StorageFormat.ROWS);
        private final PlainMap rows = new PlainMap();
        private final PlainMap model = new PlainMap();
        private final Random ids = new Random(1);
        private long nowMs = 1;

        Keyspace(Start start) {
            change(write(1, 1));
            change(write(LATER, 2));
            if (start == Start.ROWS_RESTORED_BESIDE_CHUNKS) {
                tables.advance(StorageFormat.SHARED_LOG);
            } else if (start != Start.ROWS) {
                tables.advance(StorageFormat.CONVERTING);
                copy(Bucket.of(1));
                change(write(3, 3));
                change(write(LATER + 4, 4));
            }
            if (start == Start.COPIED_BUT_NOT_DROPPED || start == Start.CHUNKS_WITHOUT_SHARED_LOG) {
                copy(Bucket.of(LATER));
                tables.advance(StorageFormat.CHUNKS);
                change(write(1, 5));
            }
            if (start == Start.CHUNKS_WITHOUT_SHARED_LOG) {
                rows.drop();
            }
        }

        private void copy(Bucket bucket) {
            process(tables).replace(PlainMap.TRACK, bucket, () -> rows.scan(PlainMap.TRACK, Selection.ALL.in(bucket)));
        }

        ChunkStorage process(ChunkTables used) {
            return new ChunkStorage(
                    used, () -> Instant.ofEpochMilli(nowMs++), ids::nextLong, Runnable::run, ChunkStorage.LOG_WEIGHT);
        }

        /** As release 0.4.0 does: first in the rows, and then in the chunks if a conversion has begun. */
        void change(Consumer<Storage> change) {
            change.accept(model);
            if (rows.exists()) {
                change.accept(rows);
            }
            if (tables.state().join().format() != StorageFormat.ROWS) {
                change.accept(process(proxy(ChunkTables.class, (proxy, method, arguments) -> {
                    return method.getName().equals("state")
                            ? tables.state()
                                    .thenApply(now -> new ChunkTables.State(StorageFormat.SHARED_LOG, now.sealed()))
                            : method.invoke(tables, arguments);
                })));
            }
        }

        /** @param before is run before each access to a table */
        Conversion conversion(Runnable before) {
            ChunkTables used = watched(ChunkTables.class, tables, before);
            ChunkStorage chunks = process(used);
            return new Conversion(new MemoryStore(chunks), watched(RowStorage.class, rows, before), chunks, used);
        }

        void assertChunksHaveAll() {
            assertThat(PlainMap.read(process(tables), Selection.ALL)).isEqualTo(model.expected(Selection.ALL));
        }

        /** The second run is for rows that the first had to add. */
        void finishAndCompare() {
            Conversion conversion = conversion(() -> {});
            conversion.run(SILENT);
            assertThat(conversion.run(SILENT)).isZero();
            assertThat(conversion.isDone()).isTrue();
            assertChunksHaveAll();
            nowMs += Duration.ofDays(2).toMillis(); // what a killed compaction has left is kept for a day
            new MemoryStore(process(tables)).compact();
            assertChunksHaveAll();
        }
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static <T> T watched(Class<T> type, T real, Runnable before) {
        return proxy(type, (proxy, method, arguments) -> {
            before.run();
            return method.invoke(real, arguments);
        });
    }

    /** With a detail, so that it goes to the track's own log. */
    private static Consumer<Storage> write(long atMs, long value) {
        var point = StoredPoint.read("m", Tags.parse("s=1"), "id=" + atMs, atMs, Value.of(value));
        return storage -> StoreException.await(storage.write(PlainMap.TRACK, List.of(point)));
    }

    private static int accesses(Start start) {
        var accesses = new AtomicInteger();
        new Keyspace(start).conversion(accesses::incrementAndGet).run(SILENT);
        assertThat(accesses.get()).isGreaterThan(3);
        return accesses.get();
    }

    @ParameterizedTest
    @EnumSource
    void resumesAfterAKillAtEachAccess(Start start) {
        for (int access = accesses(start) - 1; access >= 0; access--) {
            var keyspace = new Keyspace(start);
            var left = new AtomicInteger(access);
            Conversion killed = keyspace.conversion(() -> {
                if (left.getAndDecrement() <= 0) {
                    throw new Killed();
                }
            });

            assertThatThrownBy(() -> killed.run(SILENT)).isInstanceOf(RuntimeException.class);

            assertThat(left.get()).isNegative();
            if (keyspace.conversion(() -> {}).isDone() || !keyspace.rows.exists()) {
                keyspace.assertChunksHaveAll();
            }
            keyspace.change(write(6, 6)); // after a rollback
            keyspace.finishAndCompare();
        }
    }

    @ParameterizedTest
    @EnumSource
    void keepsWhatTheLastReleaseChangesAtEachAccess(Start start) {
        for (int access = accesses(start) - 1; access >= 0; access--) {
            var keyspace = new Keyspace(start);
            var left = new AtomicInteger(access);
            Conversion disturbed = keyspace.conversion(() -> {
                if (left.getAndDecrement() == 0) {
                    keyspace.change(write(1, 7));
                    keyspace.change(write(-1, 8));
                    keyspace.change(
                            storage -> storage.delete(PlainMap.TRACK, List.of(Deletion.between("s=1", LATER, LATER))));
                }
            });

            disturbed.run(SILENT);

            assertThat(left.get()).isNegative();
            keyspace.finishAndCompare();
        }
    }

    @Test
    void dropsNothingWhileItFindsNewRows() {
        var keyspace = new Keyspace(Start.COPIED_BUT_NOT_DROPPED);
        Conversion conversion = keyspace.conversion(() -> {});

        for (int atMs = 8; atMs < 10; atMs++) {
            write(atMs, 9).accept(keyspace.rows);
            write(atMs, 9).accept(keyspace.model);

            assertThat(conversion.run(SILENT)).isOne();
            assertThat(keyspace.rows.exists()).isTrue();
            assertThat(conversion.isDone()).isFalse();
        }

        keyspace.finishAndCompare();
    }

    @Test
    void aRowThatWasCorrectedInTheChunksDoesNotComeBack() {
        var tables = new MemoryTables(StorageFormat.SHARED_LOG);
        ChunkStorage chunks = MemoryStore.chunksOn(tables);
        var store = new MemoryStore(chunks);
        store.setLayout("m", new Layout(List.of("s"), "id"));
        var rows = new PlainMap();
        StoredPoint first = StoredPoint.read("m", Tags.parse("s=1"), "id=a", 1, Value.of(1));
        rows.write(PlainMap.TRACK, List.of(first.withVersion(1)));
        store.write(List.of(first.at(2, Value.of(2)).withVersion(2)));

        assertThat(new Conversion(store, rows, chunks, tables).run(SILENT)).isZero();

        assertThat(PlainMap.read(chunks, Selection.ALL)).containsExactly(List.of("s=1", 2L, "id=a", Value.of(2)));
    }

    @ParameterizedTest
    @EnumSource(names = {"ROWS", "HALF_COPIED", "CHUNKS_WITHOUT_SHARED_LOG"})
    void aProgramThatMeetsARestoredKeyspaceAcknowledgesNothing(Start start) {
        var keyspace = new Keyspace(start);
        var store = new MemoryStore(keyspace.process(keyspace.tables));
        var small = List.of(StoredPoint.read("m", Tags.parse("s=2"), "", 1, Value.of(1)));

        Stream.<ThrowingCallable>of(
                        () -> write(7, 7).accept(store.storage()),
                        () -> StoreException.await(store.write(small)),
                        () -> store.storage().deleteInBucket(PlainMap.TRACK, Selection.ALL.in(Bucket.of(1))),
                        store::compact)
                .forEach(change -> assertThatThrownBy(change).hasMessageContaining("has to be migrated first"));
    }
}
