package io.slipway.http.paths;

import io.slipway.http.HttpRequest;
import io.slipway.http.PathParameters;
import java.util.List;

/** A request with its route. */
public record Match(Route route, PathParameters parameters, HttpRequest request) {
    /** The permission that the request needs. */
    public Need need() {
        return route.need();
    }

    /** See {@link Target#paths}. Throws what the handler would if the body cannot be parsed. */
    public List<String> targets() {
        return route.target().paths(request, parameters);
    }

    /** What the request shows to a caller from whom other teams are hidden. */
    public Shows shows() {
        return request.path().contains("/../") ? Shows.NOTHING : route.shows();
    }
}
