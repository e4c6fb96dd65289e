package io.slipway.pipeline.timeseries.ingest.kafka;

import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.runtime.web.KafkaLogin;
import java.io.IOException;
import java.io.StringReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/**
 * The address of Kafka and the names of the topics.
 *
 * @param partitions the number of partitions, if the topic has to be created
 * @param replicas the replication factor, if a topic has to be created; 0 for Kafka's default
 * @param client more settings for each client, such as its user and trusted certificates
 */
public record TopicAddress(
        String servers, String topic, String deadLetters, int partitions, int replicas, Map<String, String> client) {
    private static final String NAME = "[A-Za-z0-9._-]{1,249}";

    /** Copies the settings. */
    public TopicAddress {
        client = Map.copyOf(client);
    }

    /** An address of servers that need no settings for their clients. */
    public TopicAddress(String servers, String topic, String deadLetters, int partitions, int replicas) {
        this(servers, topic, deadLetters, partitions, replicas, Map.of());
    }

    /** Reads the settings {@code KAFKA_*}, except for the brokers and the group. */
    public static TopicAddress from(Settings settings, String servers) {
        String topic = name(settings, "KAFKA_TOPIC", "timeseries-points");
        String deadLetters = name(settings, "KAFKA_DEAD_LETTER_TOPIC", topic + "-dead-letters");
        if (deadLetters.equals(topic)) {
            settings.problem("KAFKA_DEAD_LETTER_TOPIC", topic, "another topic than the one that the sink reads");
        }
        return new TopicAddress(
                servers,
                topic,
                deadLetters,
                settings.number("KAFKA_PARTITIONS", 4, 1, 10_000),
                settings.number("KAFKA_REPLICATION", 0, 0, 100),
                client(settings));
    }

    /** The text of a file as Kafka's own tools use it; its addresses are ignored. */
    private static Map<String, String> client(Settings settings) {
        String name = "KAFKA_CLIENT_PROPERTIES";
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(settings.text(name, "")));
        } catch (IOException | IllegalArgumentException e) {
            settings.problem(name, "a text that cannot be read", "lines in the form name=value");
        }
        Map<String, String> client = new HashMap<>();
        properties.stringPropertyNames().forEach(key -> client.put(key, properties.getProperty(key)));
        client.remove("bootstrap.servers");
        Map<String, String> passed =
                KafkaLogin.settings(settings.text("KAFKA_PASSWORD", ""), settings.text("KAFKA_CA", ""));
        return client.isEmpty() ? passed : client;
    }

    /** The same topics at other brokers. */
    public TopicAddress at(String brokers) {
        return new TopicAddress(brokers, topic, deadLetters, partitions, replicas, client);
    }

    /** Settings for a new client, which can be changed. */
    Map<String, Object> clientSettings() {
        Map<String, Object> all = new HashMap<>(client);
        all.put("bootstrap.servers", servers);
        return all;
    }

    /** Without the settings of the clients, which contain a password. */
    @Override
    public String toString() {
        return topic + " at " + servers;
    }

    /** The topics. */
    List<String> topics() {
        return List.of(topic, deadLetters);
    }

    private static String name(Settings settings, String setting, String byDefault) {
        String name = settings.text(setting, byDefault);
        if (!name.matches(NAME)) {
            settings.problem(setting, name, "up to 249 letters, digits, dots, dashes and underscores");
        }
        return name;
    }
}
