package io.slipway.installerchecks;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.slipway.testing.Await;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;

/** The users of a drill: requests through edge, and records for Kafka with {@code acks=all}. */
final class DrillLoad implements AutoCloseable {
    static final int EDGE_PORT = 10_080;
    static final String TOPIC = "orders";
    static final int PARTITIONS = 3;

    private static final int REQUEST_PAUSE_MILLIS = 50;
    private static final int RECORD_PAUSE_MILLIS = 200;
    private static final int CONNECT_MILLIS = 1500;
    private static final int ANSWER_MILLIS = 30_000;
    private static final Duration KAFKA_LIMIT = Duration.ofMinutes(4);

    /** @param recordsLost acknowledged at any time, and not in Kafka */
    record Counts(int requests, int requestsLost, int records, int recordsLost) {}

    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(2);
    private final Supplier<List<String>> edges;
    private final Supplier<String> brokers;
    private final KafkaProducer<Integer, Integer> producer;
    private final AtomicInteger requests = new AtomicInteger();
    private final AtomicInteger requestsLost = new AtomicInteger();
    private final AtomicInteger sent = new AtomicInteger();
    private final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();
    private int recordsCounted;

    /** @param edges the addresses at which edge may run */
    DrillLoad(Supplier<List<String>> edges, Supplier<String> brokers) {
        this.edges = edges;
        this.brokers = brokers;
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", brokers.get(), "acks", "all"),
                new IntegerSerializer(),
                new IntegerSerializer());
        var unusedRequests =
                threads.scheduleWithFixedDelay(this::request, 0, REQUEST_PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        var unusedRecords =
                threads.scheduleWithFixedDelay(this::produce, 0, RECORD_PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void request() {
        List<String> addresses = new ArrayList<>(edges.get());
        Collections.rotate(addresses, requests.incrementAndGet());
        String answer = get(addresses);
        if (!answer.endsWith("hello")) {
            requestsLost.incrementAndGet();
            System.out.println(Instant.now() + " lost a request: "
                    + answer.lines().findFirst().orElse("no answer"));
        }
    }

    /** Like a browser, it tries the next address only if it cannot connect. A request is never sent twice. */
    static String get(List<String> addresses) {
        for (String address : addresses) {
            Socket socket = new Socket();
            try (socket) {
                socket.connect(new InetSocketAddress(address, EDGE_PORT), CONNECT_MILLIS);
                socket.setSoTimeout(ANSWER_MILLIS);
                socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(US_ASCII));
                return new String(socket.getInputStream().readAllBytes(), US_ASCII).strip();
            } catch (IOException e) {
                if (socket.isConnected()) {
                    return address + ": " + e;
                }
            }
        }
        return "no edge accepts connections";
    }

    private void produce() {
        int number = sent.incrementAndGet();
        var unused = producer.send(new ProducerRecord<>(TOPIC, number, number), (where, failure) -> {
            if (failure == null) {
                acknowledged.add(number);
            }
        });
    }

    /** Returns what has happened since the last call, once Kafka has acknowledged another record. */
    Counts count() {
        int before = acknowledged.size();
        Await.value("Kafka to accept a record", KAFKA_LIMIT, () -> acknowledged.size() > before ? true : null);
        Set<Integer> missing = new HashSet<>(acknowledged);
        int records = missing.size() - recordsCounted;
        recordsCounted += records;
        missing.removeAll(stored());
        return new Counts(requests.getAndSet(0), requestsLost.getAndSet(0), records, missing.size());
    }

    private Set<Integer> stored() {
        Set<Integer> found = new HashSet<>();
        try (KafkaConsumer<Integer, Integer> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", brokers.get(), "auto.offset.reset", "earliest"),
                new IntegerDeserializer(),
                new IntegerDeserializer())) {
            List<TopicPartition> partitions = IntStream.range(0, PARTITIONS)
                    .mapToObj(number -> new TopicPartition(TOPIC, number))
                    .toList();
            consumer.assign(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions, KAFKA_LIMIT);
            Await.despiteErrors("all records to be read", KAFKA_LIMIT, () -> {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> found.add(record.value()));
                return partitions.stream().allMatch(partition -> consumer.position(partition) >= ends.get(partition));
            });
        }
        return found;
    }

    @Override
    public void close() {
        threads.shutdownNow();
        producer.close(Duration.ZERO);
    }
}
