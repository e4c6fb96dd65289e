package io.slipway.routing;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.SiteGuard;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts the header fields of requests to a service and of its responses, as a reverse proxy does.
 *
 * @param route the route of the request
 * @param host the host name and port of the front door in the request
 */
record ProxyHeaders(ServiceRoute route, String host) {
    private static final String FOR = "X-Forwarded-For";
    private static final Set<String> REPLACED = Set.of(
            "x-forwarded-for",
            "x-forwarded-proto",
            "x-forwarded-host",
            "x-forwarded-prefix",
            "x-real-ip",
            "sec-slipway-door",
            "x-slipway-proof");

    /** Scripts in a browser cannot set a field with this name, so a service can rely on it. */
    private static final String CHECKED = SiteGuard.PASSED;

    /** Authority, path and the rest, by RFC 3986 appendix B. Services send characters that {@code URI} refuses. */
    private static final Pattern ADDRESS = Pattern.compile("(?:[^:/?#]+:)?(?://([^/?#]*))?([^?#]*)(.*)");

    private static final Pattern COOKIE_PATH = Pattern.compile("(;\\s*path=)(/[^;]*)", Pattern.CASE_INSENSITIVE);

    /**
     * The header fields that the service gets.
     *
     * @param allowed the fields of the client that the service may get
     * @param secure whether the client uses TLS
     */
    Headers toService(HttpRequest request, Headers allowed, boolean secure) {
        String before = String.join(", ", allowed.all(FOR));
        return Headers.gather(to -> {
            allowed.forEach((name, value) -> {
                if (!REPLACED.contains(name.toLowerCase(Locale.ROOT))) {
                    to.accept(name, value);
                }
            });
            to.accept(FOR, before.isEmpty() ? request.remoteAddress() : before + ", " + request.remoteAddress());
            to.accept("X-Real-IP", request.remoteAddress());
            to.accept("X-Forwarded-Proto", secure ? "https" : "http");
            to.accept("X-Forwarded-Host", host);
            to.accept(CHECKED, route.labels().name());
            if (route.labels().stripped()) {
                to.accept("X-Forwarded-Prefix", route.prefix());
            }
        });
    }

    /** Converts a header field of the response; empty to omit it. */
    Optional<String> toClient(String name, String value) {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "location", "content-location" -> Optional.of(location(value));
            case "set-cookie" -> Optional.of(route.labels().stripped() ? cookie(value) : value);
            default -> Optional.of(value);
        };
    }

    /** Adds the prefix to an address of the service itself; other addresses stay the same. */
    private String location(String value) {
        Matcher address = ADDRESS.matcher(value);
        if (!address.matches()) {
            return value;
        }
        String authority = address.group(1);
        String path = address.group(2);
        boolean own = authority == null || route.isBackend(authority) || authority.equalsIgnoreCase(host);
        if (!own || (authority == null && !path.startsWith("/"))) {
            return value;
        }
        return prefixed(path.isEmpty() ? "/" : path) + address.group(3);
    }

    private String prefixed(String path) {
        boolean prefixed = path.equals(route.prefix()) || path.startsWith(route.prefix() + "/");
        return route.labels().stripped() && !prefixed ? route.prefix() + path : path;
    }

    /** Limits the path of a cookie, so that other services do not get it. */
    private String cookie(String value) {
        Matcher path = COOKIE_PATH.matcher(value);
        return path.replaceAll(found -> Matcher.quoteReplacement(
                found.group(1) + prefixed(found.group(2).strip())));
    }
}
