package io.slipway.cli;

import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.jetty.HttpServer;
import io.slipway.http.jetty.HttpServerConfig;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/** A fake front door on the loopback address, with scripted responses over real HTTP. */
final class FakeDoor implements HttpHandler, AutoCloseable {
    static final String VERSION = "GET /dcos-metadata/dcos-version.json";

    /** Without the requests for the {@link #VERSION}, which every command makes first. */
    final List<HttpRequest> asked = new ArrayList<>();

    int versionsAsked;
    private final Map<String, Function<HttpRequest, HttpResponse>> answers = new LinkedHashMap<>();
    private final HttpServer server;

    FakeDoor() {
        server = HttpServer.start(HttpServerConfig.loopback(0), this);
        on("GET /v2/info", 200, "{\"name\":\"marathon\",\"version\":\"0.1.0\"}");
        on(VERSION, 200, "{\"slipway-version\":\"0.4.0\"}");
        on("GET /v2/queue", 200, "{\"queue\":[]}");
        on("GET /v2/deployments", 200, "[]");
        on("GET /v2/apps", 200, "{\"apps\":[]}");
        on("GET /mesos/slaves", 200, "{\"slaves\":[]}");
        on("GET /v2/pods/::status", 200, "[]");
        on("GET /v1/jobs", 200, "[]");
        on("POST /package/list", 200, "{}");
        on("POST /slipway/v1/capacity/fit", 200, "{\"fits\":true}");
        Stream.of(
                        "volumes",
                        "problems",
                        "releases",
                        "network",
                        "overview/counts",
                        "overview/services",
                        "overview/nodes",
                        "overview/tasks")
                .forEach(list -> on("GET /slipway/v1/" + list, 200, "{}"));
    }

    /** Sets the response to {@code METHOD /path}. */
    synchronized FakeDoor on(String request, int status, String json) {
        return on(request, http -> HttpResponse.json(status, json));
    }

    synchronized FakeDoor on(String request, Function<HttpRequest, HttpResponse> answer) {
        answers.put(request, answer);
        return this;
    }

    String url() {
        return "http://127.0.0.1:" + server.port();
    }

    /** The request bodies of {@code METHOD /path}, in order. */
    synchronized List<String> bodies(String request) {
        return asked.stream()
                .filter(http -> (http.method() + " " + http.path()).equals(request))
                .map(HttpRequest::text)
                .toList();
    }

    @Override
    public synchronized CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        String name = request.method() + " " + request.path();
        if (name.equals(VERSION)) {
            versionsAsked++;
        } else {
            asked.add(request);
        }
        Function<HttpRequest, HttpResponse> answer = answers.get(name);
        return CompletableFuture.completedFuture(
                answer == null
                        ? HttpResponse.json(404, "{\"message\":\"" + name + " is not there\"}")
                        : answer.apply(request));
    }

    @Override
    public void close() {
        server.close();
    }
}
