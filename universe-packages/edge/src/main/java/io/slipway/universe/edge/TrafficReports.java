package io.slipway.universe.edge;

import io.slipway.client.EdgeStatus;
import io.slipway.client.json.Json;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.runtime.codes.FaultCode;
import io.slipway.runtime.time.Clock;
import io.slipway.universe.edge.floating.FloatingAddress;
import io.slipway.universe.edge.haproxy.AnswerCounter;
import io.slipway.universe.edge.haproxy.Traffic;
import io.slipway.universe.edge.route.Routes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Tells the leader about the tasks that it asks for: stops and releases wait for this. For one thread. */
final class TrafficReports {
    private static final Set<FaultCode> CRITICAL = Set.of(FaultCode.NOT_APPLIED, FaultCode.ADDRESS_FAILING);

    private final HttpTransport cluster;
    private final Edge edge;
    private final String id = UUID.randomUUID().toString();
    private final String host;
    private final String task;
    private List<String> wanted = List.of();
    private volatile boolean refused;

    TrafficReports(HttpTransport cluster, Edge edge, String host, String task) {
        this.task = task;
        this.cluster = cluster;
        this.edge = edge;
        this.host = host;
    }

    /** Sends one. The leader responds when the next is due. */
    void send(Optional<FloatingAddress> floating)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        Map<String, Traffic> known = wanted.isEmpty() ? Map.of() : edge.traffic();
        edge.checkLog(Clock.system().now());
        Json report = Json.object()
                .with("id", id)
                .with("host", host)
                .with("task", task)
                .with("backends", backends())
                .with(
                        "routes",
                        Json.array(edge.answers().stream()
                                .map(TrafficReports::json)
                                .toList()))
                .with(
                        "refused",
                        Json.array(edge.refused().stream()
                                .map(TrafficReports::json)
                                .toList()))
                .with("faults", Json.records(faults(edge)))
                .with(
                        "tasks",
                        Json.array(wanted.stream()
                                .map(task -> json(task, known.getOrDefault(task, Traffic.NONE)))
                                .toList()));
        if (floating.isPresent()) {
            report = report.with("floating", floating.get().addresses().get(0))
                    .with("holds", floating.get().holds());
        }
        HttpResponse.Full response = cluster.send(
                        HttpRequest.json("POST", "/net/v1/traffic/balancer", report.toString()))
                .get(15, TimeUnit.SECONDS);
        refused = response.status() == 401 || response.status() == 403;
        if (response.status() != 200) {
            throw new IOException("the cluster has answered " + response.status());
        }
        Json answer = Json.parse(response.body());
        wanted = answer.get("tasks").texts();
        floating.ifPresent(
                address -> address.takeRivals("leader", answer.get("rivals").texts()));
    }

    /** As the leader and the status page have them. */
    static List<EdgeStatus.Fault> faults(Edge edge) {
        return edge.faults().entrySet().stream()
                .map(fault -> new EdgeStatus.Fault(
                        fault.getValue().app(),
                        fault.getKey(),
                        Optional.of(CRITICAL.contains(fault.getValue().code())),
                        Optional.of(fault.getValue().code().text()),
                        Optional.of(fault.getValue().service()),
                        Optional.of(fault.getValue().claim())))
                .toList();
    }

    private static Json json(Edge.Answered route) {
        AnswerCounter.Answers counts = route.answers();
        return Json.object()
                .with("app", route.app())
                .with("route", route.route())
                .with(
                        "answers",
                        Json.object()
                                .with("good", counts.good())
                                .with("rejected", counts.rejected())
                                .with("failed", counts.failed()))
                .with("open", counts.open());
    }

    private Json backends() throws IOException {
        return Json.array(edge.outages().entrySet().stream()
                .map(app -> Json.object()
                        .with("app", app.getKey())
                        .with("failure", app.getValue().isEmpty() ? "" : "edge on " + host + " " + app.getValue()))
                .toList());
    }

    private static Json json(Routes.Refused version) {
        return Json.object()
                .with("app", version.app())
                .with("configuredAt", version.configuredAt())
                .with("reason", version.reason());
    }

    private static Json json(String task, Traffic traffic) {
        return Json.object()
                .with("task", task)
                .with("weight", traffic.weight())
                .with("open", traffic.open())
                .with("requests", traffic.requests())
                .with("errors", traffic.errors())
                .with("millis", traffic.millis());
    }

    /** For the status page. Any thread. */
    List<String> problems() {
        return refused
                ? List.of("stops and releases do not wait for this load balancer: it may not report its traffic;"
                        + " name it edge or edge/NAME, or set service.account-token to a token of a developer"
                        + " of /edge")
                : List.of();
    }
}
