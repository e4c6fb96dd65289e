package io.slipway.agent.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.agent.checkpoint.TaskRecord;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.json.JsonPart;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.json.MesosJson;
import io.slipway.mesosapi.json.OperatorJson;
import io.slipway.mesoswire.Format;
import io.slipway.mesoswire.MessageType;
import io.slipway.mesoswire.Refusal;
import io.slipway.runtime.loop.Failures;
import io.slipway.runtime.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * The operator API v1 of an agent. Thread-safe.
 *
 * @param blocking for reading files
 * @see <a href="https://mesos.apache.org/documentation/latest/operator-http-api/#agent-api">Mesos: agent API</a>
 */
record AgentCalls(
        Supplier<CompletableFuture<AgentSnapshot>> snapshots, FilesApi files, Executor blocking, Clock clock) {
    private static final String SERVED =
            "GET_HEALTH, GET_VERSION, GET_FLAGS, GET_METRICS, GET_AGENT, GET_STATE, GET_TASKS,"
                    + " GET_EXECUTORS, GET_FRAMEWORKS, GET_CONTAINERS, GET_OPERATIONS, LIST_FILES, READ_FILE";

    CompletionStage<HttpResponse> handle(HttpRequest request) {
        return CompletableFuture.completedFuture(request)
                .thenCompose(this::answer)
                .exceptionally(AgentCalls::problem);
    }

    private CompletableFuture<HttpResponse> answer(HttpRequest request) {
        JsonPart call = JsonPart.root(Format.body(request, MessageType.AGENT_CALL));
        String type = call.get("type").text();
        Format format = Format.accepted(request);
        CompletableFuture<ObjectNode> answer = switch (type) {
            case "LIST_FILES", "READ_FILE" -> CompletableFuture.supplyAsync(() -> files.call(type, call), blocking);
            case "GET_CONTAINERS" ->
                snapshots
                        .get()
                        .thenCompose(Measured::all)
                        .thenApply(all -> OperatorJson.typed(
                                type, member -> member.set("containers", Json.array(all, this::container))));
            default ->
                snapshots
                        .get()
                        .thenApply(snapshot -> OperatorJson.typed(type, member -> state(type, snapshot, member)));
        };
        return answer.thenApply(json -> format.response(MessageType.AGENT_RESPONSE, json));
    }

    private static HttpResponse problem(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        if (cause instanceof Refusal refusal) {
            return refusal.response();
        }
        if (cause instanceof JsonException invalid) {
            return HttpResponse.text(400, "Failed to validate agent::Call: " + invalid.getMessage());
        }
        throw new CompletionException(cause);
    }

    private void state(String type, AgentSnapshot snapshot, ObjectNode member) {
        switch (type) {
            case "GET_HEALTH" -> member.put("healthy", true);
            case "GET_VERSION" ->
                member.putObject("version_info").put("version", snapshot.info().release());
            case "GET_FLAGS" -> member.putArray("flags");
            case "GET_OPERATIONS" -> member.putArray("operations");
            case "GET_AGENT" -> member.set("agent_info", MesosJson.agent(snapshot.info()));
            case "GET_METRICS" ->
                member.set(
                        "metrics",
                        Json.array(
                                MesosMetrics.of(snapshot, clock.now()).entrySet(),
                                metric -> Json.object()
                                        .put("name", metric.getKey())
                                        .put("value", metric.getValue())));
            case "GET_TASKS" -> tasks(snapshot, member);
            case "GET_EXECUTORS" -> executors(snapshot, member);
            case "GET_FRAMEWORKS" ->
                member.set(
                        "frameworks",
                        Json.array(
                                snapshot.tasks().stream()
                                        .map(task -> task.record().framework())
                                        .distinct()
                                        .toList(),
                                info -> Json.object().set("framework_info", MesosJson.framework(info))));
            case "GET_STATE" ->
                List.of("GET_TASKS", "GET_EXECUTORS", "GET_FRAMEWORKS")
                        .forEach(part -> state(part, snapshot, member.putObject(part.toLowerCase(Locale.ROOT))));
            default ->
                throw new Refusal(
                        501,
                        "The agent call '" + type + "' is not supported; supported are " + SERVED
                                + ", LAUNCH_NESTED_CONTAINER_SESSION, ATTACH_CONTAINER_OUTPUT"
                                + " and the calls for them");
        }
    }

    private static void tasks(AgentSnapshot snapshot, ObjectNode member) {
        for (AgentSnapshot.Task task : snapshot.tasks()) {
            TaskState state = task.latest().state();
            String list = !task.active()
                    ? "terminated_tasks"
                    : state == TaskState.TASK_STAGING ? "queued_tasks" : "launched_tasks";
            if (!task.record().task().runsExecutor()) {
                member.withArrayProperty(list)
                        .add(OperatorJson.task(
                                task.record().frameworkId(),
                                task.record().task(),
                                state,
                                state,
                                List.of(task.latest())));
            }
        }
    }

    private static void executors(AgentSnapshot snapshot, ObjectNode member) {
        for (AgentSnapshot.Task task : snapshot.tasks()) {
            if (task.record().task().runsExecutor()) {
                member.withArrayProperty(task.active() ? "executors" : "completed_executors")
                        .addObject()
                        .set(
                                "executor_info",
                                OperatorJson.executor(
                                        task.record().frameworkId(),
                                        task.record().task()));
            }
        }
    }

    private ObjectNode container(Measured measured) {
        TaskRecord record = measured.task().record();
        ObjectNode json = Json.object().put("executor_name", record.task().name());
        json.putObject("framework_id").put("value", record.frameworkId().value());
        json.putObject("executor_id").put("value", StateJson.executorId(record.task()));
        json.putObject("container_id").put("value", record.containerId().value());
        json.set("container_status", StateJson.container(measured.task()).path("status"));
        return json.set("resource_statistics", StateJson.statistics(measured.usage(), clock.now(), measured.task()));
    }
}
