package io.slipway.scheduler.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.PathId;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.scheduler.events.EventHub;
import java.nio.charset.StandardCharsets;

/** Calls the API of a {@link FakeScheduler}. Request bodies have single quotes. */
abstract class MarathonApiCalls {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    final SimulatedTime time = new SimulatedTime();
    final FakeScheduler scheduler = new FakeScheduler();
    final Metrics metrics = new Metrics();
    final MarathonApi api = new MarathonApi(
            scheduler,
            new EventHub(time.newLoop("events"), metrics, "e"),
            new ServerInfo("0.1.0", "127.0.0.1:7070", 7070, false, "marathon", "*", 604_800),
            metrics,
            time);

    AppDefinition app(String id) {
        return scheduler.root.app(PathId.absolute(id)).orElseThrow();
    }

    HttpResponse.Full get(String path) {
        return call(HttpRequest.get(path));
    }

    HttpResponse.Full post(String path, String body) {
        return send("POST", path, body);
    }

    HttpResponse.Full put(String path, String body) {
        return send("PUT", path, body);
    }

    HttpResponse.Full send(String method, String path, String body) {
        byte[] bytes = body.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        return call(HttpRequest.of(method, path, Headers.NONE, bytes));
    }

    HttpResponse.Full call(HttpRequest request) {
        return (HttpResponse.Full) respond(request);
    }

    HttpResponse respond(HttpRequest request) {
        return api.handle(request).toCompletableFuture().join();
    }

    static JsonNode body(HttpResponse.Full response) {
        try {
            return MAPPER.readTree(response.body());
        } catch (java.io.IOException e) {
            throw new AssertionError(response.text(), e);
        }
    }
}
