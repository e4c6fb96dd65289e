package io.slipway.agent.exec;

import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.json.Json;
import io.slipway.mesosapi.TaskId;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * {@code POST /exec/port/PORT?task=}: starts a session of {@link ExecApi} whose streams are a TCP connection
 * to the task. It is
 * below {@code /exec} to need the same permissions. Thread-safe.
 */
public record ForwardApi(ExecSessions sessions, Function<TaskId, CompletableFuture<Optional<TaskPorts>>> ports) {
    /** Adds its route. */
    public void register(Router router) {
        router.on("POST", "/exec/port/{port}", (request, path) -> start(request, path.get("port")));
    }

    private CompletionStage<HttpResponse> start(HttpRequest request, String port) {
        TaskId task = ExecApi.task(request);
        boolean check = request.query().flag("check", false);
        return ports.apply(task)
                .thenApply(found -> found.isEmpty()
                        ? HttpResponse.message(410, "this agent runs no task '" + task + "'")
                        : sessions.start(
                                        task,
                                        "connect to port " + port,
                                        true,
                                        session -> check
                                                ? found.get().check(port)
                                                : found.get().connect(port, session))
                                .map(id -> HttpResponse.json(
                                        201, Json.bytes(Json.object().put("id", id))))
                                .orElseGet(() -> HttpResponse.message(
                                        429,
                                        "this agent forwards " + ExecSessions.MAX_CONNECTIONS
                                                + " connections already; close some")));
    }
}
