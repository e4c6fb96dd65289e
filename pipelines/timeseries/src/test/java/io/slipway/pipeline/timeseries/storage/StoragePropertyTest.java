package io.slipway.pipeline.timeseries.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.pipeline.timeseries.model.Listing;
import io.slipway.pipeline.timeseries.model.PointSource;
import io.slipway.pipeline.timeseries.model.Points;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.Storage;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.StoredPoint;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.model.Value;
import io.slipway.pipeline.timeseries.storage.compaction.Upkeep;
import io.slipway.pipeline.timeseries.storage.tables.ChunkTables;
import io.slipway.pipeline.timeseries.storage.tables.Manifest;
import io.slipway.pipeline.timeseries.storage.tables.RowStorage;
import io.slipway.pipeline.timeseries.storage.tables.Segment;
import io.slipway.pipeline.timeseries.storage.tables.StorageFormat;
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
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Rows are converted, and then several processes write, delete, read and compact. Before and after each access to a
 * table, the process may crash, or stand still while others work. Every answer must be that of a plain map. A process
 * lives until it crashes, with all that it has cached, and serves several requests at a time.
 */
@SlowTest
class StoragePropertyTest {
    private static final class Crash extends RuntimeException {}

    /** Gets points at any time, also while its bucket is deleted. So no single answer is the right one for it. */
    private static final Tags BUSY = Tags.parse("s=busy");

    private static final Selection COMPARED =
            new Selection(Selection.ALL.startMs(), Selection.ALL.endMs(), tags -> !tags.equals(BUSY));

    /** Get new points together, in one write. */
    private static final List<Track> OTHERS = List.of(Track.pointsOf("n"), Track.endsOf("n"), Track.pointsOf("o"));

    private final class Program {
        private final ChunkTables used = disturbed(ChunkTables.class, tables, this);
        private final ChunkStorage chunks = new ChunkStorage(
                used,
                () -> Instant.ofEpochMilli(nowMs++),
                random::nextLong,
                Runnable::run,
                random.nextInt(4) == 0 ? 500 : 100_000);
        private final Upkeep upkeep =
                chunks.upkeep(Duration.ofMillis(random.nextInt(200)), Duration.ofMillis(150L * random.nextInt(3)));

        /** Another request would have to wait for the access that stands still. */
        private int locks;

        private boolean inUpkeep;

        void keepUp() {
            if (!inUpkeep) {
                inUpkeep = true;
                succeeds(upkeep::run);
                succeeds(() -> upkeep.spreadLog(() -> random.nextInt(10) == 0));
                inUpkeep = false;
            }
        }

        /** Makes a round between two steps of a request. It must remove nothing: its notice would wait for these. */
        void compactMeanwhile() {
            if (!inUpkeep && manifests().noneMatch(StoragePropertyTest::hasGarbage)) {
                calmly(() -> succeeds(chunks.upkeep(Duration.ZERO, Duration.ofDays(1))::compactSharedLog));
            }
        }
    }

    private final List<Program> programs = new ArrayList<>();
    private final BitSet acknowledged = new BitSet();
    private final List<Throwable> failures = new ArrayList<>();
    private final PlainMap model = new PlainMap();
    private final PlainMap rows = new PlainMap();
    private final MemoryTables tables = new MemoryTables(StorageFormat.ROWS);
    private final Random random = new Random(0);
    private final RandomChanges changes = new RandomChanges(random);

    /** Series that no unfinished request uses: for concurrent ones, either order would be right. */
    private final List<String> free = new ArrayList<>(RandomChanges.SERIES);

    private long nowMs = 1;
    private boolean converted;
    private int depth;
    private boolean calm;
    private int compared;
    private int otherWrites;

