package io.slipway.pipeline.timeseries.benchmark;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchType;
import com.datastax.oss.driver.api.core.cql.BatchableStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import io.slipway.pipeline.timeseries.ingest.kafka.TopicAddress;
import io.slipway.pipeline.timeseries.model.Layouts;
import io.slipway.pipeline.timeseries.model.Parsed;
import io.slipway.pipeline.timeseries.model.PointJson;
import io.slipway.pipeline.timeseries.model.StoredPoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * The reference: what an engineer would write for one file. A producer sends its lines unread. A consumer writes a
 * row for each point with the DataStax driver, in unlogged batches of one partition. It does not check or sort the
 * file, and keeps no index and no offsets. Used once.
 */
final class PlainPipeline {
    /** With the name of the keyspace as {@code %s}. */
    static final String TABLE = """
            CREATE TABLE IF NOT EXISTS %s.plain_points (series text, bucket timestamp, at timestamp, detail text,
              value decimal, PRIMARY KEY ((series, bucket), at, detail))
            WITH compaction = {'class': 'TimeWindowCompactionStrategy', 'compaction_window_unit': 'DAYS',
              'compaction_window_size': 7}""";

    private final Semaphore permits = new Semaphore(Round.IN_FLIGHT);
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private final CqlSession session;
    private final PreparedStatement insert;

    PlainPipeline(CqlSession session, String keyspace) {
        this.session = session;
        this.insert = session.prepare(
                "INSERT INTO " + keyspace + ".plain_points (series, bucket, at, detail, value) VALUES (?, ?, ?, ?, ?)");
    }

    Stopwatch.Figures run(String kafka, TopicAddress topics, Rows input) throws InterruptedException {
        Map<String, Object> sending = Map.of(
                "bootstrap.servers",
                kafka,
                "acks",
                "all",
                "linger.ms",
                10,
                "batch.size",
                128 * 1024,
                "compression.type",
                "lz4");
        Map<String, Object> reading =
                Map.of("bootstrap.servers", kafka, "auto.offset.reset", "earliest", "max.poll.records", 5000);
        try (var producer = new KafkaProducer<>(sending, new ByteArraySerializer(), new ByteArraySerializer());
                var consumer = new KafkaConsumer<>(reading, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(producer.partitionsFor(topics.topic()).stream()
                    .map(one -> new TopicPartition(one.topic(), one.partition()))
                    .toList());
            consumer.assignment().forEach(consumer::position);
            Stopwatch watch = Stopwatch.start();
            CompletableFuture.runAsync(() -> produce(producer, topics.topic(), input))
                    .whenComplete(this::note);
            consume(consumer, input.count());
            permits.acquire(Round.IN_FLIGHT);
            if (failure.get() != null) {
                throw new IllegalStateException("a write has failed", failure.get());
            }
            return watch.after(input.count());
        }
    }

    private void note(@Nullable Object result, @Nullable Throwable error) {
        if (error != null) {
            failure.set(error);
        }
    }

    private void produce(KafkaProducer<byte[], byte[]> producer, String topic, Rows input) {
        try (Stream<String> lines = Files.lines(input.file())) {
            lines.forEach(line ->
                    producer.send(new ProducerRecord<>(topic, line.getBytes(StandardCharsets.UTF_8)), this::note));
            producer.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void consume(KafkaConsumer<byte[], byte[]> consumer, int rows) throws InterruptedException {
        Map<String, List<BatchableStatement<?>>> open = new HashMap<>();
        int read = 0;
        while (read < rows && failure.get() == null) {
            for (var record : consumer.poll(Duration.ofMillis(100))) {
                StoredPoint point =
                        StoredPoint.of(((Parsed.Valid) PointJson.decode(record.value())).point(), Layouts.DEFAULTS);
                String partition = point.series() + point.bucket().startMs();
                List<BatchableStatement<?>> batch = open.computeIfAbsent(partition, any -> new ArrayList<>());
                batch.add(insert.bind(
                        point.series(),
                        Instant.ofEpochMilli(point.bucket().startMs()),
                        Instant.ofEpochMilli(point.atMs()),
                        point.detail(),
                        point.value().asDecimal()));
                if (batch.size() == Round.BATCH) {
                    write(open.remove(partition));
                }
                read++;
            }
        }
        for (List<BatchableStatement<?>> batch : open.values()) {
            write(batch);
        }
    }

    private void write(List<BatchableStatement<?>> batch) throws InterruptedException {
        permits.acquire();
        session.executeAsync(
                        BatchStatement.newInstance(BatchType.UNLOGGED, batch).setTimeout(Duration.ofMinutes(1)))
                .whenComplete(this::note)
                .whenComplete((done, error) -> permits.release());
    }
}
