package io.slipway.universe.kafkaconnect;

import io.slipway.client.json.Json;
import io.slipway.client.json.JsonException;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Adds a heartbeat to the settings of Debezium's connector for PostgreSQL as they are stored. Without one it confirms
 * nothing while its tables are quiet, and loses its slot. Thread-safe.
 */
final class HeartbeatDefaults implements ContainerRequestFilter {
    private static final Pattern STORES = Pattern.compile("POST /?connectors/?|PUT /?connectors/[^/]+/config/?");
    private static final String INTERVAL = "heartbeat.interval.ms";
    private static final String MESSAGE = "slipway-heartbeat";

    private final String group;

    /** @param group begins the names of the workers' topics, which their user may write */
    HeartbeatDefaults(String group) {
        this.group = group;
    }

    @Override
    public void filter(ContainerRequestContext request) throws IOException {
        if (STORES.matcher(request.getMethod() + " " + request.getUriInfo().getPath(false))
                .matches()) {
            request.setEntityStream(
                    new ByteArrayInputStream(complete(request.getEntityStream().readAllBytes())));
        }
    }

    private byte[] complete(byte[] body) {
        try {
            Json given = Json.parse(body);
            Json all = given.get("config").isObject()
                    ? given.with("config", complete(given.get("config")))
                    : complete(given);
            return all.equals(given) ? body : all.toString().getBytes(StandardCharsets.UTF_8);
        } catch (JsonException e) {
            return body; // Connect names the mistake
        }
    }

    /** The user's settings win. Transformations other than Debezium's own may fail on heartbeats, or misroute them. */
    Json complete(Json settings) {
        Map<String, Json> all = new TreeMap<>(settings.fields());
        boolean foreign = all.entrySet().stream()
                .anyMatch(one -> one.getKey().matches("transforms\\.[^.]+\\.type")
                        && !one.getValue().text("").startsWith("io.debezium."));
        if (!settings.get("connector.class").text("").matches("(io\\.debezium\\..*\\.)?Postgres(Connector)?")
                || all.containsKey(INTERVAL)
                || foreign) {
            return settings;
        }
        Map<String, String> defaults = new HashMap<>(Map.of(
                INTERVAL,
                "10000",
                "topic.heartbeat.prefix",
                group + ".heartbeat",
                "topic.creation.default.replication.factor",
                "-1",
                "topic.creation.default.partitions",
                "-1"));
        if (all.keySet().stream().noneMatch(name -> name.startsWith("message.prefix."))) {
            // The WAL of other databases only counts as read after a commit in this one.
            defaults.put(
                    "heartbeat.action.query",
                    "SELECT pg_logical_emit_message(true, '" + MESSAGE + "', '') WHERE NOT pg_is_in_recovery()");
            defaults.put("message.prefix.exclude.list", MESSAGE);
        }
        defaults.forEach((name, value) -> all.putIfAbsent(name, Json.of(value)));
        return Json.object(all);
    }
}
