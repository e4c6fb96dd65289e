package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.List;
import java.util.Optional;

/**
 * A task, as returned by the scheduler.
 *
 * @param json the complete object
 */
public record Task(Json json) {
    public String id() {
        return json.get("id").text("");
    }

    /** The id of its app. */
    public String appId() {
        return json.get("appId").text("");
    }

    /** The host name of its agent. */
    public String host() {
        return json.get("host").text("");
    }

    /** The host ports, in the order of the app's definition. */
    public List<Integer> ports() {
        return json.get("ports").items().stream()
                .map(port -> (int) port.number(0))
                .toList();
    }

    /** The state, such as {@code TASK_RUNNING}. */
    public String state() {
        return json.get("state").text("");
    }

    public boolean running() {
        return state().equals("TASK_RUNNING");
    }

    /** The index among the instances of the app, from 0. */
    public int instanceIndex() {
        return (int) json.get("instanceIndex").number(0);
    }

    /** The message of the last status update, such as the download progress while the task is staged. */
    public String message() {
        return json.get("statusMessage").text("");
    }

    /** The failures of earlier tasks of the same instance, newest first. */
    public List<TaskFailure> lastFailures() {
        return json.get("lastFailures").items().stream().map(TaskFailure::new).toList();
    }

    /** The id of its agent. */
    public String agentId() {
        return json.get("slaveId").text("");
    }

    /** When the task started to run, ISO-8601; empty before that. */
    public String startedAt() {
        return json.get("startedAt").text("");
    }

    /** When the task was sent to its agent, ISO-8601. */
    public String stagedAt() {
        return json.get("stagedAt").text("");
    }

    /** The version of the app. */
    public String version() {
        return json.get("version").text("");
    }

    /** Whether all health checks succeed; empty if there are no results yet. */
    public Optional<Boolean> healthy() {
        List<Json> results = json.get("healthCheckResults").items();
        return results.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        results.stream().allMatch(result -> result.get("alive").flag(false)));
    }

    /** Why a health check last failed; empty if none has. */
    public String lastHealthFailure() {
        return json.get("healthCheckResults").items().stream()
                .flatMap(result -> result.get("lastFailureCause").text().stream())
                .findFirst()
                .orElse("");
    }
}
