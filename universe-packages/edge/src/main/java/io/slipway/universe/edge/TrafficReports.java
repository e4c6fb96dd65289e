package io.slipway.universe.edge;

import io.slipway.client.Balancers;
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
        var report = new Balancers.Report(
                id,
                host,
                Optional.empty(),
                Optional.of(task),
                floating.map(address -> address.addresses().get(0)),
                floating.map(FloatingAddress::holds),
                wanted.stream()
                        .map(one -> traffic(one, known.getOrDefault(one, Traffic.NONE)))
                        .toList(),
                edge.refused().stream()
                        .map(one -> new Balancers.Refused(one.app(), one.configuredAt(), one.reason()))
                        .toList(),
                faults(edge),
                backends(),
                edge.answers().stream().map(TrafficReports::traffic).toList());
        HttpResponse.Full response = cluster.send(HttpRequest.json(
                        "POST", "/net/v1/traffic/balancer", report.json().toString()))
                .get(15, TimeUnit.SECONDS);
        refused = response.status() == 401 || response.status() == 403;
        if (response.status() != 200) {
            throw new IOException("the cluster has answered " + response.status());
        }
        Balancers.Wanted next = Json.parse(response.body()).as(Balancers.Wanted.class);
        wanted = next.tasks();
        floating.ifPresent(address -> address.takeRivals("leader", next.rivals().orElse(List.of())));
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

    private static Balancers.RouteTraffic traffic(Edge.Answered route) {
        AnswerCounter.Answers counts = route.answers();
        return new Balancers.RouteTraffic(
                route.app(),
                route.route(),
                new Balancers.Responses(counts.good(), counts.rejected(), counts.failed()),
                counts.open());
    }

    private List<Balancers.Backends> backends() throws IOException {
        return edge.outages().entrySet().stream()
                .map(app -> new Balancers.Backends(
                        app.getKey(), app.getValue().isEmpty() ? "" : "edge on " + host + " " + app.getValue()))
                .toList();
    }

    private static Balancers.TaskTraffic traffic(String task, Traffic traffic) {
        return new Balancers.TaskTraffic(
                task, traffic.weight(), traffic.open(), traffic.requests(), traffic.errors(), traffic.millis());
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
