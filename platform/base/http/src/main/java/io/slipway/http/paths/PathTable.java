package io.slipway.http.paths;

import io.slipway.http.HeadAsGet;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.PathIndex;
import io.slipway.http.PathParameters;
import java.util.List;
import java.util.Optional;

/**
 * Finds the route of each request at the front door, in the same way as its handler is found: by the first component
 * that owns its path, and then by that one's templates. Requests without a route are for admins only and are forwarded
 * to the leader. Immutable.
 */
public final class PathTable {
    private static final Route UNKNOWN =
            Route.passed("", "/**", Need.ADMINISTER, "").build();

    private final List<Indexed> all;

    private record Indexed(Component component, PathIndex<Route> index) {
        static Indexed of(Component component) {
            PathIndex<Route> index = new PathIndex<>();
            component
                    .handled()
                    .forEach(route -> route.methods()
                            .forEach(method -> index.add(method, route.template(), route.exclusive(), route)));
            return new Indexed(component, index);
        }

        String path(HttpRequest request) {
            return component
                    .spelling()
                    .apply(request.path().substring(component.base().length()));
        }

        Optional<Match> match(HttpRequest request) {
            String method = HeadAsGet.sentMethod(request);
            String path = path(request);
            PathIndex.Found<Route> found = index.find(method, path);
            if (found.value() != null) {
                return Optional.of(new Match(found.value(), found.parameters(), request));
            }
            List<String> segments = PathSegments.of(path);
            for (Route route : component.passed()) {
                PathParameters parameters = route.has(method) ? route.template().match(segments) : null;
                if (parameters != null) {
                    return Optional.of(new Match(route, parameters, request));
                }
            }
            return Optional.empty();
        }
    }

    /** @throws IllegalArgumentException if a component has a route twice */
    public PathTable(List<Component> components) {
        all = components.stream().map(Indexed::of).toList();
    }

    private Optional<Indexed> owner(HttpRequest request) {
        return all.stream().filter(one -> one.component.owns(request.path())).findFirst();
    }

    /** The route of a request. */
    public Match match(HttpRequest request) {
        return find(request).orElseGet(() -> new Match(UNKNOWN, PathParameters.NONE, request));
    }

    private Optional<Match> find(HttpRequest request) {
        return owner(request).flatMap(owner -> owner.match(request));
    }

    /** The permission that a request needs. */
    public Need need(HttpRequest request) {
        return match(request).need();
    }

    /** How followers handle a request. */
    public Follower follower(HttpRequest request) {
        return match(request).route().follower();
    }

    /** Whether a route has this method and path. */
    public boolean knows(String method, String path) {
        return find(HttpRequest.get(path).withMethod(method)).isPresent();
    }

    /** The answer 404 or 405, if the component that owns the path declares its handlers and has none for it. */
    public Optional<HttpResponse.Full> missing(HttpRequest request) {
        return owner(request)
                .filter(owner -> !owner.component.handled().isEmpty()
                        && owner.match(request).isEmpty())
                .map(owner ->
                        owner.index.find(request.method(), owner.path(request)).refusal(request));
    }

    /** In the order in which they are tried. */
    public List<Component> components() {
        return all.stream().map(Indexed::component).toList();
    }

    /** See {@link io.slipway.http.RouteNames}. */
    public List<String> metricNames() {
        return all.stream().flatMap(one -> one.component.metricNames().stream()).toList();
    }
}
