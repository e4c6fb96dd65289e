package io.slipway.deploy.watch;

import io.slipway.client.ClientException;
import io.slipway.client.EdgeStatus;
import io.slipway.client.SlipwayClient;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.runtime.text.EscapedText;
import io.slipway.runtime.text.Format;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the instances of edge really serve.
 *
 * @param edges their pages; none if they or the masters do not tell
 */
public record ServedRoutes(List<EdgeStatus> edges) {
    private static final String NO_WAY = "none";

    /** Asks the cluster. A failure must not end the command that adds this to its result. */
    public static ServedRoutes of(SlipwayClient client) {
        try {
            return new ServedRoutes(
                    client.edgeRoutes().stream().filter(edge -> edge.serves()).toList());
        } catch (ClientException e) {
            return new ServedRoutes(List.of());
        }
    }

    /** The same without a request if none of these labels is for a load balancer. */
    public static ServedRoutes of(SlipwayClient client, Stream<String> labels) {
        return labels.anyMatch(name -> name.startsWith(AppDefinition.BALANCER_LABELS))
                ? of(client)
                : new ServedRoutes(List.of());
    }

    private Stream<EdgeStatus.Route> routes(String app) {
        return edges.stream()
                .flatMap(edge -> edge.routes().stream())
                .filter(route -> route.service().equals(app));
    }

    /** Whether edge is known not to lead this host to the app, or with an empty host this port. */
    public boolean lacks(String app, String host, int port) {
        return routes(app).findAny().isPresent()
                && routes(app)
                        .noneMatch(route -> host.isEmpty()
                                ? route.port() == port
                                : route.hosts().stream()
                                        .anyMatch(
                                                one -> one.replace("tls://", "").equalsIgnoreCase(host)));
    }

    /** What edge leaves out of an app, with the reasons. */
    public List<String> faults(String app) {
        return edges.stream()
                .flatMap(edge -> edge.faults().stream()
                        .filter(fault -> fault.app().equals(app))
                        .map(fault -> EscapedText.line("edge on " + edge.host() + ": " + fault.reason())))
                .toList();
    }

    /** One line for each route of an app with its counts, and for each fault. */
    public List<String> lines(String app) {
        Map<String, List<EdgeStatus.Route>> byWay =
                routes(app).collect(Collectors.groupingBy(ServedRoutes::ways, TreeMap::new, Collectors.toList()));
        byWay.remove(NO_WAY);
        return Stream.concat(
                        byWay.entrySet().stream()
                                .map(way -> "Route: " + EscapedText.line(way.getKey()) + ", "
                                        + Format.count(sum(way.getValue(), EdgeStatus.Counts::requests), "request")
                                        + ", "
                                        + Format.count(sum(way.getValue(), EdgeStatus.Counts::errors), "error")),
                        faults(app).stream().map(fault -> "Not served: " + fault))
                .toList();
    }

    private static long sum(List<EdgeStatus.Route> routes, ToLongFunction<EdgeStatus.Counts> count) {
        return routes.stream().map(EdgeStatus.Route::counts).mapToLong(count).sum();
    }

    /** The hosts and the port of a route. */
    public static String ways(EdgeStatus.Route route) {
        List<String> ways = new ArrayList<>(route.hosts());
        if (route.port() > 0) {
            ways.add(route.mode() + " :" + route.port());
        }
        return ways.isEmpty() ? NO_WAY : String.join(", ", ways);
    }
}
