package io.slipway.problems;

import io.slipway.endpoints.Proxies;
import io.slipway.mesosapi.TaskOwner;
import io.slipway.runtime.health.Problem;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds what load balancers leave out, and their own faults. */
final class RouteProblems {
    /** A host name that moves from one app to another is contested for a moment. */
    private static final Duration DELAY = Duration.ofSeconds(10);

    private RouteProblems() {}

    static Stream<Finding> find(Proxies.About balancer) {
        String edge = TaskOwner.ofTask(balancer.task()).map(TaskOwner::path).orElse("/edge");
        String next = "slipway edge list" + (edge.equals("/edge") ? "" : " --name " + edge.substring(1));
        Map<String, String> byApp = new TreeMap<>();
        balancer.faults().forEach(fault -> byApp.merge(fault.app(), fault.reason(), (one, more) -> one + "; " + more));
        return byApp.entrySet().stream()
                .map(app -> app.getKey().isEmpty()
                        ? Problem.warning("edge-failing", edge, app.getValue(), next)
                                .criticalIf(balancer.faults().stream().anyMatch(Proxies.Fault::critical))
                                .withPath(edge)
                        : Problem.warning("route-refused", app.getKey(), app.getValue(), next)
                                .withPath(app.getKey()))
                .map(problem -> new Finding(problem, AppProblems.SOURCE, DELAY));
    }
}
