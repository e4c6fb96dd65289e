package io.slipway.universe.kafka.console;

import io.slipway.client.json.Json;
import io.slipway.runtime.time.Clock;
import io.slipway.universe.discovery.console.ConsoleCommand;
import io.slipway.universe.kafka.access.BrokerConnection;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Connects the commands for records to this node's broker. Their buffers are small: they share its heap. */
public final class TopicConsole implements ConsoleCommand {
    private static final Map<String, Object> READING = Map.of(
            "allow.auto.create.topics",
            false,
            "auto.offset.reset",
            "earliest",
            "isolation.level",
            "read_committed",
            "max.poll.records",
            16,
            "fetch.max.bytes",
            1 << 20);
    private static final Map<String, Object> WRITING =
            Map.of("buffer.memory", 2L * RecordWriter.LINE_MAX, "delivery.timeout.ms", 60_000);

    private final BrokerConnection broker;
    private final AtomicLong sessions = new AtomicLong();

    /** @param broker this node's own */
    public TopicConsole(BrokerConnection broker) {
        this.broker = broker;
    }

    @Override
    public int run(List<String> arguments, InputStream in, OutputStream out, PrintStream err) throws IOException {
        TopicRequest request = TopicRequest.parse(String.join("", arguments));
        String id = "slipway-console-" + sessions.incrementAndGet();
        try (Consumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                broker.clientSettings(id, READING), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            List<TopicPartition> partitions = partitions(consumer, request);
            if (!request.produces()) {
                new RecordReader(request, out, Clock.system()).read(consumer, partitions);
                return 0;
            }
        }
        try (Producer<byte[], byte[]> producer = new KafkaProducer<>(
                broker.clientSettings(id, WRITING), new ByteArraySerializer(), new ByteArraySerializer())) {
            long count = new RecordWriter(request, producer).write(in);
            String result = request.json()
                    ? Json.object()
                            .with("topic", request.topic())
                            .with("records", count)
                            .toString()
                    : "Wrote " + count + (count == 1 ? " record to " : " records to ") + request.topic() + ".";
            out.write((result + "\n").getBytes(StandardCharsets.UTF_8));
            return 0;
        }
    }

    /** Also asked before writing, where a mistyped name would create a topic. */
    private static List<TopicPartition> partitions(Consumer<?, ?> consumer, TopicRequest request) {
        int count = consumer.partitionsFor(request.topic()).size();
        if (count == 0) {
            throw new IllegalArgumentException("there is no topic '" + request.topic()
                    + "'; 'topic list' shows all, and 'topic create' adds one.");
        }
        if (request.partition() >= count) {
            throw new IllegalArgumentException(request.topic() + " has no partition " + request.partition()
                    + "; expected 0 to " + (count - 1) + ".");
        }
        return IntStream.range(0, count)
                .filter(number -> request.partition() < 0 || number == request.partition())
                .mapToObj(number -> new TopicPartition(request.topic(), number))
                .toList();
    }
}
