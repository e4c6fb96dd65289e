package io.slipway.routing;

import io.slipway.endpoints.AppEndpoints;
import io.slipway.endpoints.Endpoint;
import io.slipway.marathonapi.DrainLabels;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.ServiceLabels;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Where requests for a service go.
 *
 * @param labels the service's name, with slashes between its segments, and its options
 * @param app the app that serves it
 * @param backends the tasks that can respond; none while no task of the app runs
 * @param proof the path of the secret with which the front door vouches for requests; empty for none
 * @param password the path of the secret with which the front door logs in at the service; empty for none
 */
record ServiceRoute(ServiceLabels labels, PathId app, List<Backend> backends, String proof, String password) {
    ServiceRoute {
        backends = List.copyOf(backends);
    }

    /**
     * A task that can respond.
     *
     * @param address such as {@code http://10.0.0.7:31005}
     * @param state whether it should get requests
     * @param weight its share of them
     * @param responseTime after which a request without a response counts as failed
     */
    record Backend(String task, URI address, Endpoint.State state, int weight, Duration responseTime) {}

    /**
     * The routes to the versions of an app that have a service name. Versions share one if their requests are treated
     * alike, so that a failed request can go on to any of their tasks.
     */
    static List<ServiceRoute> all(String name, AppEndpoints app) {
        Map<List<Object>, ServiceRoute> routes = new LinkedHashMap<>();
        for (AppEndpoints.Version version : app.versions()) {
            ServiceLabels.of(version.app().labels())
                    .filter(labels -> labels.name().equals(name))
                    .ifPresent(labels -> routes.merge(
                            List.of(
                                    labels.stripped(),
                                    labels.ownLogin(),
                                    labels.sticky(),
                                    secret(version.app(), ServiceLabels.PROOF),
                                    secret(version.app(), ServiceLabels.PASSWORD)),
                            of(labels, version),
                            ServiceRoute::plus));
        }
        return List.copyOf(routes.values());
    }

    private ServiceRoute plus(ServiceRoute other) {
        return new ServiceRoute(labels, app, backendsOf(List.of(this, other)), proof, password);
    }

    static List<Backend> backendsOf(List<ServiceRoute> routes) {
        return routes.stream().flatMap(route -> route.backends.stream()).toList();
    }

    /** An endpoint without the port that the labels name is no backend. */
    private static ServiceRoute of(ServiceLabels labels, AppEndpoints.Version app) {
        Duration responseTime = DrainLabels.responseTime(app.app());
        return new ServiceRoute(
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
                                        endpoint.weight(),
                                        responseTime)))
                        .toList(),
                labels.ownLogin() ? "" : secret(app.app(), ServiceLabels.PROOF),
                labels.ownLogin() ? "" : secret(app.app(), ServiceLabels.PASSWORD));
    }

    private static String secret(RunSpec app, String label) {
        return Optional.ofNullable(app.labels().get(label))
                .map(app.secrets()::get)
                .orElse("");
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
