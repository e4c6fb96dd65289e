package io.slipway.pipeline.timeseries.ingest.kafka;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jspecify.annotations.Nullable;

/** Reads the newest dead letters of a pipeline. */
public final class DeadLetters {
    /** The maximum number of letters in one response. */
    public static final int MAX_LETTERS = 1000;

    /** The maximum length of a letter's text in a response. */
    private static final int MAX_TEXT = 2000;

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final int MAX_POLLS = 50;

    private DeadLetters() {}

    /**
     * Returns the newest letters first: time, origin of the row, reason, and the row itself.
     *
     * @throws KafkaUnavailableException if Kafka does not respond in time
     */
    public static List<Map<String, Object>> newest(TopicAddress address, int count) {
        Map<String, Object> config = address.clientSettings();
        config.put(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, (int) TIMEOUT.toMillis());
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new ByteArrayDeserializer())) {
            List<TopicPartition> partitions = consumer.partitionsFor(address.deadLetters()).stream()
                    .map(info -> new TopicPartition(info.topic(), info.partition()))
                    .toList();
            Map<TopicPartition, Long> starts = consumer.beginningOffsets(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            consumer.assign(partitions);
            ends.forEach((partition, end) ->
                    consumer.seek(partition, Math.max(starts.getOrDefault(partition, 0L), end - count)));
            List<ConsumerRecord<String, byte[]>> letters = new ArrayList<>();
            int polls = 0;
            while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
                if (polls++ == MAX_POLLS) {
                    throw KafkaUnavailableException.of(
                            "cannot read topic " + address.deadLetters(),
                            new KafkaException("no response within " + TIMEOUT.toSeconds() + " s"));
                }
                consumer.poll(TIMEOUT.dividedBy(MAX_POLLS)).forEach(letters::add);
            }
            return letters.stream()
                    .sorted(Comparator.<ConsumerRecord<String, byte[]>>comparingLong(ConsumerRecord::timestamp)
                            .thenComparingLong(ConsumerRecord::offset)
                            .reversed())
                    .limit(count)
                    .map(DeadLetters::toJson)
                    .toList();
        } catch (KafkaException e) {
            throw KafkaUnavailableException.of("cannot read topic " + address.deadLetters(), e);
        }
    }

    private static Map<String, Object> toJson(ConsumerRecord<String, byte[]> letter) {
        Map<String, Object> toJson = new LinkedHashMap<>();
        toJson.put("timestamp", letter.timestamp());
        toJson.put("program", header(letter, "program"));
        toJson.put("origin", header(letter, "origin"));
        toJson.put("reason", header(letter, "reason"));
        byte @Nullable [] bytes = letter.value();
        String text = bytes == null ? "" : new String(bytes, StandardCharsets.UTF_8);
        toJson.put("text", text.length() > MAX_TEXT ? text.substring(0, MAX_TEXT) + "..." : text);
        return toJson;
    }

    private static String header(ConsumerRecord<String, byte[]> letter, String name) {
        Header header = letter.headers().lastHeader(name);
        return header == null ? "" : new String(header.value(), StandardCharsets.UTF_8);
    }
}
