package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.List;

/**
 * One instance of a pod.
 *
 * @param json the complete object
 */
public record PodInstance(Json json) {
    /** The id, with which the ids of its tasks begin. */
    public String id() {
        return json.get("id").text("");
    }

    /** {@code PENDING}, {@code STAGING}, {@code STABLE}, {@code DEGRADED} or {@code TERMINAL}. */
    public String status() {
        return json.get("status").text("");
    }

    /** Empty while it waits for an agent. */
    public String agentId() {
        return json.get("agentId").text("");
    }

    /** Empty while it waits for an agent. */
    public String host() {
        return json.get("agentHostname").text("");
    }

    /** Its containers, with {@code name}, {@code status}, {@code message}, {@code endpoints} and {@code conditions}. */
    public List<Json> containers() {
        return json.get("containers").items();
    }
}
