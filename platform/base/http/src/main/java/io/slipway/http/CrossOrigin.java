package io.slipway.http;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Lets scripts on the pages of some other sites use a server (CORS). Their requests pass the {@link SiteGuard} like
 * those of programs, and without cookies: a page can only act with a token that it was given. Immutable.
 *
 * @param origins such as {@code https://tools.example.com}; {@code *} for all
 * @see <a href="https://fetch.spec.whatwg.org/#http-cors-protocol">Fetch: the CORS protocol</a>
 */
public record CrossOrigin(Set<String> origins) {
    /** Allows no other site. */
    public static final CrossOrigin NONE = new CrossOrigin(Set.of());

    private static final String ANY = "*";
    private static final Set<String> REMOVED = Set.of("origin", "referer", "sec-fetch-site", "cookie");

    /** @throws IllegalArgumentException if one is not an origin */
    public CrossOrigin {
        origins = origins.stream().map(CrossOrigin::canonical).collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Checks what a user has given.
     *
     * @param login whether the server requires one
     * @throws IllegalArgumentException with what is wrong
     */
    public static CrossOrigin of(List<String> origins, boolean login) {
        if (origins.contains(ANY) && !login) {
            throw new IllegalArgumentException(
                    "'*' would let every web page control a cluster without login; name the sites, or require a login");
        }
        return new CrossOrigin(Set.copyOf(origins));
    }

    /** As browsers send it: in lower case, without a default port. */
    private static String canonical(String origin) {
        String lower = origin.toLowerCase(Locale.ROOT).replaceFirst("/$", "");
        if (!lower.equals(ANY) && !lower.matches("https?://([a-z0-9._-]+|\\[[0-9a-f:]+])(:[0-9]{1,5})?")) {
            throw new IllegalArgumentException(
                    "'" + origin + "': expected a site such as https://tools.example.com, without a path");
        }
        return lower.replaceFirst("^(http://.*):80$", "$1").replaceFirst("^(https://.*):443$", "$1");
    }

    /** @param except the paths whose responses are those of other servers, which have rules of their own */
    public HttpHandler around(HttpHandler handler, Predicate<String> except) {
        return origins.isEmpty()
                ? handler
                : request -> {
                    String origin = request.headers().first("Origin").orElse("");
                    return isAllowed(origin, request) && !except.test(request.path())
                            ? answer(request, handler).thenApply(response -> shared(response, origin))
                            : handler.handle(request);
                };
    }

    /** The server's own pages send their origin too, and need their cookies. */
    private boolean isAllowed(String origin, HttpRequest request) {
        boolean own = origin.endsWith("://" + request.headers().first("Host").orElse(""));
        return !own && (origins.contains(origin) || (origins.contains(ANY) && !origin.isEmpty()));
    }

    private static CompletionStage<? extends HttpResponse> answer(HttpRequest request, HttpHandler handler) {
        Headers given = request.headers();
        if (request.method().equals("OPTIONS")
                && given.first("Access-Control-Request-Method").isPresent()) {
            return CompletableFuture.completedStage(HttpResponse.empty(204)
                    .withHeaders(Headers.of(
                            "Access-Control-Allow-Methods", "GET, HEAD, POST, PUT, PATCH, DELETE",
                            "Access-Control-Allow-Headers",
                                    given.first("Access-Control-Request-Headers")
                                            .orElse("Authorization"),
                            "Access-Control-Max-Age", "86400")));
        }
        return handler.handle(request.withHeaders(Headers.gather(to -> given.forEach((name, value) -> {
            if (!REMOVED.contains(name.toLowerCase(Locale.ROOT))) {
                to.accept(name, value);
            }
        }))));
    }

    private static HttpResponse shared(HttpResponse response, String origin) {
        return response.withHeaders(response.headers()
                .with("Access-Control-Allow-Origin", origin)
                .with("Access-Control-Expose-Headers", "*")
                .with("Vary", "Origin"));
    }
}
