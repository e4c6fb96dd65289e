package io.slipway.pipeline.timeseries.storage;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchType;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Statement;
import io.slipway.pipeline.timeseries.benchmark.PipelineBenchmark;
import io.slipway.pipeline.timeseries.model.Points;
import io.slipway.pipeline.timeseries.model.Value;
import io.slipway.pipeline.timeseries.model.Writes;
import io.slipway.pipeline.timeseries.storage.blocks.BlockWriter;
import io.slipway.pipeline.timeseries.storage.blocks.Page;
import io.slipway.pipeline.timeseries.testing.CassandraServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Three ways to put the same compressed points into Cassandra, with the time to write and to fetch them all. The points
 * are a year of 100 sensors, and 20 minutes of 10,000 counters.
 */
public final class LayoutBenchmark {
    private static final int PER_DAY = 288;
    private static final int ROUNDS = 3;

    private LayoutBenchmark() {}

    public static void main(String[] arguments) throws IOException {
        Path folder = Files.createTempDirectory("layout-benchmark-");
        try (var cassandra = new CassandraServer(folder, 384).start();
                CqlSession session = connect(cassandra.address().split(":"))) {
            session.execute(
                    "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
            session.execute("CREATE TABLE k.t (id text, part int, data blob, PRIMARY KEY (id, part))");
            for (int round = 1; round <= ROUNDS; round++) {
                System.out.println(round < ROUNDS ? "warm-up" : "result");
                compare(session, "sensors " + round, invent(13 * 100, 28 * PER_DAY));
                compare(session, "counters " + round, invent(10_000, 20));
            }
        } finally {
            PipelineBenchmark.delete(folder);
        }
    }

    private static CqlSession connect(String[] node) {
        return CqlSession.builder()
                .addContactPoint(new InetSocketAddress(node[0], Integer.parseInt(node[1])))
                .withLocalDatacenter("datacenter1")
                .withConfigLoader(DriverConfigLoader.programmaticBuilder()
                        .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, Duration.ofMinutes(1))
                        .build())
                .build();
    }

    /** The points of so many series in a bucket each. */
    private static List<Points> invent(int series, int count) {
        var random = new Random(1);
        return Stream.generate(() -> {
                    var points = new Points.Builder(count);
                    double value = 15;
                    for (int i = 0; i < count; i++) {
                        value += count < PER_DAY ? random.nextInt(100) : random.nextGaussian() * 0.15;
                        points.add(i * 300_000L, Value.of(Math.rint(value * 10) / 10), "", 0);
                    }
                    return points.build();
                })
                .limit(series)
                .toList();
    }

    private static void compare(CqlSession session, String name, List<Points> series) {
        long points = series.stream().mapToLong(Points::size).sum();
        measure(
                session,
                name + ", a row for each series and day",
                points,
                series.stream().map(one -> rows(one, PER_DAY)).toList());
        measure(
                session,
                name + ", a row for each series and bucket",
                points,
                series.stream().map(one -> rows(one, one.size())).toList());
        List<List<byte[]>> blocks = new ArrayList<>();
        var writer = new BlockWriter(false, blocks::add);
        for (int i = 0; i < series.size(); i++) {
            writer.add("site=s" + i, series.get(i));
        }
        writer.finish();
        measure(session, name + ", blocks of many series", points, blocks);
    }

    private static List<byte[]> rows(Points points, int perRow) {
        return IntStream.iterate(0, from -> from < points.size(), from -> from + perRow)
                .mapToObj(from -> points.slice(from, Math.min(points.size(), from + perRow)))
                .map(some -> Page.write(some, new int[] {some.size()}))
                .toList();
    }

    private static void measure(CqlSession session, String name, long points, List<List<byte[]>> partitions) {
        PreparedStatement insert = session.prepare("INSERT INTO k.t (id, part, data) VALUES (?, ?, ?)");
        PreparedStatement select = session.prepare("SELECT data FROM k.t WHERE id = ?");
        long writeMs = timeMs(
                session,
                partitions.size(),
                id -> BatchStatement.newInstance(
                        BatchType.UNLOGGED,
                        IntStream.range(0, partitions.get(id).size())
                                .mapToObj(part -> insert.bind(
                                        name + id,
                                        part,
                                        ByteBuffer.wrap(partitions.get(id).get(part))))
                                .toArray(BoundStatement[]::new)));
        long readMs = timeMs(session, partitions.size(), id -> select.bind(name + id));
        double bytes = partitions.stream()
                .flatMap(List::stream)
                .mapToDouble(row -> row.length)
                .sum();
        System.out.printf(
                Locale.ROOT,
                "  %-46s %5.2f bytes/point, written in %,6d ms, fetched in %,6d ms%n",
                name,
                bytes / points,
                writeMs,
                readMs);
    }

    private static long timeMs(CqlSession session, int count, IntFunction<Statement<?>> statement) {
        long startNanos = System.nanoTime();
        Writes.all(IntStream.range(0, count)
                        .<Supplier<CompletableFuture<?>>>mapToObj(id ->
                                () -> session.executeAsync(statement.apply(id)).toCompletableFuture())
                        .toList())
                .join();
        return (System.nanoTime() - startNanos) / 1_000_000;
    }
}
