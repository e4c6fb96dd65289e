package io.slipway.client;

import io.slipway.client.json.Json;

/**
 * Information about the scheduler.
 *
 * @param json the complete response of {@code /v2/info}
 */
public record SchedulerInfo(Json json) {
    public String version() {
        return json.get("version").text("");
    }

    /** The framework id; empty until the scheduler has registered. */
    public String frameworkId() {
        return json.get("frameworkId").text("");
    }

    /** The leader's host and port; empty if there is none. */
    public String leader() {
        return json.get("leader").text("");
    }
}
