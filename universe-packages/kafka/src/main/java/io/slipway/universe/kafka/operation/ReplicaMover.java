package io.slipway.universe.kafka.operation;

import static io.slipway.universe.kafka.operation.KafkaAdmin.get;

import io.slipway.runtime.time.Pause;
import io.slipway.universe.discovery.operation.NodeOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/**
 * Moves replicas until they are spread evenly, a few partitions at a time. What a stopped call has begun is finished by
 * Kafka, and the next call computes the rest anew.
 */
final class ReplicaMover {
    private static final int BATCH = 5;
    private static final Duration POLL = Duration.ofSeconds(1);

    private final KafkaAdmin admin;

    ReplicaMover(KafkaAdmin admin) {
        this.admin = admin;
    }

    String run(Map<String, String> parameters, NodeOperation.Progress progress) throws InterruptedException {
        MoveThrottle throttle = MoveThrottle.of(parameters);
        return admin.call(client -> spread(client, throttle, progress));
    }

    private static String spread(Admin admin, MoveThrottle throttle, NodeOperation.Progress progress)
            throws InterruptedException {
        awaitNone(admin, throttle);
        Map<String, TopicPartition> names = new HashMap<>();
        Map<Integer, String> racks = new HashMap<>();
        for (Node node : get(admin.describeCluster().nodes())) {
            racks.put(node.id(), Objects.requireNonNullElse(node.rack(), node.host()));
        }
        Map<TopicPartition, List<Integer>> moves = new LinkedHashMap<>();
        ReplicaSpread.moves(partitions(admin, racks.keySet(), names), racks)
                .forEach((name, brokers) -> moves.put(Objects.requireNonNull(names.get(name)), brokers));
        move(admin, moves, throttle, progress);
        return moves.isEmpty()
                ? "all brokers have as many replicas"
                : "moved a replica of " + moves.size() + (moves.size() == 1 ? " partition" : " partitions");
    }

    /** Gives partitions their new brokers, a few at a time, and waits until these have all records. */
    static void move(
            Admin admin,
            Map<TopicPartition, List<Integer>> moves,
            MoveThrottle throttle,
            NodeOperation.Progress progress)
            throws InterruptedException {
        List<Map.Entry<TopicPartition, List<Integer>>> all = List.copyOf(moves.entrySet());
        try {
            for (int done = 0; done < all.size(); done += BATCH) {
                progress.report(done, all.size(), "partitions");
                Map<TopicPartition, Optional<NewPartitionReassignment>> batch = new HashMap<>();
                all.subList(done, Math.min(all.size(), done + BATCH))
                        .forEach(move ->
                                batch.put(move.getKey(), Optional.of(new NewPartitionReassignment(move.getValue()))));
                throttle.apply(admin, topics(batch.keySet()), throttle.bytesPerSecond(Duration.ZERO));
                get(admin.alterPartitionReassignments(batch).all());
                awaitNone(admin, throttle);
            }
        } finally {
            throttle.remove(admin);
        }
    }

    private static Set<String> topics(Set<TopicPartition> partitions) {
        return partitions.stream().map(TopicPartition::topic).collect(Collectors.toSet());
    }

    /** Waits until no replica moves. */
    static void awaitNone(Admin admin, MoveThrottle throttle) throws InterruptedException {
        Duration waited = Duration.ZERO;
        while (!get(admin.listPartitionReassignments().reassignments()).isEmpty()) {
            long rate = throttle.bytesPerSecond(waited);
            Pause.sleep(POLL);
            waited = waited.plus(POLL);
            if (throttle.bytesPerSecond(waited) > rate) {
                throttle.apply(admin, Set.of(), throttle.bytesPerSecond(waited));
            }
        }
    }

    private static List<ReplicaSpread.Replicas> partitions(
            Admin admin, Set<Integer> brokers, Map<String, TopicPartition> names) throws InterruptedException {
        Map<TopicPartition, Long> bytes = new HashMap<>();
        for (Map<String, LogDirDescription> folders :
                get(admin.describeLogDirs(brokers).allDescriptions()).values()) {
            folders.values()
                    .forEach(folder -> folder.replicaInfos()
                            .forEach((partition, replica) -> bytes.merge(partition, replica.size(), Math::max)));
        }
        Set<String> topics =
                get(admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
        List<ReplicaSpread.Replicas> all = new ArrayList<>();
        for (TopicDescription topic :
                get(admin.describeTopics(topics).allTopicNames()).values()) {
            topic.partitions().forEach(info -> {
                TopicPartition partition = new TopicPartition(topic.name(), info.partition());
                names.put(partition.toString(), partition);
                all.add(new ReplicaSpread.Replicas(
                        partition.toString(),
                        info.replicas().stream().map(Node::id).toList(),
                        bytes.getOrDefault(partition, 0L)));
            });
        }
        return all;
    }
}
