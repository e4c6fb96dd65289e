package io.slipway.node.process;

import io.slipway.agent.logs.search.SearchApi;
import io.slipway.http.HttpRequest;
import io.slipway.http.RouteNames;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.PathTable;
import io.slipway.routing.ServiceProxy;
import io.slipway.topology.network.plan.NodeReport;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The routes by which the requests of a process are counted and logged. */
public final class RequestRoutes {
    /** What an agent serves at its own address. */
    private static final List<String> OF_AGENT =
            List.of("/state", "/containers", "/monitor/statistics", "/files", "/health", SearchApi.PATH);

    /** What the leader asks agents all the time. */
    private static final Set<String> POLLED = Set.of(NodeReport.PATH, "/volumes/list");

    private static final Set<Need> UNLOGGED = Set.of(Need.NODE, Need.BALANCER, Need.FILES);

    private RequestRoutes() {}

    /** The route names of masters and agents; requests for any other path are counted as {@code other}. */
    public static RouteNames names(PathTable paths) {
        return new RouteNames(
                Stream.concat(paths.metricNames().stream(), OF_AGENT.stream()).toList());
    }

    /** Whether programs send a request all the time: nodes, frameworks, load balancers, and followers of output. */
    static boolean isProtocol(PathTable paths, HttpRequest request) {
        return UNLOGGED.contains(paths.need(request))
                || request.path().startsWith(SearchApi.PATH)
                || POLLED.contains(request.path())
                || ServiceProxy.serves(request.path())
                || request.path().endsWith("/api/v1/agent")
                || request.path().endsWith("/api/v1/scheduler");
    }
}
