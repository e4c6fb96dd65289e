package io.slipway.pipeline.timeseries.benchmark;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.slipway.pipeline.timeseries.http.ProgramStatus;
import io.slipway.pipeline.timeseries.ingest.files.formats.RowReader;
import io.slipway.pipeline.timeseries.ingest.files.mapping.Format;
import io.slipway.pipeline.timeseries.ingest.kafka.Sink;
import io.slipway.pipeline.timeseries.ingest.kafka.Source;
import io.slipway.pipeline.timeseries.ingest.kafka.TopicAddress;
import io.slipway.pipeline.timeseries.ingest.kafka.Topics;
import io.slipway.pipeline.timeseries.storage.cassandra.PointStore;
import io.slipway.pipeline.timeseries.storage.cassandra.StoreAddress;
import io.slipway.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * One round: measures the pipeline and the {@link PlainPipeline} from a file to stored rows, on new topics.
 *
 * @param alone the keyspace for the plain pipeline
 * @param together the keyspace for the pipeline
 * @param togetherFirst whether the pipeline is measured first
 */
record Round(
        Path folder,
        String kafka,
        StoreAddress alone,
        StoreAddress together,
        boolean togetherFirst,
        String name,
        Rows input) {
    static final int IN_FLIGHT = 128;
    static final int BATCH = 100;

    /** The default of the package's sink: a quarter of its heap. */
    private static final long GATHER_BYTES = 64L << 20;

    /** The memory of a source with the same heap. */
    private static final long SORT_BYTES = 85L << 20;

    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final long LOOK_NANOS = 20_000_000;

    record Result(Stopwatch.Figures pipeline, Stopwatch.Figures plain) {
        double ratio() {
            return pipeline.rowsPerSecond() / plain.rowsPerSecond();
        }

        String line(String round) {
            return String.format(
                    Locale.ROOT, "%8s %s; plain %s; ratio %.2f", round, pipeline.text(), plain.text(), ratio());
        }
    }

    /**
     * @param delayMs the time from sending a row until Cassandra has it, for 99 % of the rows of the slowest ten
     * seconds
     */
    record Pipeline(Stopwatch.Figures figures, long delayMs) {}

    Result run() throws Exception {
        if (togetherFirst) {
            return new Result(pipeline(0).figures(), plain());
        }
        Stopwatch.Figures plain = plain();
        return new Result(pipeline(0).figures(), plain);
    }

    Stopwatch.Figures plain() throws InterruptedException {
        create("alone");
        empty(alone);
        try (CqlSession session = connect(alone)) {
            return new PlainPipeline(session, alone.keyspace()).run(kafka, address("alone"), input);
        }
    }

    private static CqlSession connect(StoreAddress store) {
        InetSocketAddress node = store.contactPoints().get(0);
        return CqlSession.builder()
                .addContactPoint(new InetSocketAddress(node.getHostString(), node.getPort()))
                .withLocalDatacenter(store.datacenter())
                .build();
    }

    private TopicAddress address(String use) {
        return new TopicAddress(kafka, name + "-" + use, name + "-" + use + "-dead-letters", 4, 1);
    }

    private void create(String use) {
        Await.despiteErrors("the topics are there", Duration.ofMinutes(3), () -> {
            try (var topics = new Topics(address(use))) {
                topics.create();
                return true;
            }
        });
    }

    /** Otherwise Cassandra would merge the rows of earlier rounds meanwhile, more in one keyspace than the other. */
    private static void empty(StoreAddress store) {
        try (CqlSession session = connect(store)) {
            session.execute(SimpleStatement.newInstance(PlainPipeline.TABLE.formatted(store.keyspace()))
                    .setTimeout(PATIENCE));
            for (String table : List.of("plain_points", "chunk_manifests", "chunk_log", "chunk_blocks")) {
                session.execute(SimpleStatement.newInstance("TRUNCATE " + store.keyspace() + "." + table)
                        .setTimeout(PATIENCE));
            }
        }
        Quiet.await();
    }

    /** @param perSecond the maximum number of rows per second; 0 for no limit */
    Pipeline pipeline(int perSecond) throws Exception {
        return pipeline(perSecond, () -> false);
    }

    /**
     * Sends all rows through the pipeline, and again as long as {@code again} says so.
     *
     * @return the result of the last pass
     */
    Pipeline pipeline(int perSecond, BooleanSupplier again) throws Exception {
        create("together");
        empty(together);
        TopicAddress topics = address("together");
        var vitals = new ProgramStatus("sink", InstantSource.system());
        try (PointStore points = PointStore.open(together);
                var source = new Source(
                        new Source.Plan(topics, "rows", perSecond, 0, folder, SORT_BYTES), InstantSource.system())) {
            var sink = new Sink(
                    new Sink.Plan(topics, name + "-together", BATCH, IN_FLIGHT, GATHER_BYTES),
                    points,
                    InstantSource.system(),
                    vitals);
            var thread = new Thread(sink::run, "sink");
            thread.start();
            Await.despiteErrors(
                    "the sink has its partitions",
                    Duration.ofMinutes(1),
                    () -> ((List<?>) sink.counters().get("partitions")).size() == 4);
            Pipeline result = pass(source, sink);
            while (again.getAsBoolean()) {
                result = pass(source, sink);
            }
            sink.stop();
            thread.join();
            return result;
        }
    }

    private Pipeline pass(Source source, Sink sink) {
        long all = (long) sink.counters().get("pointsStored") + input.count();
        Stopwatch watch = Stopwatch.start();
        CompletableFuture<Void> sending = CompletableFuture.runAsync(() -> send(source));
        long delay = 0;
        for (Map<String, Object> counters = sink.counters();
                (long) counters.get("pointsStored") < all && !sending.isCompletedExceptionally();
                counters = sink.counters()) {
            delay = Math.max(delay, (long) counters.get("delayMs"));
            LockSupport.parkNanos(LOOK_NANOS);
        }
        sending.join();
        return new Pipeline(watch.after(input.count()), delay);
    }

    private void send(Source source) {
        try (RowReader rows = Format.AUTO.open(Files.newInputStream(input.file()))) {
            source.send(rows);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
