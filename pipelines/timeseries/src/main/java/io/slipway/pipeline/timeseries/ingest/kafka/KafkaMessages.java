package io.slipway.pipeline.timeseries.ingest.kafka;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/** Creates the pipeline's producers, versions of messages, and dead letters. */
final class KafkaMessages {
    /** Longer reasons are truncated. */
    private static final int MAX_REASON = 1000;

    private static final String VERSION = "version";

    /** The tolerated difference between clocks. */
    private static final long MAX_CLOCK_SKEW_MS = 60 * 60 * 1000;

    private KafkaMessages() {}

    /** Creates a producer that keeps the order, waits for all in-sync replicas, and retries forever. */
    static KafkaProducer<byte[], byte[]> producer(TopicAddress address) {
        Map<String, Object> config = address.clientSettings();
        config.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
        config.put(ProducerConfig.ACKS_CONFIG, "all");
        config.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, Integer.MAX_VALUE);
        config.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, Long.MAX_VALUE);
        config.put(ProducerConfig.LINGER_MS_CONFIG, 50);
        config.put(ProducerConfig.BATCH_SIZE_CONFIG, 128 * 1024);
        config.put(ProducerConfig.COMPRESSION_TYPE_CONFIG, "lz4");
        return new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
    }

    /**
     * Sets the version of a message: of several points for the same subject, the one with the highest version counts.
     */
    static void setVersion(Headers headers, long us) {
        headers.add(VERSION, ByteBuffer.allocate(Long.BYTES).putLong(0, us).array());
    }

    /** The version of a message, by default its timestamp. Versions in the future are replaced by the present time. */
    static long version(ConsumerRecord<?, ?> message, long nowMs) {
        Header header = message.headers().lastHeader(VERSION);
        long us = header != null && header.value() != null && header.value().length == Long.BYTES
                ? ByteBuffer.wrap(header.value()).getLong()
                : message.timestamp() * 1000;
        return us > 0 && us < (nowMs + MAX_CLOCK_SKEW_MS) * 1000 ? us : nowMs * 1000;
    }

    /**
     * Creates a dead letter.
     *
     * @param origin where the bytes were found; also the key, so that duplicates can be recognised
     */
    static ProducerRecord<byte[], byte[]> deadLetter(
            TopicAddress address, String program, String origin, String reason, byte @Nullable [] bytes) {
        var letter = new ProducerRecord<byte[], byte[]>(
                address.deadLetters(), origin.getBytes(StandardCharsets.UTF_8), bytes);
        Map.of(
                        "reason", reason.length() > MAX_REASON ? reason.substring(0, MAX_REASON) : reason,
                        "origin", origin,
                        "program", program)
                .forEach((name, text) -> letter.headers().add(name, text.getBytes(StandardCharsets.UTF_8)));
        return letter;
    }
}
