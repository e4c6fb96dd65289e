package io.slipway.jobs.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs and history in the log. Times are in milliseconds since 1970. */
final class RunJson {
    private RunJson() {}

    static ObjectNode write(Run run) {
        ObjectNode json = Json.object().put("job", run.job()).put("id", run.id());
        put(json, "created", run.createdAt());
        put(json, "ready", run.readyAt());
        Run.Nominal nominal = run.nominal();
        if (nominal != null) {
            ObjectNode inner = json.putObject("nominal").put("schedule", nominal.schedule());
            put(inner, "time", nominal.time());
            put(inner, "before", nominal.before());
        }
        if (!run.attempts().isEmpty()) {
            json.set("attempts", Json.array(run.attempts(), RunJson::write));
        }
        if (run.stopping() != null) {
            json.put("stopping", run.stopping());
        }
        Run.End end = run.end();
        if (end != null) {
            ObjectNode inner =
                    json.putObject("end").put("outcome", end.outcome().name());
            put(inner, "at", end.at());
            inner.put("reason", end.reason());
        }
        return json;
    }

    private static ObjectNode write(Attempt attempt) {
        ObjectNode json = Json.object()
                .put("task", attempt.taskId().value())
                .put("agent", attempt.agentId().value())
                .put("host", attempt.host());
        put(json, "launched", attempt.launchedAt());
        put(json, "started", attempt.startedAt());
        put(json, "completed", attempt.completedAt());
        json.put("state", attempt.state().name());
        put(json, "since", attempt.stateSince());
        return json.put("message", attempt.message());
    }

    static void put(ObjectNode json, String name, @Nullable Instant time) {
        if (time != null) {
            json.put(name, time.toEpochMilli());
        }
    }

    static Run read(JsonNode json) {
        JsonNode nominal = json.path("nominal");
        JsonNode end = json.path("end");
        List<Attempt> attempts = new ArrayList<>();
        json.path("attempts").forEach(attempt -> attempts.add(attempt(attempt)));
        return new Run(
                json.path("job").asText(),
                json.path("id").asText(),
                nominal.isObject()
                        ? new Run.Nominal(
                                nominal.path("schedule").asText(), time(nominal, "time"), time(nominal, "before"))
                        : null,
                time(json, "created"),
                maybe(json, "ready"),
                attempts,
                json.has("stopping") ? json.path("stopping").asText() : null,
                end.isObject()
                        ? new Run.End(
                                Run.Outcome.valueOf(end.path("outcome").asText()),
                                time(end, "at"),
                                end.path("reason").asText())
                        : null);
    }

    private static Attempt attempt(JsonNode json) {
        return new Attempt(
                new TaskId(json.path("task").asText()),
                new AgentId(json.path("agent").asText()),
                json.path("host").asText(),
                time(json, "launched"),
                maybe(json, "started"),
                maybe(json, "completed"),
                TaskState.valueOf(json.path("state").asText()),
                time(json, "since"),
                json.path("message").asText());
    }

    static Instant time(JsonNode json, String name) {
        return Instant.ofEpochMilli(json.path(name).asLong());
    }

    static @Nullable Instant maybe(JsonNode json, String name) {
        return json.has(name) ? time(json, name) : null;
    }

    static ObjectNode write(History history) {
        ObjectNode json =
                Json.object().put("successes", history.successCount()).put("failures", history.failureCount());
        put(json, "lastSuccess", history.lastSuccessAt());
        put(json, "lastFailure", history.lastFailureAt());
        json.set("runs", Json.array(history.all(), RunJson::write));
        return json;
    }

    static History history(JsonNode json) {
        List<Run> runs = new ArrayList<>();
        json.path("runs").forEach(run -> runs.add(read(run)));
        return new History(
                json.path("successes").asLong(),
                json.path("failures").asLong(),
                maybe(json, "lastSuccess"),
                maybe(json, "lastFailure"),
                ended(runs, Run.Outcome.SUCCESS),
                ended(runs, Run.Outcome.FAILED),
                ended(runs, Run.Outcome.SKIPPED));
    }

    private static List<Run> ended(List<Run> runs, Run.Outcome outcome) {
        return runs.stream()
                .filter(run -> run.end() != null && run.end().outcome() == outcome)
                .toList();
    }
}
