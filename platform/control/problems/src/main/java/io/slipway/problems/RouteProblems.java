package io.slipway.problems;

import io.slipway.endpoints.Proxies;
import io.slipway.mesosapi.TaskOwner;
import io.slipway.runtime.codes.FaultCode;
import io.slipway.runtime.health.Problem;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds what load balancers leave out, and their own faults. */
final class RouteProblems {
    /** A host name that moves from one app to another is contested for a moment. */
    private static final Duration DELAY = Duration.ofSeconds(10);

    private static final String OF_EDGE = "edge-failing";

    private RouteProblems() {}

    static Stream<Finding> find(Proxies.About balancer) {
        String edge = TaskOwner.ofTask(balancer.task()).map(TaskOwner::path).orElse("/edge");
        String next = "slipway edge list" + (edge.equals("/edge") ? "" : " --name " + edge.substring(1));
        Map<List<String>, String> reasons = new LinkedHashMap<>();
        balancer.faults().stream()
                .sorted(Comparator.comparing(Proxies.Fault::app))
                .forEach(fault -> reasons.merge(
                        List.of(kind(fault), fault.app().isEmpty() ? edge : fault.app()),
                        fault.reason(),
                        (one, more) -> one + "; " + more));
        boolean critical = balancer.faults().stream().anyMatch(Proxies.Fault::critical);
        return reasons.entrySet().stream()
                .map(one -> Problem.warning(one.getKey().get(0), one.getKey().get(1), one.getValue(), next)
                        .criticalIf(critical && one.getKey().get(0).equals(OF_EDGE))
                        .withPath(one.getKey().get(1)))
                .map(problem -> new Finding(problem, AppProblems.SOURCE, DELAY));
    }

    private static String kind(Proxies.Fault fault) {
        if (fault.app().isEmpty()) {
            return OF_EDGE;
        }
        return fault.code().equals(Optional.of(FaultCode.CERTIFICATE_FAILING.text()))
                ? "certificate-failing"
                : "route-refused";
    }
}
