package io.slipway.http;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Passes requests to handlers by method and path, with the rules of {@link PathIndex}.
 *
 * <p>Paths below a mounted prefix go to its handler if no route matches; the longest prefix is used.
 *
 * <p>Without a route: 404. With a route, but for other methods: 405 with {@code Allow}. Both have a message and a code.
 *
 * <p>Thread-safe once all routes are registered, but not during registration.
 */
public final class Router implements HttpHandler {
    private final PathIndex<RoutedHandler> routes = new PathIndex<>();
    private final List<Mount> mounts = new ArrayList<>();
    private final Map<Class<?>, Function<Throwable, HttpResponse>> failures = new LinkedHashMap<>();

    /**
     * Adds a route.
     *
     * @param method upper case
     * @throws IllegalArgumentException if the template is invalid or already registered
     */
    public Router on(String method, String template, RoutedHandler handler) {
        routes.add(method, PathTemplate.parse(template), true, handler);
        return this;
    }

    /**
     * Answers exceptions of this type from its {@code Routes} in another way than those do. The first match counts.
     */
    public <E extends RuntimeException> Router onFailure(Class<E> type, Function<? super E, HttpResponse> answer) {
        failures.put(type, cause -> answer.apply(type.cast(cause)));
        return this;
    }

    /** What {@link #onFailure} says about an exception. */
    public Optional<HttpResponse> answerTo(Throwable cause) {
        return failures.entrySet().stream()
                .filter(one -> one.getKey().isInstance(cause))
                .findFirst()
                .map(one -> one.getValue().apply(cause));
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
        PathIndex.Found<RoutedHandler> found = routes.find(request.method(), request.path());
        RoutedHandler handler = found.value();
        if (handler != null) {
            return handler.handle(request, found.parameters());
        }
        for (Mount mount : mounts) {
            String rest = mount.rest(request.path());
            if (rest != null && found.methods().isEmpty()) {
                return mount.handler.handle(mount.prefix.isEmpty() ? request : request.withPath(rest));
            }
        }
        return CompletableFuture.completedStage(found.refusal(request));
    }

    /** Its routes, without mounted handlers. */
    public PathIndex<RoutedHandler> routes() {
        return routes;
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
