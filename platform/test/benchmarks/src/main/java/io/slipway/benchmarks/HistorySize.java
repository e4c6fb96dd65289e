package io.slipway.benchmarks;

import io.slipway.history.measure.Tally;
import io.slipway.history.series.Field;
import io.slipway.history.series.Row;
import io.slipway.history.series.Span;
import io.slipway.history.store.HistoryStore;
import io.slipway.runtime.files.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * The history at its largest: just before an hour ends. It records two hours in which every task's CPU, memory and
 * requests change at random in each round; the 23 hours before are copies of the first.
 *
 * <p>Arguments: {@code [--json] [apps (10000)] [tasks per app (1)] [agents (500)]}.
 */
public final class HistorySize {
    private static final long BUDGET_BYTES = 100_000_000;
    private static final long START = Span.round(Instant.parse("2026-03-01T00:00:00Z"));

    private final SplittableRandom random = new SplittableRandom(1);
    private final Arguments given;
    private long round = START;
    private long slowestNanos;
    private long totalNanos;
    private long mostBytes;

    private HistorySize(Arguments given) {
        this.given = given;
    }

    /** Runs it. */
    public static void main(String[] arguments) throws IOException {
        Path folder = Files.createTempDirectory("slipway-history");
        try {
            new HistorySize(Arguments.of(arguments, 10_000, 1, 500)).run(folder);
        } finally {
            FileTree.delete(folder);
        }
    }

    private void run(Path folder) throws IOException {
        try (HistoryStore store = new HistoryStore(folder, BUDGET_BYTES, () -> Span.time(round))) {
            recordUntil(store, START + Span.HOUR);
            byte[] hour = store.file(START + "-360.v1").orElseThrow();
            for (long back = 1; back < 24; back++) {
                store.add((START - back * Span.HOUR) + "-360.v1", hour);
            }
            recordUntil(store, START + 2 * Span.HOUR - 1);
            System.out.printf(
                    Locale.ROOT,
                    "storing a round: %d ms on average, %d ms at most%n",
                    totalNanos / (round - START) / 1_000_000,
                    slowestNanos / 1_000_000);
            read(store, "15 minutes", Span.HOUR / 4);
            read(store, "24 hours", Span.DAY);
        }
        new Result("the history's files", mostBytes / 1e6, "MB", "the budget", BUDGET_BYTES / 1e6).print(given.json());
    }

    private void recordUntil(HistoryStore store, long last) throws IOException {
        for (; round <= last; round++) {
            List<Row> rows = rows();
            long begin = System.nanoTime();
            store.record(round, rows);
            mostBytes = Math.max(mostBytes, store.bytes());
            store.compact();
            long took = System.nanoTime() - begin;
            totalNanos += took;
            slowestNanos = Math.max(slowestNanos, took);
        }
    }

    private void read(HistoryStore store, String name, int rounds) throws IOException {
        double[] millis = new double[11];
        int step = 0;
        for (int i = 0; i < millis.length; i++) {
            long begin = System.nanoTime();
            HistoryStore.Found found =
                    store.read(List.of(key(random.nextInt(given.number(0)))), new Span(round - rounds, rounds), 1);
            millis[i] = (System.nanoTime() - begin) / 1e6;
            step = found.step();
            if (found.rows().get(0).points().size() * step < rounds) {
                throw new IllegalStateException("the budget does not hold " + name);
            }
        }
        System.out.printf(
                Locale.ROOT,
                "reading %s of an app: %.0f ms, steps of %d s%n",
                name,
                Result.median(millis),
                step * Span.ROUND_SECONDS);
    }

    private static String key(int app) {
        return Row.service("/team-" + app % 40 + "/service-" + Integer.toHexString(app * 0x9E3779B9));
    }

    private List<Row> rows() {
        List<Tally> nodes = Stream.generate(Tally::new).limit(given.number(2)).toList();
        List<Row> rows = new ArrayList<>();
        for (int app = 0; app < given.number(0); app++) {
            Tally service = new Tally();
            for (int task = 0; task < given.number(1); task++) {
                addTask(List.of(service, nodes.get((app * given.number(1) + task) % nodes.size())), 1 + app % 7);
            }
            rows.add(service.row(key(app), round));
        }
        for (int node = 0; node < nodes.size(); node++) {
            rows.add(nodes.get(node).row(Row.node("S" + node), round));
        }
        return rows;
    }

    private void addTask(List<Tally> tallies, long size) {
        long limit = size << 28;
        double cpus = random.nextDouble(0.25 * size);
        long memory = (long) (limit * random.nextDouble(0.55, 0.6));
        long requests = random.nextLong(100 * size, 200 * size);
        long errors = random.nextInt(3);
        long millis = random.nextLong(10 * requests, 40 * requests);
        for (Tally tally : tallies) {
            tally.task(cpus, memory, limit);
            tally.traffic(requests, errors, millis, Span.ROUND_SECONDS);
            tally.add(Field.CPU_BOOKED, 250 * size);
            tally.add(Field.MEMORY_BOOKED, limit / Field.MEMORY_UNIT);
            List.of(Field.RUNNING, Field.READY, Field.WANTED).forEach(field -> tally.add(field, 1));
        }
    }
}
