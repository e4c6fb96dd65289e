package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.List;

/**
 * A run of a job.
 *
 * @param json the complete object
 */
public record JobRun(Json json) {
    public String id() {
        return json.get("id").text("");
    }

    /** {@code INITIAL}, {@code STARTING}, {@code ACTIVE}, {@code SUCCESS}, {@code FAILED} or {@code SKIPPED}. */
    public String status() {
        return json.get("status").text("");
    }

    /** Whether it has ended. */
    public boolean hasEnded() {
        return List.of("SUCCESS", "FAILED", "SKIPPED").contains(status());
    }

    /** When it was created, such as {@code 2026-01-31T12:00:00.000+0000}. */
    public String createdAt() {
        return json.get("createdAt").text("");
    }

    /** When it ended, in the same form; empty before. */
    public String completedAt() {
        return json.get("completedAt").text("");
    }

    /** Why it has not been launched yet; empty if it has. */
    public List<Wait> waitReasons() {
        return Wait.in(json);
    }

    /** Why it waits, failed or was skipped; may be empty. */
    public String reason() {
        String own = json.get("reason").text("");
        return own.isEmpty() && !hasEnded() && !status().equals("ACTIVE") && !tasks().isEmpty()
                ? tasks().get(tasks().size() - 1).get("message").text("")
                : own;
    }

    /** Its tasks, the latest last. */
    public List<Json> tasks() {
        return json.get("tasks").items();
    }
}