    static LongStream seeds() {
        return RandomSeeds.of(RandomSeeds.fixed(0, 10, 500), 4);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void answersLikeAPlainMap(long seed) {
        random.setSeed(seed);
        for (int step = 0; step < 10; step++) {
            Consumer<Storage> change = changes.next(RandomChanges.SERIES.subList(0, 1 + step % 4));
            change.accept(rows);
            change.accept(model);
        }
        convert();
        for (int step = 0; step < 150; step++) {
            act();
        }

        calm = true;
        nowMs += Duration.ofDays(2).toMillis();
        Upkeep upkeep = new Program().chunks.upkeep(Duration.ZERO, Duration.ZERO);
        for (int round = 0; round < 5; round++) {
            upkeep.run();
        }

        assertThat(failures).isEmpty();
        assertThat(compared).isPositive();
        programs.add(new Program());
        for (Program program : programs) {
            assertThat(PlainMap.read(program.chunks.forQuery(), COMPARED)).isEqualTo(model.expected(COMPARED));
            compareOthers(program);
        }
        assertThat(tables.sharedEntries()).as("only the checkpoint is left").isOne();
        assertThat(upkeep.unsettled()).isZero();
        assertThat(tables.blockCount())
                .as("no block is left behind")
                .isEqualTo(manifests()
                        .flatMap(manifest -> manifest.segments().stream())
                        .mapToInt(segment -> segment.content().blocks())
                        .sum());
    }

    private Stream<Manifest> manifests() {
        return tables.tracks().keySet().stream().flatMap(track -> tables.manifests(track).stream());
    }

    private static boolean hasGarbage(Manifest manifest) {
        return manifest.segments().stream()
                .anyMatch(one -> one.state() == Segment.State.DISCARDED
                        || manifest.segments().stream().anyMatch(other -> other.isFinal() && other.replaces(one)));
    }

    private void calmly(Runnable work) {
        calm = true;
        try {
            work.run();
        } finally {
            calm = false;
        }
    }

    private void act() {
        Collections.shuffle(free, random);
        int choice = random.nextInt(18);
        List<String> series = List.copyOf(free.subList(0, choice > 12 ? 0 : random.nextInt(free.size() + 1)));
        free.removeAll(series);
        if (series.isEmpty()) {
            succeeds(this::writeBusySeries);
            if (!succeeds(this::writeOthers) && depth == 0) {
                calmly(this::compareProcesses);
            }
            program().keepUp();
            succeeds(() -> compareOthers(program()));
        } else if (choice < 9) {
            change(changes.next(series));
        } else if (choice == 9) {
            compareListing(series);
        } else {
            Selection selection = changes.selection(series);
            compared += succeeds(() -> assertThat(PlainMap.read(
                                    random.nextInt(4) == 0
                                            ? storage()
                                            : storage().forQuery(),
                                    selection))
                            .isEqualTo(model.expected(selection)))
                    ? 1
                    : 0;
        }
        free.addAll(series);
    }

    private void compareListing(List<String> series) {
        var selection = new Selection(COMPARED.startMs(), COMPARED.endMs(), changes.filter(series));
        Listing listing = random.nextBoolean() ? Listing.NAMES : new Listing("s");
        succeeds(() -> assertThat(storage().forQuery().list(PlainMap.TRACK, selection, listing))
                .isEqualTo(model.expected(selection, listing)));
    }

    private void writeBusySeries() {
        var point = StoredPoint.read(PlainMap.TRACK.metric(), BUSY, "", random.nextInt(-2, 2), Value.of(1));
        StoreException.await(storage().write(PlainMap.TRACK, List.of(point)));
    }

    private void writeOthers() {
        int atMs = otherWrites++;
        Map<Track, List<StoredPoint>> points = new LinkedHashMap<>();
        OTHERS.forEach(track ->
                points.put(track, List.of(StoredPoint.read(track.metric(), BUSY, "", atMs, Value.of((long) atMs)))));
        StoreException.await(storage().write(points));
        acknowledged.set(atMs);
    }

    private void compareOthers(Program program) {
        var expected = (BitSet) acknowledged.clone();
        if (expected.isEmpty()) {
            return;
        }
        PointSource source = program.chunks.forQuery();
        assertThat(source.metricNames()).contains("n", "o");
        for (Track track : OTHERS) {
            var missing = (BitSet) expected.clone();
            missing.andNot(points(source, track));
            assertThat(missing).as(track.toString()).isEqualTo(new BitSet());
        }
    }

    /** A write that has failed may be stored or not, but its writer must see the same as all others. */
    private void compareProcesses() {
        assertThat(programs.stream()
                        .map(one -> points(one.chunks, OTHERS.get(0)))
                        .distinct())
                .hasSizeLessThan(2);
    }

    private static BitSet points(PointSource source, Track track) {
        var found = new BitSet();
        source.scan(track, Selection.ALL).forEach((tags, chunk) -> {
            Points points = chunk.points();
            IntStream.range(0, points.size()).forEach(i -> found.set((int) points.number(i)));
        });
        return found;
    }

    private void change(Consumer<Storage> change) {
        for (int attempt = 0; !succeeds(() -> change.accept(storage())); attempt++) {
            assertThat(attempt).isLessThan(200);
        }
        change.accept(model);
    }

    /** It can crash, and the others wait for it. */
    private void convert() {
        for (int attempt = 0; !converted; attempt++) {
            assertThat(attempt).isLessThan(200);
            Program program = program();
            var conversion = new Conversion(
                    new MemoryStore(program.chunks),
                    disturbed(RowStorage.class, rows, program),
                    program.chunks,
                    program.used);
            converted = succeeds(
                    () -> assertThat(conversion.run((phase, done, total) -> {})).isZero());
        }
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
        return program().chunks;
    }

    private Program program() {
        List<Program> ready = programs.stream().filter(one -> one.locks == 0).toList();
        if (ready.size() < 3) {
            programs.add(new Program());
            return programs.get(programs.size() - 1);
        }
        return ready.get(random.nextInt(ready.size()));
    }

    private <T> T disturbed(Class<T> type, T real, Program program) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    int locks = method.getName().matches("state|.*[sS]hared.*") ? 1 : 0;
                    program.locks += locks;
                    try {
                        disturb(program);
                        Object result = method.invoke(real, arguments);
                        disturb(program);
                        if (!calm && converted && method.getName().equals("state") && random.nextInt(40) == 0) {
                            program.compactMeanwhile();
                        }
                        return result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    } finally {
                        program.locks -= locks;
                    }
                }));
    }

    private void disturb(Program program) {
        if (!calm && random.nextInt(150) == 0) {
            // Otherwise only this request has failed, as after a timeout.
            programs.removeIf(one -> one == program && random.nextInt(3) == 0);
            throw new Crash();
        }
        if (!calm && converted && depth < 2 && random.nextInt(depth == 0 ? 70 : 600) == 0) {
            depth++;
            try {
                for (int left = random.nextInt(1, 8); left > 0; left--) {
                    act();
                }
            } catch (AssertionError | RuntimeException e) {
                failures.add(e); // a compaction in the background would hide it
            }
            depth--;
        }
    }
}
