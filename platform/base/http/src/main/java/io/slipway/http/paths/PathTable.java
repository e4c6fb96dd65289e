package io.slipway.http.paths;

import io.slipway.http.HeadAsGet;
import io.slipway.http.HttpRequest;
import java.util.List;
import java.util.Optional;

/**
 * The permissions of all requests at the front door, and how followers handle them, from the definitions of all
 * components. The first matching row is used. Other requests are for admins only and are forwarded to the leader, so a
 * new path is protected until its permission is defined. Immutable.
 */
public final class PathTable {
    private static final String MARATHON = "/service/marathon";

    private final List<ServedPath> rows;
    private final List<Component.FollowerRule> followers;
    private final List<String> routes;
    private final List<Component.ShownPath> shown;

    /** Creates the table for these components. */
    public PathTable(List<Component> components) {
        rows = components.stream()
                .flatMap(component -> component.paths().stream())
                .toList();
        followers = components.stream()
                .flatMap(component -> component.followers().stream())
                .toList();
        shown = components.stream()
                .flatMap(component -> component.shown().stream())
                .toList();
        routes = components.stream()
                .flatMap(component -> component.routes().stream())
                .toList();
    }

    /** The permission that a request needs. */
    public Need need(HttpRequest request) {
        return find(HeadAsGet.sentMethod(request), request.path())
                .map(ServedPath::need)
                .orElse(Need.ADMINISTER);
    }

    /** Whether a permission is defined for the path. */
    public boolean knows(String method, String path) {
        return find(method, path).isPresent();
    }

    private Optional<ServedPath> find(String method, String path) {
        List<String> segments = PathSegments.canonical(path);
        return rows.stream().filter(row -> row.fits(method, segments)).findFirst();
    }

    /** What a request shows to a caller from whom other teams are hidden. */
    public Shows shows(HttpRequest request) {
        String path = "/" + String.join("/", PathSegments.canonical(request.path()));
        return shown.stream()
                .filter(rule -> rule.path().matcher(path).matches() && !path.contains("/../"))
                .findFirst()
                .map(Component.ShownPath::shows)
                .orElse(Shows.NOTHING);
    }

    /** How followers handle a request. */
    public Follower follower(HttpRequest request) {
        String whole = request.path();
        String path = whole.startsWith(MARATHON + "/") ? whole.substring(MARATHON.length()) : whole;
        return followers.stream()
                .filter(rule -> rule.fits(request.method(), path))
                .findFirst()
                .map(Component.FollowerRule::does)
                .orElse(Follower.ASK);
    }

    /** All rows, in order of evaluation. */
    public List<ServedPath> rows() {
        return rows;
    }

    /** The route names in metrics; see {@link io.slipway.http.RouteNames}. */
    public List<String> routes() {
        return routes;
    }
}
