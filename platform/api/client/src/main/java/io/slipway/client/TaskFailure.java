package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.Optional;

/**
 * The failure of a task.
 *
 * @param json the complete object
 */
public record TaskFailure(Json json) {
    public String taskId() {
        return json.get("taskId").text("");
    }

    /** The final state. */
    public String state() {
        return json.get("state").text("");
    }

    /** The reason, as text for the user. */
    public String message() {
        return json.get("message").text("");
    }

    /** The host name of its agent. */
    public String host() {
        return json.get("host").text("");
    }

    /** The id of its agent. */
    public String agentId() {
        return json.get("slaveId").text("");
    }

    /** The time of the failure, ISO-8601. */
    public String timestamp() {
        return json.get("timestamp").text("");
    }

    /** The version of the app. */
    public String version() {
        return json.get("version").text("");
    }

    /** The exit code of the process, if it ended by itself or by a signal. */
    public Optional<Integer> exitCode() {
        return json.get("exitCode").number().map(Number::intValue);
    }

    /** Whether the task was preempted or evicted to make room for others, and did not fail by itself. */
    public boolean preempted() {
        return json.get("reason").text("").equals("REASON_CONTAINER_PREEMPTED");
    }
}
