package io.slipway.universe.kafka.operation;

import static io.slipway.universe.kafka.operation.KafkaAdmin.get;

import io.slipway.client.Kafka;
import io.slipway.client.json.Json;
import io.slipway.universe.discovery.operation.NodeOperation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;

/** What the commands for topics show, as JSON. Changes nothing. */
final class TopicReports {
    private static final String TOPIC = "topic";

    private TopicReports() {}

    static Map<String, NodeOperation> of(KafkaAdmin admin) {
        return Map.of(
                "show-topics", KafkaOperations.calling(admin, (client, parameters) -> all(client)),
                "show-topic-names", KafkaOperations.calling(admin, (client, parameters) -> names(client)),
                "show-topic-state", KafkaOperations.calling(admin, TopicReports::state),
                "show-broker-ids", KafkaOperations.calling(admin, (client, parameters) -> brokers(client)),
                "show-topic", KafkaOperations.calling(admin, TopicReports::one));
    }

    private static String all(Admin admin) throws InterruptedException {
        var names =
                get(admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
        Map<String, TopicDescription> topics =
                new TreeMap<>(get(admin.describeTopics(names).allTopicNames()));
        Map<String, Long> bytes = bytes(admin);
        List<Kafka.Topic> list = new ArrayList<>();
        Map<ConfigResource, Config> configs = get(
                admin.describeConfigs(names.stream().map(TopicReports::resource).toList())
                        .all());
        for (TopicDescription topic : topics.values()) {
            list.add(topic(topic, bytes, own(configs, topic.name()), List.of()));
        }
        return new Kafka.Topics(list).json().toString();
    }

    private static Kafka.Topic topic(
            TopicDescription topic,
            Map<String, Long> bytes,
            Map<String, String> config,
            List<Kafka.Partition> partitions) {
        long behind = topic.partitions().stream()
                .filter(partition ->
                        partition.isr().size() < partition.replicas().size())
                .count();
        return new Kafka.Topic(
                topic.name(),
                topic.isInternal(),
                topic.partitions().size(),
                topic.partitions().get(0).replicas().size(),
                behind,
                bytes.getOrDefault(topic.name(), 0L),
                config,
                partitions);
    }

    /** The size of all replicas of each topic. */
    static Map<String, Long> bytes(Admin admin) throws InterruptedException {
        List<Integer> brokers =
                get(admin.describeCluster().nodes()).stream().map(Node::id).toList();
        Map<String, Long> bytes = new HashMap<>();
        for (Map<String, LogDirDescription> folders :
                get(admin.describeLogDirs(brokers).allDescriptions()).values()) {
            folders.values()
                    .forEach(folder -> folder.replicaInfos()
                            .forEach(
                                    (partition, replica) -> bytes.merge(partition.topic(), replica.size(), Long::sum)));
        }
        return bytes;
    }

    private static String one(Admin admin, Map<String, String> parameters) throws InterruptedException {
        String name = parameters.getOrDefault(TOPIC, "");
        if (!get(admin.listTopics(new ListTopicsOptions().listInternal(true)).names())
                .contains(name)) {
            throw new IllegalArgumentException("there is no topic '" + name + "'");
        }
        TopicDescription topic = Objects.requireNonNull(
                get(admin.describeTopics(List.of(name)).allTopicNames()).get(name));
        List<Kafka.Partition> partitions = topic.partitions().stream()
                .map(one -> new Kafka.Partition(
                        one.partition(),
                        one.leader() == null ? -1 : one.leader().id(),
                        ids(one.replicas()),
                        ids(one.isr())))
                .toList();
        Map<String, String> config =
                own(get(admin.describeConfigs(List.of(resource(name))).all()), name);
        return topic(topic, bytes(admin), config, partitions).json().toString();
    }

    private static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }

    /** The settings of a topic that are not the broker's. */
    private static Map<String, String> own(Map<ConfigResource, Config> configs, String topic) {
        Map<String, String> config = new LinkedHashMap<>();
        for (ConfigEntry entry :
                Objects.requireNonNull(configs.get(resource(topic))).entries()) {
            if (entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG && !entry.isSensitive()) {
                config.put(entry.name(), entry.value());
            }
        }
        return config;
    }

    private static List<Integer> ids(List<Node> nodes) {
        return nodes.stream().map(Node::id).toList();
    }

    /** The answer to {@code GET /v1/topics} of the Kafka of DC/OS. */
    private static String names(Admin admin) throws InterruptedException {
        return Json.texts(get(admin.listTopics().names()).stream().sorted().toList())
                .toString();
    }

    /** The same for {@code /v1/brokers}. */
    private static String brokers(Admin admin) throws InterruptedException {
        return Json.texts(get(admin.describeCluster().nodes()).stream()
                        .map(Node::id)
                        .sorted()
                        .map(String::valueOf)
                        .toList())
                .toString();
    }

    /** The same for {@code /v1/topics/NAME}. */
    private static String state(Admin admin, Map<String, String> parameters) throws InterruptedException {
        String name = parameters.getOrDefault(TOPIC, "");
        if (!get(admin.listTopics(new ListTopicsOptions().listInternal(true)).names())
                .contains(name)) {
            return ""; // not found
        }
        List<Json> partitions = Objects.requireNonNull(
                        get(admin.describeTopics(List.of(name)).allTopicNames()).get(name))
                .partitions()
                .stream()
                .map(one -> Json.object()
                        .with(
                                Integer.toString(one.partition()),
                                Json.object()
                                        .with(
                                                "leader",
                                                one.leader() == null
                                                        ? -1
                                                        : one.leader().id())
                                        .with(
                                                "isr",
                                                Json.array(one.isr().stream()
                                                        .map(node -> Json.of(node.id()))
                                                        .toList()))))
                .toList();
        return Json.object().with("partitions", Json.array(partitions)).toString();
    }
}
