package io.slipway.universe.kafka.operation;

import static io.slipway.universe.kafka.operation.KafkaAdmin.get;

import io.slipway.client.json.Json;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** How many messages of a topic a consumer group has not read yet, for the autoscaler. Changes nothing. */
final class ConsumerLag {
    private ConsumerLag() {}

    /** {@code {"lag":120,"partitions":3}} for the parameters {@code topic} and {@code group}. */
    static String report(Admin admin, Map<String, String> parameters) throws InterruptedException {
        String topic = parameters.getOrDefault("topic", "");
        String group = parameters.getOrDefault("group", "");
        if (group.isEmpty()) {
            throw new IllegalArgumentException("the parameter group is missing; expected ?topic=TOPIC&group=GROUP");
        }
        List<TopicPartition> partitions = partitions(admin, topic);
        // First, so that no committed offset is after the newest one.
        Map<TopicPartition, OffsetAndMetadata> committed =
                get(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
        Map<TopicPartition, Long> oldest = offsets(admin, partitions, OffsetSpec.earliest());
        Map<TopicPartition, Long> newest = offsets(admin, partitions, OffsetSpec.latest());
        long lag = 0;
        for (TopicPartition partition : partitions) {
            OffsetAndMetadata read = committed.get(partition);
            lag += of(
                    oldest.getOrDefault(partition, 0L),
                    newest.getOrDefault(partition, 0L),
                    read == null ? OptionalLong.empty() : OptionalLong.of(read.offset()));
        }
        return Json.object()
                .with("lag", lag)
                .with("partitions", partitions.size())
                .toString();
    }

    /**
     * The lag in one partition. Before its first commit, nobody knows whether a group starts with the oldest message or
     * the newest. A lag of 1 starts a consumer, and its commit tells.
     */
    static long of(long oldest, long newest, OptionalLong committed) {
        return committed.isPresent()
                ? Math.max(0, newest - Math.max(oldest, committed.getAsLong()))
                : Math.min(1, Math.max(0, newest - oldest));
    }

    /** @throws IllegalArgumentException if there is no such topic */
    static List<TopicPartition> partitions(Admin admin, String topic) throws InterruptedException {
        if (!get(admin.listTopics().names()).contains(topic)) {
            throw new IllegalArgumentException("there is no topic '" + topic + "'");
        }
        return Objects.requireNonNull(get(admin.describeTopics(List.of(topic)).allTopicNames())
                        .get(topic))
                .partitions()
                .stream()
                .map(one -> new TopicPartition(topic, one.partition()))
                .toList();
    }

    static Map<TopicPartition, Long> offsets(Admin admin, List<TopicPartition> partitions, OffsetSpec which)
            throws InterruptedException {
        Map<TopicPartition, OffsetSpec> asked = new HashMap<>();
        partitions.forEach(partition -> asked.put(partition, which));
        Map<TopicPartition, Long> offsets = new HashMap<>();
        get(admin.listOffsets(asked).all()).forEach((partition, found) -> offsets.put(partition, found.offset()));
        return offsets;
    }
}
