package io.slipway.pipeline.timeseries.chunks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.pipeline.timeseries.core.Selection;
import io.slipway.pipeline.timeseries.core.Storage;
import io.slipway.pipeline.timeseries.core.StoreException;
import io.slipway.pipeline.timeseries.core.StoredPoint;
import io.slipway.pipeline.timeseries.core.Tags;
import io.slipway.pipeline.timeseries.core.Value;
import io.slipway.pipeline.timeseries.testing.MemoryStore;
import io.slipway.pipeline.timeseries.testing.MemoryTables;
import io.slipway.pipeline.timeseries.testing.PlainMap;
import io.slipway.pipeline.timeseries.testing.RandomChanges;
import io.slipway.testing.RandomSeeds;
import io.slipway.testing.SlowTest;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Several processes write, delete, read, compact and convert. Before and after each access to a table, the process may
 * crash, or stand still while others work. Every answer must be that of a plain map.
 */
@SlowTest
class StoragePropertyTest {
    private static final class Crash extends RuntimeException {}

    /** Gets points at any time, also while its bucket is deleted. So no single answer is the right one for it. */
    private static final Tags BUSY = Tags.parse("s=busy");

    private static final Selection COMPARED =
            new Selection(Selection.ALL.startMs(), Selection.ALL.endMs(), tags -> !tags.equals(BUSY));

    private final PlainMap model = new PlainMap();
    private final PlainMap rows = new PlainMap();
    private final MemoryTables tables = new MemoryTables(StorageFormat.ROWS);
    private final Random random = new Random(0);
    private final RandomChanges changes = new RandomChanges(random);

    /** Series that no unfinished request uses: for concurrent ones, either order would be right. */
    private final List<String> free = new ArrayList<>(RandomChanges.SERIES);

    private long nowMs = 1;
    private boolean mayConvert;
    private int depth;
    private int unfinishedChanges;
    private boolean calm;
    private int compared;

    static LongStream seeds() {
        return RandomSeeds.of(RandomSeeds.fixed(0, 10, 500), 4);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void answersLikeAPlainMap(long seed) {
        random.setSeed(seed);
        for (int step = 0; step < 150; step++) {
            mayConvert = step > 20;
            act();
        }

        calm = true;
        convert();
        nowMs += Duration.ofDays(2).toMillis();
        Upkeep upkeep = chunks().upkeep(Duration.ZERO, Duration.ZERO);
        for (int round = 0; round < 5; round++) {
            upkeep.run();
        }

        assertThat(compared).isPositive();
        assertThat(PlainMap.read(chunks(), COMPARED)).isEqualTo(model.expected(COMPARED));
        assertThat(upkeep.unsettled()).isZero();
        assertThat(tables.blockCount())
                .as("no block is left behind")
                .isEqualTo(tables.manifests(PlainMap.TRACK).stream()
                        .flatMap(manifest -> manifest.segments().stream())
                        .mapToInt(segment -> segment.content().blocks())
                        .sum());
    }

    private void act() {
        Collections.shuffle(free, random);
        int choice = random.nextInt(20);
        List<String> series = List.copyOf(free.subList(0, choice > 12 ? 0 : random.nextInt(free.size() + 1)));
        free.removeAll(series);
        if (choice == 19 && mayConvert) {
            succeeds(this::convert);
        } else if (series.isEmpty()) {
            succeeds(this::writeBusySeries);
            succeeds(
                    chunks().upkeep(Duration.ofMillis(random.nextInt(50)), Duration.ofMillis(30L * random.nextInt(3)))
                            ::run);
        } else if (choice < 9) {
            change(changes.next(series));
        } else {
            Selection selection = changes.selection(series);
            compared += succeeds(() ->
                            assertThat(PlainMap.read(storage(), selection)).isEqualTo(model.expected(selection)))
                    ? 1
                    : 0;
        }
        free.addAll(series);
    }

    /** Only to chunks: rows could put the write and a simultaneous deletion in the other order. */
    private void writeBusySeries() {
        if (tables.state().join().format() == StorageFormat.CHUNKS) {
            var point = StoredPoint.read(PlainMap.TRACK.metric(), BUSY, "", random.nextInt(-2, 2), Value.of(1));
            StoreException.await(chunks().write(PlainMap.TRACK, List.of(point)));
        }
    }

    private void change(Consumer<Storage> change) {
        unfinishedChanges++;
        for (int attempt = 0; !succeeds(() -> change.accept(storage())); attempt++) {
            assertThat(attempt).isLessThan(100);
        }
        unfinishedChanges--;
        change.accept(model);
    }

    private void convert() {
        var conversion = new Conversion(
                new MemoryStore(storage()),
                disturbed(RowStorage.class, rows),
                chunks(ChunkStorage.LOG_WEIGHT),
                disturbed(ChunkTables.class, tables));
        conversion.copy((done, total) -> {});
        long missing = conversion.verify((done, total) -> {});
        if (unfinishedChanges == 0) {
            assertThat(missing).isZero();
        }
        conversion.dropRows();
    }

    private static boolean succeeds(Runnable request) {
        try {
            request.run();
            return true;
        } catch (Crash | StoreException e) {
            return false;
        } catch (CompletionException e) {
            if (e.getCause() instanceof Crash) {
                return false;
            }
            throw e;
        }
    }

    private Storage storage() {
        return new ConvertibleStorage(
                disturbed(RowStorage.class, rows), chunks(), disturbed(ChunkTables.class, tables));
    }

    private ChunkStorage chunks() {
        return chunks(random.nextBoolean() ? 500 : 100_000);
    }

    /** It never compacts by itself, so it would wait for ever after it has written twice this weight. */
    private ChunkStorage chunks(long logWeight) {
        return new ChunkStorage(
                disturbed(ChunkTables.class, tables),
                () -> Instant.ofEpochMilli(nowMs++),
                random::nextLong,
                compaction -> {},
                logWeight);
    }

    private <T> T disturbed(Class<T> type, T real) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    disturb();
                    Object result;
                    try {
                        result = method.invoke(real, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                    disturb();
                    return result;
                }));
    }

    private void disturb() {
        if (!calm && random.nextInt(80) == 0) {
            throw new Crash();
        }
        if (!calm && depth < 2 && random.nextInt(depth == 0 ? 25 : 200) == 0) {
            depth++;
            for (int left = random.nextInt(1, 8); left > 0; left--) {
                act();
            }
            depth--;
        }
    }
}
