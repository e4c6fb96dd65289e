package io.slipway.pipeline.timeseries.benchmark;

import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.pipeline.timeseries.storage.cassandra.Keyspace;
import io.slipway.pipeline.timeseries.storage.cassandra.Migrator;
import io.slipway.pipeline.timeseries.storage.cassandra.StoreAddress;
import io.slipway.pipeline.timeseries.testing.CassandraServer;
import io.slipway.pipeline.timeseries.testing.ChildProcess;
import io.slipway.pipeline.timeseries.testing.KafkaServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Times the pipeline from a file to stored rows, beside a {@link PlainPipeline}. Rounds alternate between starting with
 * the one and with the other. Each measurement starts when the servers are idle. The result is the median round. At the
 * end, rows are sent at half of its rate, and their delay is measured.
 *
 * <p>It measures a pipeline that has run for a while, see {@link Compilation}.
 */
public final class PipelineBenchmark {
    /** Passes of the reference that do not count, because it is not compiled yet. */
    private static final int PLAIN_WARM_UP = 3;

    private PipelineBenchmark() {}

    /** Arguments: {@code --rows N}, {@code --rounds N}, {@code --kind crimes|readings}, {@code --json}. */
    public static void main(String[] arguments) throws Exception {
        boolean json = List.of(arguments).contains("--json");
        var settings = new Settings(
                Arrays.stream(arguments).filter(a -> !a.equals("--json")).toArray(String[]::new), Map.of());
        int rows = settings.number("ROWS", 500_000, 1000, 5_000_000);
        int rounds = settings.number("ROUNDS", 3, 1, 99);
        Rows.Kind kind = settings.choice("KIND", Rows.Kind.READINGS, Rows.Kind::named, "crimes or readings");
        settings.check();
        System.setProperty(ChildProcess.OWN_SESSIONS, "true");
        Path folder = Files.createTempDirectory("pipeline-benchmark-");
        try (var cassandra = new CassandraServer(folder.resolve("cassandra"), 384);
                var kafka = new KafkaServer(folder.resolve("kafka"), 256)) {
            System.out.println("starting Kafka and Cassandra");
            cassandra.launch();
            kafka.start();
            cassandra.awaitUp();
            Rows input = Rows.invent(kind, rows, folder.resolve("rows.jsonl"));
            Round.Result median = median(measure(folder, kafka.address(), cassandra.address(), input, rounds));
            StoreAddress store = keyspace(cassandra.address(), "together");
            Round.Pipeline half = new Round(folder, kafka.address(), store, store, true, "half", input)
                    .pipeline((int) (median.pipeline().rowsPerSecond() / 2));
            report(kind, median, half, json);
        } finally {
            delete(folder);
        }
        System.exit(0);
    }

    private static List<Round.Result> measure(Path folder, String kafka, String cassandra, Rows input, int rounds)
            throws Exception {
        System.out.printf(
                Locale.ROOT, "%,d rows of about %d bytes%n", input.count(), Files.size(input.file()) / input.count());
        var results = new ArrayList<Round.Result>();
        // Each round writes the same rows again, to both.
        StoreAddress alone = keyspace(cassandra, "alone");
        StoreAddress together = keyspace(cassandra, "together");
        var compilation = new Compilation();
        Round.Pipeline unused =
                new Round(folder, kafka, alone, together, true, "warm-up", input).pipeline(0, compilation::continues);
        for (int i = 0; i < PLAIN_WARM_UP; i++) {
            new Round(folder, kafka, alone, together, true, "plain" + i, input).plain();
        }
        for (int i = 0; i < rounds; i++) {
            String name = "round" + i;
            boolean togetherFirst = i % 2 == 1;
            Round.Result result = new Round(folder, kafka, alone, together, togetherFirst, name, input).run();
            System.out.println(result.line(Integer.toString(i + 1)));
            results.add(result);
        }
        return results;
    }

    private static StoreAddress keyspace(String cassandra, String name) {
        var settings = new Settings(
                new String[] {"--cassandra-contact-points", cassandra, "--cassandra-keyspace", name}, Map.of());
        StoreAddress store = StoreAddress.from(settings);
        settings.check();
        try (Keyspace keyspace = Keyspace.open(store)) {
            new Migrator(keyspace, 1).migrate(new Migrator.Caller() {});
        }
        return store;
    }

    private static Round.Result median(List<Round.Result> results) {
        List<Round.Result> sorted = results.stream()
                .sorted(Comparator.comparingDouble(Round.Result::ratio))
                .toList();
        return sorted.get((sorted.size() - 1) / 2);
    }

    private static void report(Rows.Kind kind, Round.Result median, Round.Pipeline half, boolean json) {
        if (json) {
            System.out.printf(
                    Locale.ROOT,
                    "{\"name\":\"pipeline-%s\",\"value\":%.0f,\"unit\":\"rows/s\",\"against\":\"a plain"
                            + " consumer\",\"against_value\":%.0f,\"ratio\":%.3f,\"delay_ms\":%d}%n",
                    kind.label(),
                    median.pipeline().rowsPerSecond(),
                    median.plain().rowsPerSecond(),
                    median.ratio(),
                    half.delayMs());
        } else {
            System.out.printf(
                    Locale.ROOT,
                    "%s%n" + "At %,.0f rows/s, 99 %% of the rows can be queried within %,d ms%n",
                    median.line("median"),
                    half.figures().rowsPerSecond(),
                    half.delayMs());
        }
    }

    public static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }
}
