package io.slipway.node.traffic;

import io.slipway.http.HttpHandler;
import io.slipway.http.HttpTransport;
import io.slipway.routing.EndpointsApi;
import io.slipway.routing.ServiceProxy;
import io.slipway.routing.TrafficApi;
import io.slipway.routing.TrafficReporter;
import io.slipway.scheduler.Scheduler;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A master's part in the reports of proxies: it takes them while it leads, and reports on its own front door. */
public final class ClusterTraffic implements AutoCloseable {
    private final EndpointsApi endpoints;
    private final TrafficApi reports;
    private final String process;
    private final String host;
    private final CompletableFuture<HttpTransport> leader = new CompletableFuture<>();
    private volatile @Nullable TrafficReporter reporter;

    /** @param process tells this process from all others */
    public ClusterTraffic(Scheduler scheduler, String process, String host) {
        this.endpoints = new EndpointsApi(scheduler.endpoints(), process);
        this.reports = new TrafficApi(scheduler.proxies());
        this.process = process;
        this.host = host;
    }

    /** The apps for load balancers. */
    public HttpHandler endpoints() {
        return endpoints;
    }

    /** Takes reports. */
    public HttpHandler reports() {
        return reports;
    }

    /** Reports on the front door's proxy, and returns it. */
    public ServiceProxy reporting(ServiceProxy proxy) {
        reporter = TrafficReporter.start(
                proxy.source(process, host), () -> leader.isDone() ? List.of(leader::join) : List.of());
        return proxy;
    }

    /** Where its reports go. */
    public void reportTo(HttpTransport frontDoor) {
        leader.complete(frontDoor);
    }

    @Override
    public void close() {
        Optional.ofNullable(reporter).ifPresent(TrafficReporter::close);
        reports.close();
        endpoints.close();
    }
}
