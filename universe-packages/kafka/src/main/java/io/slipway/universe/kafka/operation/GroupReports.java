package io.slipway.universe.kafka.operation;

import io.slipway.client.json.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.common.TopicPartition;

/** What the commands show about consumer groups and offsets, as JSON. Changes nothing. */
final class GroupReports {
    private GroupReports() {}

    static String all(Admin admin) throws InterruptedException {
        List<Json> groups = new ArrayList<>();
        for (String name : ConsumerGroup.names(admin)) {
            ConsumerGroup group = ConsumerGroup.read(admin, name);
            groups.add(summary(group, group.positions(admin)));
        }
        return Json.object().with("groups", Json.array(groups)).toString();
    }

    static String one(Admin admin, Map<String, String> parameters) throws InterruptedException {
        ConsumerGroup group = ConsumerGroup.named(admin, parameters);
        List<Position> positions = group.positions(admin);
        List<Json> members = new ArrayList<>();
        Map<TopicPartition, Json> readers = new HashMap<>();
        for (MemberDescription member : group.description().members()) {
            Json json = Json.object()
                    .with("id", member.consumerId())
                    .with("client", member.clientId())
                    .with("host", member.host().replaceFirst("^/", ""));
            members.add(json);
            member.assignment().topicPartitions().forEach(partition -> readers.put(partition, json));
        }
        List<Json> partitions = positions.stream()
                .map(one -> one.json().with("member", readers.getOrDefault(one.partition(), Json.NULL)))
                .toList();
        return summary(group, positions)
                .with("memberList", Json.array(members))
                .with("partitions", Json.array(partitions))
                .toString();
    }

    /** The first and the next offset of each partition of a topic. */
    static String topic(Admin admin, Map<String, String> parameters) throws InterruptedException {
        List<TopicPartition> partitions = ConsumerLag.partitions(admin, parameters.getOrDefault("topic", ""));
        List<Json> ranges = Position.read(admin, partitions, Map.of()).stream()
                .map(Position::range)
                .toList();
        return Json.object().with("partitions", Json.array(ranges)).toString();
    }

    private static Json summary(ConsumerGroup group, List<Position> positions) {
        List<String> topics = positions.stream()
                .map(one -> one.partition().topic())
                .distinct()
                .toList();
        return Json.object()
                .with("name", group.name())
                .with("state", group.description().groupState().toString())
                .with("members", group.description().members().size())
                .with("topics", Json.texts(topics))
                .with("lag", positions.stream().mapToLong(Position::lag).sum());
    }
}
