package io.slipway.http;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * Names the route of a request in metrics: the longest known path that it equals or is below; {@code other} for the
 * rest. This keeps ids out of the names. Thread-safe.
 */
public final class RouteNames implements Function<HttpRequest, String> {
    /** The name for requests below no known path. */
    public static final String OTHER = "other";

    private final List<String> longestFirst;

    /** @param paths start with a slash and do not end with one */
    public RouteNames(Collection<String> paths) {
        longestFirst = paths.stream()
                .distinct()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
    }

    @Override
    public String apply(HttpRequest request) {
        String path = request.path();
        for (String known : longestFirst) {
            if (path.startsWith(known) && (path.length() == known.length() || path.charAt(known.length()) == '/')) {
                return known;
            }
        }
        return OTHER;
    }
}
