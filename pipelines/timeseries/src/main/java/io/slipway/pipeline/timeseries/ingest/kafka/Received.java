package io.slipway.pipeline.timeseries.ingest.kafka;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/**
 * What the sink keeps of a message until its rows are stored, in case it becomes a dead letter. A consumer's record
 * holds a dozen objects and the buffer of its whole batch, which every garbage collection would copy.
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record Received(String topic, int partition, long offset, long timestamp, byte @Nullable [] value) {
    static Received of(ConsumerRecord<byte[], byte[]> message) {
        return new Received(
                message.topic(), message.partition(), message.offset(), message.timestamp(), message.value());
    }

    /** Where it is in Kafka. */
    String origin() {
        return topic + "-" + partition + "@" + offset;
    }

    int sizeBytes() {
        return value == null ? 0 : value.length;
    }

    Received withoutValue() {
        return new Received(topic, partition, offset, timestamp, null);
    }
}
