package io.slipway.universe.kafkaconnect;

import io.slipway.runtime.web.KafkaLogin;
import io.slipway.universe.discovery.TaskSettings;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/**
 * The settings of a worker, from its environment.
 *
 * @param kafka the id of Kafka's app
 * @param servers addresses of a Kafka outside the cluster; empty for that app
 * @param client the settings of all clients, which may hold a password
 * @param more the user's lines, which override all others
 */
record WorkerSettings(
        String app,
        int index,
        String host,
        int restPort,
        int healthPort,
        String kafka,
        String servers,
        Map<String, String> client,
        String more) {
    /** @throws io.slipway.runtime.config.ConfigException with all missing and invalid variables */
    static WorkerSettings of(Map<String, String> environment) {
        TaskSettings task = new TaskSettings(environment);
        WorkerSettings settings = new WorkerSettings(
                task.required("MARATHON_APP_ID"),
                task.number("SLIPWAY_INSTANCE_INDEX", 0, 0, 9999),
                task.required("HOST"),
                task.port("REST"),
                task.port("HEALTH"),
                task.text("CONNECT_KAFKA_APP", "/kafka"),
                task.text("CONNECT_KAFKA_SERVERS", ""),
                client(task),
                task.text("CONNECT_WORKER_PROPERTIES", ""));
        task.throwIfAny();
        return settings;
    }

    private static Map<String, String> client(TaskSettings task) {
        Map<String, String> own = lines(task.text("CONNECT_KAFKA_CLIENT", ""));
        return own.isEmpty()
                ? KafkaLogin.settings(task.text("CONNECT_KAFKA_PASSWORD", ""), task.text("CONNECT_KAFKA_CA", ""))
                : own;
    }

    /** The service as commands and secrets name it. */
    String name() {
        return app.substring(1);
    }

    /**
     * The settings for Kafka Connect.
     *
     * @param brokers their present addresses, which replace those in {@link #client}
     * @param proof what {@link RestGuard} demands
     */
    Map<String, String> properties(String brokers, String proof, Map<String, String> ofPlugins) {
        String group = group();
        Map<String, String> all = new TreeMap<>(ofPlugins);
        Map<String, String> ofClients = new HashMap<>(client);
        ofClients.put("bootstrap.servers", brokers);
        for (String prefix : List.of("", "producer.", "consumer.", "admin.")) {
            ofClients.forEach((name, value) -> all.put(prefix + name, value));
        }
        all.put("group.id", group);
        for (String store : List.of("config", "offset", "status")) {
            all.put(store + ".storage.topic", group + "." + store);
            all.put(store + ".storage.replication.factor", "-1");
        }
        all.put("offset.storage.partitions", "4");
        all.put("status.storage.partitions", "1");
        all.put("offset.flush.interval.ms", "10000");
        // Connect would leave the connectors of a replaced worker idle for five minutes.
        all.put("scheduled.rebalance.max.delay.ms", "0");
        all.put("key.converter", "org.apache.kafka.connect.json.JsonConverter");
        all.put("value.converter", "org.apache.kafka.connect.json.JsonConverter");
        all.putAll(lines(more));
        all.put("listeners", "http://" + host + ":" + restPort);
        all.merge(
                "rest.extension.classes",
                RestGuard.class.getName(),
                (users, own) -> users.isBlank() ? own : own + "," + users);
        all.put(RestGuard.PROOF, proof);
        all.merge("config.providers", "secret,endpoint", (users, own) -> users.isBlank() ? own : own + "," + users);
        all.put("config.providers.secret.class", ClusterProvider.Secret.class.getName());
        all.put("config.providers.endpoint.class", ClusterProvider.Endpoint.class.getName());
        // Only with it do workers sign the requests that the guard lets pass.
        all.put("connect.protocol", "sessioned");
        all.remove("admin.listeners");
        return all;
    }

    String group() {
        return name().replace('/', '.');
    }

    private static Map<String, String> lines(String text) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(text));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Map<String, String> all = new HashMap<>();
        properties.stringPropertyNames().forEach(name -> all.put(name, properties.getProperty(name)));
        return all;
    }

    /** Without passwords. */
    @Override
    public String toString() {
        return "worker " + index + " of " + app;
    }
}
