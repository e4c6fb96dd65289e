package io.slipway.http;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Passes requests to handlers by method and path.
 *
 * <p>A template such as {@code /v2/deployments/{id}} has parameters for one segment; {@code {id...}} matches one or
 * more segments with their slashes, also before a fixed end: {@code /v2/apps/{id...}/tasks/{taskId}}. If several
 * templates match, the most specific one is used, whatever its methods: literals go before parameters, parameters
 * before those with dots, and longer ends before shorter ones. A slash at the end of a path is ignored. HEAD uses the
 * handler of GET.
 *
 * <p>Paths below a mounted prefix go to its handler if no route matches; the longest prefix is used.
 *
 * <p>Without a route: 404. With a route, but for other methods: 405 with {@code Allow}. Both have the body {@code
 * {"message":"..."}}.
 *
 * <p>Thread-safe once all routes are registered, but not during registration.
 */
public final class Router implements HttpHandler {
    private final List<Route> routes = new ArrayList<>();
    private final List<Mount> mounts = new ArrayList<>();

    /**
     * Adds a route.
     *
     * @param method upper case
     * @throws IllegalArgumentException if the template is invalid or already registered
     */
    public Router on(String method, String template, RoutedHandler handler) {
        PathTemplate parsed = PathTemplate.parse(template);
        for (Route route : routes) {
            if (route.template.sameShape(parsed)) {
                route.add(method, parsed, handler);
                return this;
            }
        }
        Route route = new Route(parsed, new TreeMap<>());
        route.add(method, parsed, handler);
        routes.add(route);
        routes.sort(Comparator.comparing(Route::template));
        return this;
    }

    /**
     * Passes every path equal to or below {@code prefix} to {@code handler}, which gets the rest of the path, at least
     * a slash.
     *
     * @param prefix starts with a slash and does not end with one; {@code /} alone matches all paths and removes
     *     nothing
     */
    public Router mount(String prefix, HttpHandler handler) {
        if (!prefix.startsWith("/") || (prefix.endsWith("/") && prefix.length() > 1)) {
            throw new IllegalArgumentException("prefix '" + prefix + "': expected such as /mesos");
        }
        String start = prefix.equals("/") ? "" : prefix;
        if (mounts.stream().anyMatch(mount -> mount.prefix.equals(start))) {
            throw new IllegalArgumentException("prefix '" + prefix + "' is already mounted");
        }
        mounts.add(new Mount(start, handler));
        mounts.sort(
                Comparator.comparingInt((Mount mount) -> mount.prefix.length()).reversed());
        return this;
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        List<String> segments = PathTemplate.split(request.path());
        for (Route route : routes) {
            PathParameters parameters = route.template.match(segments);
            if (parameters != null) {
                RoutedHandler handler = route.handler(request.method());
                return handler == null
                        ? CompletableFuture.completedStage(wrongMethod(request, route))
                        : handler.handle(request, parameters);
            }
        }
        for (Mount mount : mounts) {
            String rest = mount.rest(request.path());
            if (rest != null) {
                return mount.handler.handle(mount.prefix.isEmpty() ? request : request.withPath(rest));
            }
        }
        return CompletableFuture.completedStage(
                HttpResponse.message(404, "there is no route for " + request.method() + " " + request.path()));
    }

    /** All routes as method and template, such as {@code GET /v2/apps/{id...}}, without mounted handlers. */
    public List<String> routes() {
        return routes.stream()
                .flatMap(route -> route.handlers.keySet().stream().map(method -> method + " " + route.template.text()))
                .toList();
    }

    private static HttpResponse wrongMethod(HttpRequest request, Route route) {
        TreeSet<String> allowed = new TreeSet<>(route.handlers.keySet());
        if (allowed.contains("GET")) {
            allowed.add("HEAD");
        }
        String list = String.join(", ", allowed);
        HttpResponse.Full answer = HttpResponse.message(
                405, request.method() + " is not supported at " + request.path() + "; supported: " + list);
        return new HttpResponse.Full(405, answer.headers().with("Allow", list), answer.body());
    }

    private record Route(PathTemplate template, Map<String, RoutedHandler> handlers) {
        void add(String method, PathTemplate asked, RoutedHandler handler) {
            if (!asked.equals(template)) {
                throw new IllegalArgumentException(
                        "template '" + asked.text() + "': registered as '" + template.text() + "', use the same names");
            }
            if (handlers.putIfAbsent(method, handler) != null) {
                throw new IllegalArgumentException(method + " " + template.text() + " is already registered");
            }
        }

        @Nullable
        RoutedHandler handler(String method) {
            RoutedHandler handler = handlers.get(method);
            return handler == null && method.equals("HEAD") ? handlers.get("GET") : handler;
        }
    }

    private record Mount(String prefix, HttpHandler handler) {
        @Nullable
        String rest(String path) {
            if (!path.startsWith(prefix)) {
                return null;
            }
            if (path.length() == prefix.length()) {
                return "/";
            }
            return path.charAt(prefix.length()) == '/' ? path.substring(prefix.length()) : null;
        }
    }
}
