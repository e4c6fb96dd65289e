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
import java.util.concurrent.TimeUnit;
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
    private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final KafkaAdmin admin;

    ReplicaMover(KafkaAdmin admin) {
        this.admin = admin;
    }

    String run(Map<String, String> parameters, NodeOperation.Progress progress) throws InterruptedException {
        return admin.call(client -> spread(client, progress));
    }

    private static String spread(Admin admin, NodeOperation.Progress progress) throws InterruptedException {
        awaitNone(admin);
        Map<String, TopicPartition> names = new HashMap<>();
        Map<Integer, String> racks = new HashMap<>();
        for (Node node : get(admin.describeCluster().nodes())) {
            racks.put(node.id(), Objects.requireNonNullElse(node.rack(), node.host()));
        }
        Map<TopicPartition, List<Integer>> moves = new LinkedHashMap<>();
        ReplicaSpread.moves(partitions(admin, racks.keySet(), names), racks)
                .forEach((name, brokers) -> moves.put(Objects.requireNonNull(names.get(name)), brokers));
        move(admin, moves, progress);
        return moves.isEmpty()
                ? "all brokers have as many replicas"
                : "moved a replica of " + moves.size() + (moves.size() == 1 ? " partition" : " partitions");
    }

    /** Gives partitions their new brokers, a few at a time, and waits until these have all records. */
    static void move(Admin admin, Map<TopicPartition, List<Integer>> moves, NodeOperation.Progress progress)
            throws InterruptedException {
        List<Map.Entry<TopicPartition, List<Integer>>> all = List.copyOf(moves.entrySet());
        for (int done = 0; done < all.size(); done += BATCH) {
            progress.report(done, all.size(), "partitions");
            Map<TopicPartition, Optional<NewPartitionReassignment>> batch = new HashMap<>();
            all.subList(done, Math.min(all.size(), done + BATCH))
                    .forEach(move ->
                            batch.put(move.getKey(), Optional.of(new NewPartitionReassignment(move.getValue()))));
            get(admin.alterPartitionReassignments(batch).all());
            awaitNone(admin);
        }
    }

    /** Waits until no replica moves. */
    static void awaitNone(Admin admin) throws InterruptedException {
        while (!get(admin.listPartitionReassignments().reassignments()).isEmpty()) {
            Pause.unlessInterrupted(Duration.ofNanos(POLL_NANOS));
            if (Thread.interrupted()) {
                throw new InterruptedException();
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
