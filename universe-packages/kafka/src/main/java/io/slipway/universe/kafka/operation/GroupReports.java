package io.slipway.universe.kafka.operation;

import io.slipway.client.Kafka;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.common.TopicPartition;

/** What the commands show about consumer groups and offsets, as JSON. Changes nothing. */
final class GroupReports {
    private GroupReports() {}

    static String all(Admin admin) throws InterruptedException {
        List<Kafka.Group> groups = new ArrayList<>();
        for (String name : ConsumerGroup.names(admin)) {
            ConsumerGroup group = ConsumerGroup.read(admin, name);
            groups.add(summary(group, group.positions(admin)));
        }
        return new Kafka.Groups(groups).json().toString();
    }

    static String one(Admin admin, Map<String, String> parameters) throws InterruptedException {
        ConsumerGroup group = ConsumerGroup.named(admin, parameters);
        List<Position> positions = group.positions(admin);
        List<Kafka.Member> members = new ArrayList<>();
        Map<TopicPartition, Kafka.Member> readers = new HashMap<>();
        for (MemberDescription member : group.description().members()) {
            Kafka.Member reader = new Kafka.Member(
                    member.consumerId(), member.clientId(), member.host().replaceFirst("^/", ""));
            members.add(reader);
            member.assignment().topicPartitions().forEach(partition -> readers.put(partition, reader));
        }
        List<Kafka.Assignment> partitions = positions.stream()
                .map(one -> new Kafka.Assignment(one.response(), Optional.ofNullable(readers.get(one.partition()))))
                .toList();
        return new Kafka.GroupDetails(summary(group, positions), members, partitions)
                .json()
                .toString();
    }

    /** The first and the next offset of each partition of a topic. */
    static String topic(Admin admin, Map<String, String> parameters) throws InterruptedException {
        List<TopicPartition> partitions = ConsumerLag.partitions(admin, parameters.getOrDefault("topic", ""));
        List<Kafka.Range> ranges = Position.read(admin, partitions, Map.of()).stream()
                .map(Position::range)
                .toList();
        return new Kafka.Offsets(ranges).json().toString();
    }

    private static Kafka.Group summary(ConsumerGroup group, List<Position> positions) {
        List<String> topics = positions.stream()
                .map(one -> one.partition().topic())
                .distinct()
                .toList();
        return new Kafka.Group(
                group.name(),
                group.description().groupState().toString(),
                group.description().members().size(),
                topics,
                positions.stream().mapToLong(Position::lag).sum());
    }
}
