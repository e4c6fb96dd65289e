package io.slipway.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.history.measure.Tally;
import io.slipway.history.series.Field;
import io.slipway.history.series.Figure;
import io.slipway.history.series.Mark;
import io.slipway.history.series.Point;
import io.slipway.history.series.Row;
import io.slipway.history.series.Span;
import io.slipway.history.store.DamagedSegment;
import io.slipway.history.store.HistoryStore;
import io.slipway.http.LoopbackTransport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of several masters, and their copies. */
class StoredHistoryTest {
    private static final long START = 500_000L * Span.HOUR;
    private static final long MIB = 1 << 20;
    private static final String KEY = Row.service("/app-7");

    private final Random random = new Random(1);
    private long round = START;

    @TempDir
    Path folder;

    private HistoryStore open(String name, long budget) {
        return new HistoryStore(folder.resolve(name), budget, () -> Span.time(round));
    }

    private HistoryStore open(String name) {
        return open(name, 100 * MIB);
    }

    /** Each app has one restart in each round. */
    private void record(int rounds, int apps, long mebibytes, HistoryStore... stores) throws IOException {
        for (long end = round + rounds; round < end; round++) {
            List<Row> rows = new ArrayList<>();
            for (int app = 0; app < apps; app++) {
                Tally tally = new Tally();
                tally.task(random.nextDouble(), mebibytes * MIB, 128 * MIB);
                tally.add(Field.RESTARTS, 1);
                rows.add(tally.row(Row.service("/app-" + app), round));
            }
            for (HistoryStore store : stores) {
                store.record(round, rows);
                store.compact();
            }
        }
    }

    private HistoryStore.Found read(HistoryStore store) throws IOException {
        return store.read(List.of(KEY), new Span(START, 2 * Span.DAY), 1);
    }

    private SortedMap<Long, Point> points(HistoryStore store) throws IOException {
        return read(store).rows().get(0).points();
    }

    private Point sum(HistoryStore store) throws IOException {
        return points(store).values().stream().reduce(new Point(), Point::and);
    }

    private long bytes(String name) throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve(name))) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        }
    }

    private static void copy(HistoryStore follower, HistoryStore leader) throws IOException {
        new Copier(follower, new LoopbackTransport(new FakeCluster(leader).api), () -> true).copy();
        follower.compact();
        leader.compact();
    }

    @Test
    void survivesARestartWithAGapAndEndsAfterADay() throws IOException {
        record(2, 10, 10, open("a"));
        round += Span.DAY - 3;
        HistoryStore restarted = open("a");
        record(1, 10, 10, restarted);
        assertThat(points(restarted).keySet()).containsExactly(START, START + 1, START + Span.DAY - 1);
        round += Span.HOUR;
        restarted.compact();
        assertThat(points(open("a")).keySet()).containsExactly(START + Span.DAY - 1);
    }

    @Test
    void longerStepsKeepPeaksLimitsAndSums() throws IOException {
        HistoryStore store = open("a", 400_000);
        record(13, 400, 10, store);
        record(1, 400, 127, store);
        record(25, 400, 10, store);
        round += Span.HOUR;
        store.compact();
        assertThat(read(store).step()).isGreaterThan(1);
        assertThat(Stream.of(Figure.TASK_MEMORY, Figure.TASK_LIMIT, Figure.MEMORY_PEAK, Figure.MEMORY)
                        .map(of(sum(store))))
                .containsExactly(127.0, 128.0, 127.0, 13.0);
        assertThat(sum(store).get(Field.RESTARTS)).isEqualTo(39);
    }

    private static Function<Figure, Double> of(Point point) {
        return figure -> figure.of(point) / MIB;
    }

    @Test
    void theOldestHoursGoWhenNoStepFitsAndAreNotCopiedAgain() throws IOException {
        HistoryStore small = open("small", 80_000);
        HistoryStore large = open("large");
        for (int hour = 0; hour < 8; hour++) {
            round = START + (long) hour * Span.HOUR;
            record(1, 2500, 10, small, large);
            assertThat(bytes("small")).isLessThanOrEqualTo(80_000);
        }
        assertThat(points(small)).doesNotContainKey(START).containsKey(START + 7 * Span.HOUR);
        assertThat(large.inventory().missingIn(small.inventory())).isEmpty();
        assertThat(points(open("large", 40_000)))
                .as("after the budget was lowered")
                .isNotEmpty();
        assertThat(bytes("large")).isLessThanOrEqualTo(40_000);
    }

    @Test
    void mastersFillEachOthersGapsAndCountNothingTwice() throws IOException {
        HistoryStore first = open("first");
        HistoryStore second = open("second");
        record(3, 10, 10, first, second);
        record(2, 10, 10, first);
        record(4, 10, 10, second);
        round += Span.HOUR;
        record(1, 10, 10, second);
        copy(first, second);
        HistoryStore added = open("added");
        copy(added, second);
        for (HistoryStore store : List.of(first, second, added)) {
            assertThat(points(store)).hasSize(10);
            assertThat(sum(store).get(Field.RESTARTS)).isEqualTo(10);
            assertThat(store.inventory()).isEqualTo(second.inventory());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"empty", "cut", "changed", "deleted"})
    void aDamagedFileIsAGapUntilItIsCopied(String damage) throws IOException {
        HistoryStore leader = open("leader");
        HistoryStore running = open("a");
        record(3, 10, 10, leader, running);
        String name = START + "-1.v1";
        Path file = folder.resolve("a").resolve(name);
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 2] ^= 1;
        byte[] damaged =
                Arrays.copyOf(bytes, damage.equals("empty") ? 0 : bytes.length - (damage.equals("cut") ? 20 : 0));
        Files.write(file, damaged);
        if (damage.equals("deleted")) {
            Files.delete(file);
        }
        HistoryStore store = damage.equals("deleted") ? running : open("a");
        assertThatThrownBy(() -> leader.add(name, damaged)).isInstanceOf(DamagedSegment.class);
        assertThat(points(store)).hasSize(2);
        copy(store, leader);
        assertThat(points(store)).hasSize(3);
    }

    @Test
    void readsAFileOfTheFirstFormat() throws IOException {
        Span span = new Span(179_862_690, Span.FIVE_MINUTES);
        String name = span.start() + "-30.v1";
        Files.copy(Path.of("src/test/resources", name), folder.resolve(name));
        Row row = open("").read(List.of(Row.service("/shop/leak")), span, span.length())
                .rows()
                .get(0);
        assertThat(row.marks()).extracting(Mark::kind).containsExactly("deployment", "out-of-memory");
        assertThat(row.points().values()).extracting(Figure.TASK_LIMIT::of).containsExactly(64.0 * MIB);
        assertThat(row.points().values()).extracting(Figure.RESTARTS::of).containsExactly(1.0);
    }

    @Test
    void aCrashLoopHidesNoDeployment() {
        List<Mark> marks = IntStream.range(0, 500)
                .mapToObj(i -> new Mark(Span.time(i), i == 77 ? "deployment" : "failure", "/web", ""))
                .toList();
        assertThat(Mark.thinned(marks, 10)).hasSize(11).contains(marks.get(0), marks.get(77), marks.get(499));
    }

    @Test
    void onlyAFailureOfFilesIsBlamedOnTheDisk() {
        assertThat(History.explain(new IOException("full"), folder)).contains(folder.toString(), "its disk");
        assertThat(History.explain(new CompletionException(new TimeoutException()), folder))
                .contains("its load")
                .doesNotContain("disk");
        assertThat(History.explain(new IllegalStateException("odd"), folder))
                .contains("odd")
                .doesNotContain("disk");
    }
}
