package io.slipway.http.paths;

import io.slipway.http.HttpRequest;
import io.slipway.http.PathParameters;
import java.util.List;

/** Finds what a request is about, for permissions that depend on paths. */
@FunctionalInterface
public interface Target {
    /** The request may affect anything. */
    Target ROOT = (request, path) -> List.of("/");

    /** Returns absolute paths of apps, groups, jobs or secrets. The job {@code a.b} has the path {@code /a/b}. */
    List<String> paths(HttpRequest request, PathParameters path);

    /** Returns what the audit log says that the request is about. */
    default List<String> names(HttpRequest request, PathParameters path) {
        return paths(request, path);
    }

    /** The path in a parameter of the route's template. */
    static Target parameter(String name) {
        return (request, path) -> List.of("/" + path.get(name));
    }

    /** The deployment or release in the parameter {@code id}. Only its handler knows its apps, and checks them. */
    static Target underWay(String kind) {
        return new Target() {
            @Override
            public List<String> paths(HttpRequest request, PathParameters path) {
                return List.of();
            }

            @Override
            public List<String> names(HttpRequest request, PathParameters path) {
                return List.of(kind + " " + path.get("id"));
            }
        };
    }
}
