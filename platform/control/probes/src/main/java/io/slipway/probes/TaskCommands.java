package io.slipway.probes;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.frontdoor.AgentRoutes;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Query;
import io.slipway.json.Json;
import io.slipway.mesosapi.AgentId;
import io.slipway.scheduler.analysis.Probes;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs the commands of release checks in tasks, as sessions of their agents' {@code /exec}. Thread-safe. */
public record TaskCommands(AgentRoutes agents) implements Probes.Commands {
    private static final long LIMIT_SECONDS = 60;
    private static final int LINE_MAX = 200;

    @Override
    public CompletableFuture<Probes.Exit> run(AgentId agent, String task, List<String> command) {
        return agents.find(agent.value())
                .thenCompose(found -> run(
                        found.orElseThrow(() -> new IllegalStateException("the agent " + agent + " cannot be reached")),
                        new Query(Map.of("task", List.of(task))).written(),
                        command))
                .toCompletableFuture();
    }

    private static CompletionStage<Probes.Exit> run(HttpHandler agent, String query, List<String> command) {
        String body = Json.object().set("command", Json.texts(command)).toString();
        return json(agent, HttpRequest.json("POST", "/exec" + query, body)).thenCompose(started -> {
            String url = "/exec/" + started.path("id").asText() + query;
            return read(agent, url, 0, "")
                    .orTimeout(LIMIT_SECONDS, TimeUnit.SECONDS)
                    .whenComplete((exit, failure) -> {
                        CompletionStage<?> _ = agent.handle(HttpRequest.of("DELETE", url, Headers.NONE, new byte[0]));
                    })
                    .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                            failure.getCause() instanceof TimeoutException
                                    ? new IllegalStateException(
                                            "the command did not end within " + LIMIT_SECONDS + " s")
                                    : failure));
        });
    }

    /** @param tail the end of the output so far */
    private static CompletableFuture<Probes.Exit> read(HttpHandler agent, String url, long from, String tail) {
        return json(agent, HttpRequest.get(url + "&from=" + from)).thenComposeAsync(read -> {
            StringBuilder output = new StringBuilder(tail);
            read.path("output")
                    .forEach(piece -> output.append(new String(
                            Base64.getDecoder().decode(piece.path("data").asText()), StandardCharsets.UTF_8)));
            String end = output.substring(Math.max(0, output.length() - LINE_MAX));
            if (read.has("problem")) {
                throw new IllegalStateException(read.path("problem").asText());
            }
            return read.has("exitCode")
                    ? CompletableFuture.completedFuture(new Probes.Exit(
                            read.path("exitCode").asInt(), end.strip().lines().reduce("", (first, last) -> last)))
                    : read(agent, url, read.path("next").asLong(), end);
        });
    }

    private static CompletableFuture<JsonNode> json(HttpHandler agent, HttpRequest request) {
        return agent.handle(request)
                .thenApply(HttpResponse.Full.class::cast)
                .thenApply(response -> {
                    if (response.status() >= 300) {
                        throw new IllegalStateException(
                                "the agent has answered " + response.status() + " " + response.text());
                    }
                    return Json.parse(response.body());
                })
                .toCompletableFuture();
    }
}
