package io.slipway.pipeline.timeseries.ingest.kafka;

import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sets up the sink's consumer, and resets its offsets. Kafka's own reset would skip deleted messages unnoticed. */
final class SinkConsumer {
    /** So few that they are still in the processor's cache when they are parsed. */
    static final int POLL_MESSAGES = 500;

    private static final Logger LOG = LoggerFactory.getLogger(SinkConsumer.class);

    /** Gets the offsets that Kafka has deleted unread; {@code until} is exclusive. */
    @FunctionalInterface
    interface Deleted {
        void accept(TopicPartition partition, long from, long until);
    }

    private SinkConsumer() {}

    static KafkaConsumer<byte[], byte[]> create(TopicAddress topics, String group) {
        Map<String, Object> config = topics.clientSettings();
        config.put(ConsumerConfig.GROUP_ID_CONFIG, group);
        config.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        config.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
        config.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        config.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, POLL_MESSAGES);
        // A fetch ends with the first message. An idle one holds up other requests to its broker for so long.
        config.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 2000);
        config.put(ConsumerConfig.METADATA_MAX_AGE_CONFIG, 30_000);
        return new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    /** Moves the consumer to offsets that exist. If Kafka does not answer, the next poll fails again. */
    static void moveIntoRange(Consumer<?, ?> consumer, OffsetOutOfRangeException problem, Deleted deleted) {
        if (problem instanceof LogTruncationException truncated
                && !truncated.divergentOffsets().isEmpty()) {
            truncated.divergentOffsets().forEach(consumer::seek);
            return;
        }
        try {
            consumer.beginningOffsets(problem.partitions()).forEach((partition, first) -> {
                long unread = problem.offsetOutOfRangePartitions().getOrDefault(partition, first);
                if (unread < first) {
                    deleted.accept(partition, unread, first);
                }
                consumer.seek(partition, first);
            });
        } catch (RetriableException e) {
            LOG.warn("cannot find out where {} begin, retrying: {}", problem.partitions(), e.getMessage());
        }
    }
}
