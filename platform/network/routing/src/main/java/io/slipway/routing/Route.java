package io.slipway.routing;

import io.slipway.endpoints.AppEndpoints;
import io.slipway.endpoints.Endpoint;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ServiceLabels;
import java.net.URI;
import java.util.List;

/**
 * Where requests for a service go.
 *
 * @param labels the service's name, with slashes between its segments, and its options
 * @param app the app that serves it
 * @param backends the tasks that can respond; none while no task of the app runs
 */
record Route(ServiceLabels labels, PathId app, List<Backend> backends) {
    Route {
        backends = List.copyOf(backends);
    }

    /**
     * A task that can respond.
     *
     * @param address such as {@code http://10.0.0.7:31005}
     * @param state whether it should get requests
     * @param weight its share of them
     */
    record Backend(String task, URI address, Endpoint.State state, int weight) {}

    /** The route to an app with these labels. An endpoint without the port that the labels name is no backend. */
    static Route of(ServiceLabels labels, AppEndpoints app) {
        return new Route(
                labels,
                app.app().id(),
                app.endpoints().stream()
                        .filter(endpoint -> !endpoint.host().isEmpty() && endpoint.state() != Endpoint.State.STANDBY)
                        .flatMap(endpoint -> endpoint.ports().stream()
                                .filter(port -> port > 0)
                                .skip(labels.portIndex())
                                .limit(1)
                                .map(port -> new Backend(
                                        endpoint.taskId(),
                                        address(labels, endpoint, port),
                                        endpoint.state(),
                                        endpoint.weight())))
                        .toList());
    }

    private static URI address(ServiceLabels labels, Endpoint endpoint, int port) {
        String host = endpoint.host().contains(":") ? "[" + endpoint.host() + "]" : endpoint.host();
        return URI.create(labels.scheme() + "://" + host + ":" + port);
    }

    /** The prefix of its paths at the front door. */
    String prefix() {
        return ServiceProxy.PREFIX + "/" + labels.name();
    }

    /** How many segments the prefix has. */
    int segments() {
        return 1 + labels.name().split("/").length;
    }

    /** Whether {@code authority} is that of a backend. */
    boolean isBackend(String authority) {
        return backends.stream()
                .anyMatch(
                        backend -> authority.equalsIgnoreCase(backend.address().getRawAuthority()));
    }
}
