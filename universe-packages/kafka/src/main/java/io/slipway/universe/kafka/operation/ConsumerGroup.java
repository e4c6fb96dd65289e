package io.slipway.universe.kafka.operation;

import static io.slipway.universe.kafka.operation.KafkaAdmin.get;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** The members and offsets of a consumer group. */
record ConsumerGroup(ConsumerGroupDescription description, Map<TopicPartition, OffsetAndMetadata> committed) {
    /** Sorted; without the groups of other protocols, such as the workers of Kafka Connect. */
    static List<String> names(Admin admin) throws InterruptedException {
        return get(admin.listGroups(ListGroupsOptions.forConsumerGroups()).all()).stream()
                .map(GroupListing::groupId)
                .sorted()
                .toList();
    }

    /** The group in the parameter {@code group}, or in {@code group-hex}: questions take only some characters. */
    static ConsumerGroup named(Admin admin, Map<String, String> parameters) throws InterruptedException {
        String hex = parameters.get("group-hex");
        String name = hex == null
                ? TopicOperations.required(parameters, "group")
                : new String(HexFormat.of().parseHex(hex), StandardCharsets.UTF_8);
        if (!names(admin).contains(name)) {
            throw new IllegalArgumentException("there is no consumer group '" + name + "'; 'group list' shows all");
        }
        return read(admin, name);
    }

    static ConsumerGroup read(Admin admin, String name) throws InterruptedException {
        return new ConsumerGroup(
                Objects.requireNonNull(
                        get(admin.describeConsumerGroups(List.of(name)).all()).get(name)),
                get(admin.listConsumerGroupOffsets(name).partitionsToOffsetAndMetadata()));
    }

    String name() {
        return description.groupId();
    }

    /** In all partitions of its topics: one that was empty so far has no offset, but can have a lag. */
    List<Position> positions(Admin admin) throws InterruptedException {
        Set<String> topics = Stream.concat(
                        committed.keySet().stream(),
                        description.members().stream()
                                .flatMap(member -> member.assignment().topicPartitions().stream()))
                .map(TopicPartition::topic)
                .filter(get(admin.listTopics().names())::contains)
                .collect(Collectors.toSet());
        List<TopicPartition> partitions = get(admin.describeTopics(topics).allTopicNames()).values().stream()
                .flatMap(topic ->
                        topic.partitions().stream().map(one -> new TopicPartition(topic.name(), one.partition())))
                .toList();
        return Position.read(admin, partitions, committed);
    }
}
