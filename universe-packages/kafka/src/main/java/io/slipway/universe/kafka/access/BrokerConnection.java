package io.slipway.universe.kafka.access;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;

/**
 * How this node's own clients connect to its broker.
 *
 * @param address {@code host:port}
 * @param security the client settings for encryption and authentication; empty if the service has none
 */
public record BrokerConnection(String address, Map<String, String> security) {
    /** Copies the settings. */
    public BrokerConnection {
        security = Map.copyOf(security);
    }

    /**
     * Connects. The caller closes the client.
     *
     * @param clientId names the client in the logs and quotas of the broker
     * @param timeoutMs the limit for each call, with all its retries
     */
    public Admin admin(String clientId, int timeoutMs) {
        Map<String, Object> settings = settings(clientId, timeoutMs);
        settings.put(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, address);
        return Admin.create(settings);
    }

    /** The settings of a client that connects to the address as that of a controller. */
    public Map<String, Object> controllerSettings(String clientId, int timeoutMs) {
        Map<String, Object> settings = settings(clientId, timeoutMs);
        settings.put(AdminClientConfig.BOOTSTRAP_CONTROLLERS_CONFIG, address);
        return settings;
    }

    /** The settings of a producer or consumer, with its own ones. */
    public Map<String, Object> clientSettings(String clientId, Map<String, Object> own) {
        Map<String, Object> settings = new HashMap<>(security);
        settings.put(AdminClientConfig.CLIENT_ID_CONFIG, clientId);
        settings.put(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, address);
        settings.putAll(own);
        return settings;
    }

    private Map<String, Object> settings(String clientId, int timeoutMs) {
        Map<String, Object> settings = new HashMap<>(security);
        settings.put(AdminClientConfig.CLIENT_ID_CONFIG, clientId);
        settings.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, Math.min(30_000, timeoutMs));
        settings.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, timeoutMs);
        settings.put(AdminClientConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG, 1000);
        return settings;
    }

    /** Only the address: settings contain passwords. */
    @Override
    public String toString() {
        return address;
    }
}
