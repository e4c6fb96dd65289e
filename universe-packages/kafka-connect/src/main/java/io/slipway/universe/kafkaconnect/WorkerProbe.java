package io.slipway.universe.kafkaconnect;

import io.slipway.client.Connector;
import io.slipway.client.ServiceReports;
import io.slipway.client.json.Json;
import io.slipway.http.DoorProof;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.NetworkTransport;
import io.slipway.http.RecentTransports;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Asks the REST API of the workers. A failed connector is a warning: a restart would only disturb the others.
 *
 * @param own the address of this worker
 */
record WorkerProbe(Function<URI, HttpTransport> network, URI own, String proof) {
    private static final int CONNECTIONS = 16;
    private static final int OWN_SECONDS = 12;
    private static final int OTHER_SECONDS = 5;

    static WorkerProbe of(WorkerSettings worker, String proof) {
        return new WorkerProbe(
                new RecentTransports(NetworkTransport::new, CONNECTIONS)::to,
                URI.create("http://" + worker.host() + ":" + worker.restPort()),
                proof);
    }

    /** Why this worker cannot serve. */
    Optional<String> problem() {
        try {
            get(own, "/health", OWN_SECONDS);
            return Optional.empty();
        } catch (IllegalStateException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Without the causes, which can quote records: everybody can ask for this report. */
    String warnings(String service) {
        List<String> warnings = connectors().stream()
                .filter(one -> one.hasFailed() || one.stall().isPresent())
                .map(one -> "the connector " + one.name() + (one.hasFailed() ? " has failed" : " is stalled")
                        + "; 'slipway service " + service + " connector list' says why")
                .toList();
        return ServiceReports.Warnings.of(warnings).json().toString();
    }

    /** All, by name. A task in the {@link RetryLog} of its worker has the state {@code RETRYING}. */
    List<Connector> connectors() {
        Map<String, Json> retries = new HashMap<>();
        Map<String, Json> stalls = new HashMap<>();
        List<Connector> all = new ArrayList<>();
        new TreeMap<>(get(own, "/connectors?expand=status", OWN_SECONDS).fields()).forEach((name, connector) -> {
            List<Json> tasks = new ArrayList<>();
            for (Json task : connector.at("status", "tasks").items()) {
                Json trace = entry(retries, "/slipway/retries", name, task);
                Json stall = entry(stalls, "/slipway/stalls", name, task);
                Json marked = stall.isMissing() ? task : task.with("stalled", stall);
                tasks.add(
                        trace.isMissing()
                                ? marked
                                : task.with("state", "RETRYING").with("trace", trace));
            }
            all.add(new Connector(connector.get("status").with("tasks", Json.array(tasks))));
        });
        return all;
    }

    /**
     * What the worker of a running task reports about it. Each worker is asked once, and kept in {@code reports}.
     */
    private Json entry(Map<String, Json> reports, String path, String connector, Json task) {
        return task.get("state").text("").equals("RUNNING")
                ? reports.computeIfAbsent(task.get("worker_id").text(""), worker -> report(worker, path))
                        .get(RetryLog.task(connector, task.get("id").number(0)))
                : Json.MISSING;
    }

    private Json report(String worker, String path) {
        try {
            return get(URI.create("http://" + worker), path, OTHER_SECONDS);
        } catch (IllegalStateException e) {
            return Json.MISSING; // the worker is gone, and its tasks are about to move
        }
    }

    Json settingsAndStatus() {
        return get(own, "/connectors?expand=status&expand=info", OWN_SECONDS);
    }

    List<Json> offsets(String connector) {
        return get(own, path(connector) + "/offsets", OWN_SECONDS)
                .get("offsets")
                .items();
    }

    void restart(String connector) {
        send(own, HttpRequest.json("POST", path(connector) + "/restart?includeTasks=true", "{}"), OWN_SECONDS);
    }

    private static String path(String connector) {
        return "/connectors/"
                + URLEncoder.encode(connector, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private Json get(URI worker, String path, int seconds) {
        return send(worker, HttpRequest.get(path), seconds);
    }

    private Json send(URI worker, HttpRequest request, int seconds) {
        try {
            HttpResponse.Full answer = network.apply(worker)
                    .send(request.withHeaders(Headers.of(DoorProof.FIELD, proof)))
                    .orTimeout(seconds, TimeUnit.SECONDS)
                    .join();
            if (answer.status() / 100 != 2) {
                throw new IllegalStateException("the worker answers " + answer.status() + ": " + answer.text());
            }
            return Json.parse(answer.body());
        } catch (CompletionException e) {
            throw new IllegalStateException("the worker does not answer: " + e.getCause(), e);
        }
    }
}
