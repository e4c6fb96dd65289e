package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;

/** Writes numbers to a topic with {@code acks=all} until it is closed, some hundred per second. */
final class KafkaWriter implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(5);
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final String topic;
    private final Map<String, String> security;
    private final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();
    private final Queue<Exception> failures = new ConcurrentLinkedQueue<>();
    private final Thread thread;

    /** @param bootstrap addresses of brokers */
    KafkaWriter(String bootstrap, String topic) {
        this(bootstrap, topic, Map.of());
    }

    /** @param security the client's settings for a login and TLS */
    KafkaWriter(String bootstrap, String topic, Map<String, String> security) {
        this.topic = topic;
        this.security = security;
        KafkaProducer<Integer, Integer> producer = new KafkaProducer<>(
                secured(Map.of(
                        "bootstrap.servers",
                        bootstrap,
                        "acks",
                        "all",
                        "max.block.ms",
                        Long.toString(LIMIT.toMillis()),
                        "delivery.timeout.ms",
                        Long.toString(2 * LIMIT.toMillis()))),
                new IntegerSerializer(),
                new IntegerSerializer());
        thread = new Thread(() -> write(producer), "kafka-writer");
        thread.setDaemon(true);
        thread.start();
    }

    private Map<String, Object> secured(Map<String, String> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.putAll(security);
        return all;
    }

    private void write(KafkaProducer<Integer, Integer> producer) {
        try (producer) {
            for (int number = 0; !Thread.currentThread().isInterrupted(); number++) {
                int value = number;
                producer.send(new ProducerRecord<>(topic, value, value), (metadata, failure) -> {
                    if (failure == null) {
                        acknowledged.add(value);
                    } else {
                        failures.add(failure);
                    }
                });
                LockSupport.parkNanos(PAUSE.toNanos());
            }
            Thread.interrupted(); // or closing would not wait for the last records
        } catch (RuntimeException e) {
            failures.add(e);
        }
    }

    /** Waits until another record is acknowledged, so that the brokers are known to serve. */
    void awaitProgress() {
        int before = acknowledged.size();
        Slipway.await("a record to be acknowledged", LIMIT, () -> acknowledged.size() > before ? true : null);
    }

    /** Ends the writer and checks that each record was acknowledged and is there. */
    void assertNothingWasLost(String bootstrap) {
        close();
        assertThat(failures).isEmpty();
        Set<Integer> missing = new TreeSet<>(acknowledged);
        missing.removeAll(stored(bootstrap));
        assertThat(acknowledged).isNotEmpty();
        assertThat(missing).as("acknowledged records that are lost").isEmpty();
    }

    private Set<Integer> stored(String bootstrap) {
        Set<Integer> stored = new TreeSet<>();
        try (KafkaConsumer<Integer, Integer> consumer = new KafkaConsumer<>(
                secured(Map.of("bootstrap.servers", bootstrap)),
                new IntegerDeserializer(),
                new IntegerDeserializer())) {
            List<TopicPartition> partitions = consumer.partitionsFor(topic, LIMIT).stream()
                    .map(info -> new TopicPartition(topic, info.partition()))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions, LIMIT);
            long end = System.nanoTime() + LIMIT.toNanos();
            while (ends.entrySet().stream().anyMatch(each -> consumer.position(each.getKey()) < each.getValue())
                    && System.nanoTime() < end) {
                consumer.poll(Duration.ofMillis(300)).forEach(each -> stored.add(each.value()));
            }
        }
        return stored;
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join(TimeUnit.MINUTES.toMillis(5));
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
