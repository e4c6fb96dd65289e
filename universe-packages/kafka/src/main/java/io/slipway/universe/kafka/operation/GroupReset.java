package io.slipway.universe.kafka.operation;

import static io.slipway.universe.kafka.operation.KafkaAdmin.get;

import io.slipway.client.Kafka;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Moves the offsets of a consumer group in one topic. The preview turns a target into offsets, and the plan takes only
 * those. So it skips no record that has arrived since the user agreed, and can be repeated.
 */
final class GroupReset {
    private GroupReset() {}

    /** For {@code group}, {@code to}, and optionally {@code topic} and {@code partition}. Changes nothing. */
    static String preview(Admin admin, Map<String, String> parameters) throws InterruptedException {
        ConsumerGroup group = ConsumerGroup.named(admin, parameters);
        String topic = parameters.containsKey("topic") ? parameters.get("topic") : onlyTopic(group);
        String only = parameters.getOrDefault("partition", "");
        List<TopicPartition> all = ConsumerLag.partitions(admin, topic);
        List<TopicPartition> partitions = all.stream()
                .filter(one -> only.isEmpty() || only.equals(Integer.toString(one.partition())))
                .toList();
        if (partitions.isEmpty()) {
            throw new IllegalArgumentException(
                    "the topic " + topic + " has no partition " + only + ", expected 0 to " + (all.size() - 1));
        }
        List<Position> positions = Position.read(admin, partitions, group.committed());
        String to = TopicOperations.required(parameters, "to");
        Map<TopicPartition, Long> atTime = to.matches("time\\.[0-9]{1,18}")
                ? ConsumerLag.offsets(admin, partitions, OffsetSpec.forTimestamp(number(to)))
                : Map.of();
        List<Kafka.Move> moves = new ArrayList<>();
        for (Position position : positions) {
            long target = target(position, to, atTime.getOrDefault(position.partition(), -1L));
            moves.add(new Kafka.Move(
                    position.response(),
                    target,
                    Math.max(0, target - position.next()),
                    Math.max(0, position.next() - target)));
        }
        return new Kafka.ResetPlan(
                        group.name(), topic, group.description().members().size(), moves)
                .json()
                .toString();
    }

    /** @param atTime for a time, the offset of the first record from then on; negative if there is none */
    static long target(Position position, String to, long atTime) {
        if (!to.matches("earliest|latest|(time\\.|offset\\.|shift\\.-?)[0-9]{1,18}")) {
            throw new IllegalArgumentException("the parameter 'to' is '" + to
                    + "', expected earliest, latest, time.MILLISECONDS, offset.N or shift.N");
        }
        return switch (to.replaceFirst("\\..*", "")) {
            case "earliest" -> position.start();
            case "time" -> atTime < 0 ? position.end() : position.nearest(atTime);
            case "offset" -> existing(position, number(to));
            case "shift" -> position.nearest(position.next() + number(to));
            default -> position.end();
        };
    }

    /** For {@code group}, {@code topic}, and {@code offsets} by partition, such as {@code 0=120,1=98}. */
    static String apply(Admin admin, Map<String, String> parameters) throws InterruptedException {
        ConsumerGroup group = ConsumerGroup.named(admin, parameters);
        if (!group.description().members().isEmpty()) {
            throw new IllegalStateException("the group " + group.name() + " is active; stop its consumers first");
        }
        String topic = TopicOperations.required(parameters, "topic");
        List<Position> positions = Position.read(admin, ConsumerLag.partitions(admin, topic), group.committed());
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (String pair : TopicOperations.required(parameters, "offsets").split(",", -1)) {
            String[] parts = pair.split("=", -1);
            if (!pair.matches("[0-9]{1,9}=[0-9]{1,18}") || Integer.parseInt(parts[0]) >= positions.size()) {
                throw new IllegalArgumentException("the parameter 'offsets' has '" + pair
                        + "', expected PARTITION=OFFSET with a partition from 0 to " + (positions.size() - 1));
            }
            Position position = positions.get(Integer.parseInt(parts[0]));
            OffsetAndMetadata before = group.committed().get(position.partition());
            // Consumers keep notes there, as the pipeline's sink does about its unfinished corrections.
            String note = before == null ? "" : before.metadata();
            offsets.put(
                    position.partition(), new OffsetAndMetadata(existing(position, Long.parseLong(parts[1])), note));
        }
        get(admin.alterConsumerGroupOffsets(group.name(), offsets).all());
        return "reset the group " + group.name() + " in the topic " + topic;
    }

    /** From any other offset a consumer would jump to where its own settings say, and might skip records. */
    private static long existing(Position position, long offset) {
        if (position.nearest(offset) != offset) {
            throw new IllegalArgumentException(position.partition() + " has no offset " + offset + ", expected "
                    + position.start() + " to " + position.end());
        }
        return offset;
    }

    private static String onlyTopic(ConsumerGroup group) {
        List<String> topics = group.committed().keySet().stream()
                .map(TopicPartition::topic)
                .distinct()
                .sorted()
                .toList();
        if (topics.size() != 1) {
            throw new IllegalArgumentException("the group " + group.name() + " has offsets in "
                    + (topics.isEmpty() ? "no topic" : String.join(", ", topics)) + "; name one with --topic");
        }
        return topics.get(0);
    }

    private static long number(String to) {
        return Long.parseLong(to.substring(to.indexOf('.') + 1));
    }
}
