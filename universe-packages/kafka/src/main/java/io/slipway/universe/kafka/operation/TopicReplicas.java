package io.slipway.universe.kafka.operation;

import static io.slipway.universe.kafka.operation.KafkaAdmin.get;

import io.slipway.universe.discovery.operation.NodeOperation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;

/** Changes the number of replicas of a topic, a few partitions at a time. A repeated call continues. */
final class TopicReplicas {
    private final KafkaAdmin admin;

    TopicReplicas(KafkaAdmin admin) {
        this.admin = admin;
    }

    String run(Map<String, String> parameters, NodeOperation.Progress progress) throws InterruptedException {
        String topic = TopicOperations.required(parameters, "topic");
        int wanted = TopicOperations.number(parameters, "replicas")
                .orElseThrow(() -> new IllegalArgumentException("set the parameter 'replicas' to the new number"));
        MoveThrottle throttle = MoveThrottle.of(parameters);
        return admin.call(client -> {
            String done = change(client, topic, wanted, throttle, progress);
            Uuid id = Objects.requireNonNull(
                            get(client.describeTopics(List.of(topic)).allTopicNames())
                                    .get(topic))
                    .topicId();
            ReplicaGrowth.choose(client, id, wanted == 1);
            return done;
        });
    }

    static String change(Admin admin, String topic, int wanted, MoveThrottle throttle, NodeOperation.Progress progress)
            throws InterruptedException {
        Set<String> names =
                get(admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
        if (!names.contains(topic)) {
            throw new IllegalArgumentException("there is no topic '" + topic + "'");
        }
        refuseFewerThanInSync(admin, topic, wanted);
        ReplicaMover.awaitNone(admin, throttle);
        Map<Integer, String> racks = new HashMap<>();
        for (Node node : get(admin.describeCluster().nodes())) {
            racks.put(node.id(), Objects.requireNonNullElse(node.rack(), node.host()));
        }
        Map<String, TopicDescription> topics = get(admin.describeTopics(names).allTopicNames());
        Map<Integer, List<Integer>> partitions = new TreeMap<>();
        Objects.requireNonNull(topics.get(topic))
                .partitions()
                .forEach(info -> partitions.put(
                        info.partition(), info.replicas().stream().map(Node::id).toList()));
        Map<TopicPartition, List<Integer>> moves = new HashMap<>();
        ReplicaCount.change(partitions, wanted, load(admin, topics, racks.keySet()), racks)
                .forEach((partition, brokers) -> moves.put(new TopicPartition(topic, partition), brokers));
        ReplicaMover.move(admin, moves, throttle, progress);
        return "each partition of the topic " + topic + " has " + wanted + (wanted == 1 ? " replica" : " replicas");
    }

    /** Otherwise producers with {@code acks=all} could not write any more. */
    private static void refuseFewerThanInSync(Admin admin, String topic, int wanted) throws InterruptedException {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        String needed = Objects.requireNonNull(
                        get(admin.describeConfigs(List.of(resource)).all()).get(resource))
                .get(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG)
                .value();
        if (wanted < Integer.parseInt(needed)) {
            throw new IllegalArgumentException("the topic " + topic + " has min.insync.replicas=" + needed
                    + ", so it needs at least " + needed + " replicas. Change that setting of the topic first");
        }
    }

    /** The number of replicas on each broker that is not cordoned. */
    private static Map<Integer, Integer> load(Admin admin, Map<String, TopicDescription> topics, Set<Integer> brokers)
            throws InterruptedException {
        Set<Integer> open = new HashSet<>(brokers);
        get(admin.describeLogDirs(brokers).allDescriptions()).forEach((broker, folders) -> {
            if (folders.values().stream().allMatch(LogDirDescription::isCordoned)) {
                open.remove(broker);
            }
        });
        Map<Integer, Integer> load = new HashMap<>();
        open.forEach(broker -> load.put(broker, 0));
        topics.values()
                .forEach(topic -> topic.partitions()
                        .forEach(info -> info.replicas()
                                .forEach(node -> load.computeIfPresent(node.id(), (id, count) -> count + 1))));
        return load;
    }
}
