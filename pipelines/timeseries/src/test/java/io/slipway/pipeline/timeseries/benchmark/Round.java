package io.slipway.pipeline.timeseries.benchmark;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.slipway.pipeline.timeseries.cassandra.PointStore;
import io.slipway.pipeline.timeseries.cassandra.StoreAddress;
import io.slipway.pipeline.timeseries.core.Parsed;
import io.slipway.pipeline.timeseries.core.StoredPoint;
import io.slipway.pipeline.timeseries.kafka.Sink;
import io.slipway.pipeline.timeseries.kafka.Source;
import io.slipway.pipeline.timeseries.kafka.TopicAddress;
import io.slipway.pipeline.timeseries.kafka.Topics;
import io.slipway.pipeline.timeseries.rows.Row;
import io.slipway.pipeline.timeseries.rows.RowReader;
import io.slipway.pipeline.timeseries.serving.ProgramStatus;
import io.slipway.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/**
 * One round: measures each part alone and the whole pipeline, on new topics.
 *
 * @param alone the keyspace for the store alone
 * @param together the keyspace for the whole pipeline
 * @param togetherFirst whether the whole pipeline is measured first
 */
record Round(
        Path folder,
        String kafka,
        StoreAddress alone,
        StoreAddress together,
        boolean togetherFirst,
        String name,
        Rows input) {
    private static final int IN_FLIGHT = 128;

    /** The default of the package's sink: a quarter of its heap. */
    private static final long GATHER_BYTES = 64L << 20;

    /** The memory of a source with the same heap. */
    private static final long SORT_BYTES = 85L << 20;

    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final long LOOK_NANOS = 20_000_000;

    /** The throughput in rows per second. */
    record Result(double producer, double consumer, double store, double endToEnd) {
        double limit() {
            return 1 / (1 / producer + 1 / consumer + 1 / store);
        }

        double ratio() {
            return endToEnd / limit();
        }

        String line(String round) {
            return String.format(
                    Locale.ROOT,
                    "%8s %,12.0f %,12.0f %,12.0f %,12.0f %,12.0f %7.2f",
                    round,
                    producer,
                    consumer,
                    store,
                    limit(),
                    endToEnd,
                    ratio());
        }
    }

    /**
     * The throughput of the whole pipeline.
     *
     * @param delayMs the time from sending a row until Cassandra has it, for 99 % of the rows of the slowest ten seconds
     */
    record Pipeline(double rowsPerSecond, long delayMs) {}

    Result run() throws Exception {
        double before = togetherFirst ? pipeline(0).rowsPerSecond() : 0;
        create("alone");
        Quiet.await();
        double produced = produce();
        Quiet.await();
        double consumed = consume();
        empty(alone);
        double stored = write();
        return new Result(
                produced, consumed, stored, togetherFirst ? before : pipeline(0).rowsPerSecond());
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
        InetSocketAddress node = store.contactPoints().get(0);
        try (CqlSession session = CqlSession.builder()
                .addContactPoint(new InetSocketAddress(node.getHostString(), node.getPort()))
                .withLocalDatacenter(store.datacenter())
                .build()) {
            session.execute(SimpleStatement.newInstance("TRUNCATE " + store.keyspace() + ".points")
                    .setTimeout(PATIENCE));
        }
        Quiet.await();
    }

    private double produce() {
        var config = new HashMap<String, Object>();
        config.put("bootstrap.servers", kafka);
        config.put("acks", "all");
        config.put("linger.ms", 10);
        config.put("batch.size", 128 * 1024);
        config.put("compression.type", "lz4");
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new ByteArraySerializer())) {
            producer.partitionsFor(address("alone").topic());
            var failure = new AtomicReference<@Nullable Throwable>();
            long start = System.nanoTime();
            for (Rows.Message message : input.messages()) {
                var record = new ProducerRecord<>(address("alone").topic(), message.key(), message.bytes());
                record.headers().add("version", new byte[Long.BYTES]);
                producer.send(record, (metadata, error) -> failure.compareAndSet(null, error));
            }
            producer.flush();
            return rateUnless(failure, start);
        }
    }

    private double consume() {
        Map<String, Object> config = Map.of(
                "bootstrap.servers",
                kafka,
                "group.id",
                name,
                "auto.offset.reset",
                "earliest",
                "max.poll.records",
                5000);
        try (var consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(address("alone").topic()));
            int read = 0;
            long start = 0;
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            while (read < input.messages().size()) {
                if (System.nanoTime() > deadline) {
                    throw new IllegalStateException("read " + read + " messages of "
                            + input.messages().size() + " in " + PATIENCE.toMinutes() + " minutes");
                }
                int count = consumer.poll(Duration.ofMillis(100)).count();
                // The measurement starts with the first rows, after joining the group.
                start = read == 0 && count > 0 ? System.nanoTime() : start;
                read += count;
            }
            return rate(start);
        }
    }

    private double write() throws InterruptedException {
        try (PointStore points = PointStore.open(alone)) {
            var permits = new Semaphore(IN_FLIGHT);
            var failure = new AtomicReference<@Nullable Throwable>();
            long start = System.nanoTime();
            for (List<StoredPoint> batch : input.batches()) {
                permits.acquire();
                points.write(batch).whenComplete((done, error) -> {
                    if (error != null) {
                        failure.set(error);
                    }
                    permits.release();
                });
            }
            permits.acquire(IN_FLIGHT);
            return rateUnless(failure, start);
        }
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
                    new Sink.Plan(topics, name + "-together", 100, IN_FLIGHT, GATHER_BYTES),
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
        long all = (long) sink.counters().get("pointsStored") + input.points().size();
        var started = new AtomicLong();
        CompletableFuture<Void> sending = CompletableFuture.runAsync(() -> send(source, started));
        long delay = 0;
        for (Map<String, Object> counters = sink.counters();
                (long) counters.get("pointsStored") < all && !sending.isCompletedExceptionally();
                counters = sink.counters()) {
            delay = Math.max(delay, (long) counters.get("delayMs"));
            LockSupport.parkNanos(LOOK_NANOS);
        }
        sending.join();
        return new Pipeline(rate(started.get()), delay);
    }

    private void send(Source source, AtomicLong started) {
        try {
            source.send(reader(started));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Rows that are already parsed. The measurement starts after the last is read, before the first is sent. */
    private RowReader reader(AtomicLong started) {
        Iterator<io.slipway.pipeline.timeseries.core.Point> points =
                input.points().iterator();
        return new RowReader() {
            @Override
            public @Nullable Row next() {
                if (points.hasNext()) {
                    return new Row(1, new byte[0], new Parsed.Valid(points.next()));
                }
                started.set(System.nanoTime());
                return null;
            }

            @Override
            public void close() {}
        };
    }

    private double rateUnless(AtomicReference<@Nullable Throwable> failure, long startNanos) {
        if (failure.get() != null) {
            throw new IllegalStateException("a write failed", failure.get());
        }
        return rate(startNanos);
    }

    private double rate(long startNanos) {
        return input.points().size() * 1e9 / (System.nanoTime() - startNanos);
    }
}
