package io.slipway.universe.jenkins.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.Headers;
import io.slipway.http.HtmlPage;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.MetricsPage;
import io.slipway.http.PathParameters;
import io.slipway.http.Router;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.runtime.metrics.Metrics;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** The routes of the pool's API. Thread-safe. */
public final class PoolApi {
    private static final int MAX_AGENTS = 10_000;
    private static final int TIMEOUT_SECONDS = 10;
    private static final List<String> LIMITS = List.of("minimum", "maximum");
    private static final Set<String> STREAMS = Set.of("stdout", "stderr");

    private final PoolAccess pool;

    private PoolApi(PoolAccess pool) {
        this.pool = pool;
    }

    /** Creates the API of a pool. */
    public static HttpHandler of(PoolAccess pool, Metrics metrics) {
        PoolApi api = new PoolApi(pool);
        MetricsPage page = new MetricsPage(metrics);
        HttpResponse overview = HtmlPage.load(PoolApi.class, "pool.html").response(200, Map.of());
        return new Router()
                .on("GET", "/", (request, parameters) -> done(overview))
                .on("GET", "/health", (request, parameters) -> api.health())
                .on("GET", "/metrics", (request, parameters) -> done(page.answer(request.withPath("/prometheus"))))
                .on("GET", "/v1/status", (request, parameters) -> api.status())
                .on("PUT", "/v1/templates/{name}", api::limit)
                .on("GET", "/v1/agents/{name}/log", api::log)
                .on("GET", "/v1/agents/{name}/credential", api::credential)
                .on("POST", "/v1/agents/{name}/begun", api::buildStarted)
                .on("GET", GuardJar.PATH, (request, parameters) -> done(GuardJar.response()));
    }

    /** Whether a request is one of those that build agents send to the pool's own port. */
    public static boolean isForAgents(HttpRequest request) {
        return request.path().equals(GuardJar.PATH) || request.path().matches("/v1/agents/[^/]+/(credential|begun)");
    }

    private CompletionStage<HttpResponse> health() {
        return pool.problem()
                .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .exceptionally(e -> "the pool does not respond")
                .thenApply(problem ->
                        problem.isEmpty() ? HttpResponse.text(200, "ok\n") : HttpResponse.message(503, problem));
    }

    private CompletionStage<HttpResponse> status() {
        return pool.status()
                .thenApply(snapshot -> HttpResponse.json(
                        200, PoolResponses.status(snapshot).json().pretty() + "\n"));
    }

    private CompletionStage<HttpResponse> limit(HttpRequest request, PathParameters parameters) {
        JsonNode body;
        try {
            body = Json.parse(request.text());
        } catch (JsonException e) {
            return done(HttpResponse.message(400, "the body is not valid JSON: " + e.getMessage()));
        }
        for (String field : (Iterable<String>) body::fieldNames) {
            if (!LIMITS.contains(field)) {
                return done(HttpResponse.message(
                        422,
                        "only " + String.join(" and ", LIMITS) + " can be changed here, not '" + field
                                + "'; templates are options of the pool's package"));
            }
        }
        for (String name : LIMITS) {
            JsonNode bound = body.path(name);
            if (!bound.isMissingNode() && (!bound.isInt() || bound.asInt() < 0 || bound.asInt() > MAX_AGENTS)) {
                return done(HttpResponse.message(
                        400, name + " is " + bound + ", expected a whole number from 0 to " + MAX_AGENTS));
            }
        }
        String name = parameters.get("name");
        return pool.limit(name, number(body, "minimum"), number(body, "maximum"))
                .thenApply(changed -> changed.<HttpResponse>map(template -> HttpResponse.json(
                                200, PoolResponses.template(template).json().pretty() + "\n"))
                        .orElseGet(() -> HttpResponse.message(404, "there is no template '" + name + "'")))
                .exceptionally(e -> HttpResponse.message(400, reason(e)));
    }

    private static Optional<Integer> number(JsonNode body, String name) {
        return body.path(name).isInt() ? Optional.of(body.path(name).asInt()) : Optional.empty();
    }

    private CompletionStage<HttpResponse> log(HttpRequest request, PathParameters parameters) {
        String stream = request.query().first("stream").orElse("stdout");
        String offset = request.query().first("offset").orElse("0");
        if (!STREAMS.contains(stream) || !offset.matches("\\d{1,18}")) {
            return done(HttpResponse.message(
                    400, "expected stream=stdout or stream=stderr, and offset= a number of bytes"));
        }
        String name = parameters.get("name");
        return pool.log(name, stream, Long.parseLong(offset))
                .thenApply(text -> text.<HttpResponse>map(found -> HttpResponse.text(200, found))
                        .orElseGet(() -> HttpResponse.message(
                                404, "there is no output of agent '" + name + "', or it was deleted")))
                .exceptionally(e -> HttpResponse.message(502, reason(e)));
    }

    private CompletionStage<HttpResponse> credential(HttpRequest request, PathParameters parameters) {
        String ticket = request.query().first("ticket").orElse("");
        return pool.redeem(parameters.get("name"), ticket)
                .thenApply(secret -> secret.<HttpResponse>map(text -> new HttpResponse.Full(
                                200,
                                Headers.of("Content-Type", "application/octet-stream", "Cache-Control", "no-store"),
                                text.getBytes(StandardCharsets.UTF_8)))
                        .orElseGet(() -> HttpResponse.message(403, "this ticket is invalid or was already used")))
                .exceptionally(e -> HttpResponse.message(502, reason(e)));
    }

    /** Needs no login: it returns no secrets and only does what the pool would do anyway. */
    private CompletionStage<HttpResponse> buildStarted(HttpRequest request, PathParameters parameters) {
        return pool.buildStarted(parameters.get("name"))
                .<HttpResponse>thenApply(closed -> closed
                        ? HttpResponse.text(200, "closed\n")
                        : new HttpResponse.Full(204, Headers.NONE, new byte[0]))
                .exceptionally(e -> HttpResponse.message(503, reason(e)));
    }

    private static String reason(Throwable failure) {
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        return String.valueOf(cause.getMessage());
    }

    private static CompletableFuture<HttpResponse> done(HttpResponse response) {
        return CompletableFuture.completedFuture(response);
    }
}
