package io.slipway.agent.http;

import io.slipway.agent.task.TaskRegistry;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.json.JsonCodec;
import io.slipway.mesosapi.TaskId;
import io.slipway.runtime.loop.EventLoop;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** {@code POST /ports/probe}, for masters: tells which ports of a task accept connections from others. */
public record PortProbeApi(TaskRegistry tasks, EventLoop loop) {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private record Query(String task, List<Integer> ports) {}

    private record Answer(List<Integer> open) {}

    /** Adds its route. */
    public void register(Router router) {
        router.on(
                "POST",
                "/ports/probe",
                (request, path) -> CompletableFuture.completedFuture(request.body())
                        .thenApply(body -> JsonCodec.PLAIN.read(body, Query.class))
                        .thenComposeAsync(this::probe, loop)
                        .thenApply(open -> HttpResponse.json(200, JsonCodec.PLAIN.bytes(new Answer(open)))));
    }

    private CompletableFuture<List<Integer>> probe(Query query) {
        CompletableFuture<List<Integer>> open = CompletableFuture.completedFuture(List.of());
        for (int port : query.ports()) {
            open = open.thenCombine(
                    tasks.accepts(new TaskId(query.task()), port, TIMEOUT),
                    (others, accepts) -> accepts
                            ? Stream.concat(others.stream(), Stream.of(port)).toList()
                            : others);
        }
        return open;
    }
}
