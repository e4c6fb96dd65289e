package io.slipway.http.paths;

import io.slipway.http.Router;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What a component of a master serves at the front door.
 *
 * @param name the component's name, for messages and documentation
 * @param prefixes the component handles all requests to these paths and below them; no slash at the end
 * @param base what comes before the paths of its routes; empty unless it is an alias
 * @param spelling converts a path into the form that the templates have
 * @param handled its routes that have a handler
 * @param passed for its other paths; the first match is used, and repeated slashes are ignored
 * @param metricNames a request is counted by the longest of these paths that it equals or is below
 */
public record Component(
        String name,
        List<String> prefixes,
        String base,
        UnaryOperator<String> spelling,
        List<Route> handled,
        List<Route> passed,
        List<String> metricNames) {
    /** A component without routes, which is measured by its prefixes. */
    public static Component of(String name, String... prefixes) {
        return new Component(name, List.of(prefixes), "", path -> path, List.of(), List.of(), List.of(prefixes));
    }

    /** A copy with these routes too. */
    public Component serves(Routes<?> routes) {
        List<Route> all = Stream.concat(handled.stream(), routes.all().stream().map(Routes.Handled::route))
                .toList();
        return new Component(name, prefixes, base, spelling, all, passed, metricNames);
    }

    /** A copy with one more {@link Route#passed} route. */
    public Component passes(Route.Builder route) {
        List<Route> all =
                Stream.concat(passed.stream(), Stream.of(route.build())).toList();
        return new Component(name, prefixes, base, spelling, handled, all, metricNames);
    }

    /** A copy whose paths have several spellings, which its handler treats alike. */
    public Component spelled(UnaryOperator<String> usual) {
        return new Component(name, prefixes, base, usual, handled, passed, metricNames);
    }

    /** The same routes below a prefix. */
    public Component alias(String otherName, String prefix) {
        return new Component(otherName, List.of(prefix), prefix, spelling, handled, passed, List.of(prefix));
    }

    /** A copy with other names in metrics than its prefixes. */
    public Component measured(String... as) {
        return new Component(name, prefixes, base, spelling, handled, passed, List.of(as));
    }

    /** All its routes, in the order in which they are tried. */
    public List<Route> routes() {
        return Stream.concat(handled.stream(), passed.stream()).toList();
    }

    /** Whether a path is at or below one of its prefixes; the prefix {@code /} is only that path. */
    public boolean owns(String path) {
        for (String prefix : prefixes) {
            if (path.startsWith(prefix)
                    && (path.length() == prefix.length()
                            || (prefix.length() > 1 && path.charAt(prefix.length()) == '/'))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Checks the router behind its passed routes.
     *
     * @param prefix what the front door removes from paths before the router gets them
     * @throws IllegalStateException if the router has a route without a permission
     */
    public void requirePermissions(String prefix, Router router) {
        PathTable table = new PathTable(List.of(this));
        for (String key : router.routes().keys()) {
            String[] parts = key.split(" ");
            if (owns(prefix + parts[1]) && !table.knows(parts[0], prefix + parts[1])) {
                throw new IllegalStateException(
                        "the route " + key + " has no permission; add one to the component '" + name + "'");
            }
        }
    }
}
