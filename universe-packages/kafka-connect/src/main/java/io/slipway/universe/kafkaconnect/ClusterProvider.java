package io.slipway.universe.kafkaconnect;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigData;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.provider.ConfigProvider;

/**
 * Replaces references in the settings of connectors when these start. Kafka stores, and the REST API shows, only the
 * references. Kafka Connect creates the providers by their names.
 */
public abstract class ClusterProvider implements ConfigProvider {
    private final ClusterValues values = ClusterValues.ofTask(System.getenv());

    ClusterProvider() {}

    /** <code>${secret:kafka-connect/db}</code>. */
    public static final class Secret extends ClusterProvider {
        @Override
        String value(ClusterValues cluster, String path, String key) {
            return cluster.secret(path.isEmpty() ? key : path + "/" + key);
        }
    }

    /** <code>${endpoint:postgresql/sql:host}</code>. */
    public static final class Endpoint extends ClusterProvider {
        @Override
        String value(ClusterValues cluster, String path, String key) {
            return cluster.endpoint(path, key);
        }
    }

    abstract String value(ClusterValues cluster, String path, String key);

    @Override
    public ConfigData get(String path, Set<String> keys) {
        try {
            return new ConfigData(keys.stream().collect(Collectors.toMap(key -> key, key -> value(values, path, key))));
        } catch (IllegalStateException e) {
            throw new ConfigException(e.getMessage());
        }
    }

    /** Nothing is listed: a reference names its value. */
    @Override
    public ConfigData get(String path) {
        return new ConfigData(Map.of());
    }

    @Override
    public void configure(Map<String, ?> settings) {}

    @Override
    public void close() {}
}
