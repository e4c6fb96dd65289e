package io.slipway.universe.kafka.operation;

import static io.slipway.universe.kafka.operation.KafkaAdmin.get;
import static io.slipway.universe.kafka.operation.KafkaOperations.calling;

import io.slipway.universe.discovery.operation.NodeOperation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Creates and changes topics, and the configuration of topics and of the whole cluster. The parameter {@code topic}
 * names the topic; {@code config} has settings such as {@code retention.ms=3600000,cleanup.policy=delete}, where an
 * empty value restores the default.
 */
final class TopicOperations {
    private static final String TOPIC = "topic";

    private TopicOperations() {}

    static Map<String, NodeOperation> of(KafkaAdmin admin) {
        return Map.of(
                "topic-create", calling(admin, TopicOperations::create),
                "topic-delete", calling(admin, TopicOperations::delete),
                "topic-partitions", calling(admin, TopicOperations::addPartitions),
                "configure", calling(admin, TopicOperations::configure));
    }

    private static String create(Admin admin, Map<String, String> parameters) throws InterruptedException {
        String topic = required(parameters, TOPIC);
        Optional<Integer> partitions = number(parameters, "partitions");
        Optional<Integer> replicas = number(parameters, "replicas");
        Map<String, String> settings = settings(parameters.getOrDefault("config", ""));
        if (get(admin.listTopics().names()).contains(topic)) {
            // It was created by an earlier attempt of the same step, or before.
            return "the topic " + topic + " exists" + warning(admin, topic, parameters);
        }
        Uuid id = get(admin.createTopics(
                        List.of(new NewTopic(topic, partitions, replicas.map(Integer::shortValue)).configs(settings)))
                .topicId(topic));
        if (replicas.equals(Optional.of(1))) {
            ReplicaGrowth.choose(admin, id, true);
        }
        return "created the topic " + topic;
    }

    /** Empty if the topic has the wanted values. */
    private static String warning(Admin admin, String topic, Map<String, String> parameters)
            throws InterruptedException {
        List<TopicPartitionInfo> present = Objects.requireNonNull(
                        get(admin.describeTopics(List.of(topic)).allTopicNames())
                                .get(topic))
                .partitions();
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        Map<String, String> has = new HashMap<>();
        Objects.requireNonNull(
                        get(admin.describeConfigs(List.of(resource)).all()).get(resource))
                .entries()
                .forEach(entry -> has.put(entry.name(), String.valueOf(entry.value())));
        has.put("partitions", Integer.toString(present.size()));
        has.put("replicas", Integer.toString(present.get(0).replicas().size()));
        Map<String, String> wanted = new TreeMap<>(settings(parameters.getOrDefault("config", "")));
        for (String name : List.of("partitions", "replicas")) {
            number(parameters, name).ifPresent(number -> wanted.put(name, number.toString()));
        }
        List<String> differences = new ArrayList<>();
        wanted.forEach((name, value) -> {
            if (!value.isEmpty() && !value.replace(" ", "").equalsIgnoreCase(has.get(name))) {
                differences.add(name + "=" + has.getOrDefault(name, "") + " instead of " + value);
            }
        });
        return differences.isEmpty()
                ? ""
                : "; warning: it keeps " + String.join(", ", differences)
                        + ". Change it with the plans topic-partitions, topic-replicas or configure";
    }

    private static String delete(Admin admin, Map<String, String> parameters) throws InterruptedException {
        String topic = required(parameters, TOPIC);
        if (!get(admin.listTopics().names()).contains(topic)) {
            return "there is no topic " + topic;
        }
        get(admin.deleteTopics(List.of(topic)).all());
        return "deleted the topic " + topic;
    }

    private static String addPartitions(Admin admin, Map<String, String> parameters) throws InterruptedException {
        String topic = required(parameters, TOPIC);
        int wanted = number(parameters, "partitions")
                .orElseThrow(() -> new IllegalArgumentException("set the parameter 'partitions' to the new number"));
        TopicDescription present =
                get(admin.describeTopics(List.of(topic)).allTopicNames()).get(topic);
        int now = present == null ? 0 : present.partitions().size();
        if (wanted < now) {
            throw new IllegalArgumentException("the topic " + topic + " has " + now + " partitions, and Kafka cannot"
                    + " remove any: choose a number above " + now);
        }
        if (wanted > now) {
            get(admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(wanted)))
                    .all());
        }
        return "the topic " + topic + " has " + wanted + " partitions";
    }

    /** Without a topic, it concerns all brokers. Kafka refuses settings that need a restart. */
    private static String configure(Admin admin, Map<String, String> parameters) throws InterruptedException {
        String topic = parameters.getOrDefault(TOPIC, "");
        List<AlterConfigOp> changes = new ArrayList<>();
        settings(required(parameters, "config"))
                .forEach((name, value) -> changes.add(new AlterConfigOp(
                        new ConfigEntry(name, value),
                        value.isEmpty() ? AlterConfigOp.OpType.DELETE : AlterConfigOp.OpType.SET)));
        ConfigResource resource = topic.isEmpty()
                ? new ConfigResource(ConfigResource.Type.BROKER, "")
                : new ConfigResource(ConfigResource.Type.TOPIC, topic);
        get(admin.incrementalAlterConfigs(Map.of(resource, changes)).all());
        return "changed " + changes.size() + (changes.size() == 1 ? " setting of " : " settings of ")
                + (topic.isEmpty() ? "all brokers" : "the topic " + topic);
    }

    static String required(Map<String, String> parameters, String name) {
        String value = parameters.getOrDefault(name, "").strip();
        if (value.isEmpty()) {
            throw new IllegalArgumentException("set the parameter '" + name + "'");
        }
        return value;
    }

    static Optional<Integer> number(Map<String, String> parameters, String name) {
        String value = parameters.getOrDefault(name, "").strip();
        if (!value.isEmpty() && !value.matches("[1-9][0-9]{0,4}")) {
            throw new IllegalArgumentException(
                    "the parameter '" + name + "' is '" + value + "', expected a whole number from 1 to 99999");
        }
        return value.isEmpty() ? Optional.empty() : Optional.of(Integer.valueOf(value));
    }

    /** Settings separated by commas; a comma inside a value continues it unless a name follows. */
    static Map<String, String> settings(String text) {
        Map<String, String> all = new HashMap<>();
        for (String part : text.split(",(?=[a-z][a-z0-9.]*=)")) {
            int equals = part.indexOf('=');
            if (equals > 0) {
                all.put(
                        part.substring(0, equals).strip(),
                        part.substring(equals + 1).strip());
            } else if (!part.isBlank()) {
                throw new IllegalArgumentException(
                        "the parameter 'config' has '" + part + "', expected such as retention.ms=3600000");
            }
        }
        return all;
    }
}
