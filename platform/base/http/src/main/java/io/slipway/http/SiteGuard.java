package io.slipway.http;

import io.slipway.runtime.text.ClusterDomains;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Protects a server without login against requests from web pages of other sites. Browsers send the requested site
 * ({@code Host}) and the page that caused the request ({@code Origin}, {@code Referer}, {@code Sec-Fetch-Site}).
 *
 * <ul>
 *   <li>The host must be a loopback name or address, one in the {@link ClusterDomains}, or an allowed one. This
 *       refuses names of an attacker that resolve to this machine (DNS rebinding).
 *   <li>The page, if there is one, must have the same host and port; {@code null} is refused. Links from other sites
 *       are allowed: a page that the browser opens in its own tab ({@code Sec-Fetch-Mode: navigate}, {@code
 *       Sec-Fetch-Dest: document}) cannot be read by the page with the link.
 * </ul>
 *
 * <p>All others get 403 with {@code {"message":"..."}}. Programs that are not browsers send no origin and are accepted.
 * Thread-safe.
 */
public final class SiteGuard implements HttpHandler {
    /**
     * Set on requests that the front door of a cluster proxies to a service: the front door has already checked {@code
     * Host}, which has its own name. Scripts of web pages cannot set a field with this prefix (Fetch standard,
     * forbidden request headers).
     */
    public static final String PASSED = "Sec-Slipway-Door";

    /** What containers of Docker Desktop and Podman call their machine. The domain is reserved for private use. */
    private static final Set<String> ENGINE_HOSTS = Set.of("host.docker.internal", "host.containers.internal");

    private final Set<String> hosts;
    private final HttpHandler handler;

    /** @param hosts the names and addresses of this server, without ports, besides loopback */
    public SiteGuard(Set<String> hosts, HttpHandler handler) {
        this.hosts = hosts.stream()
                .map(host -> Authority.bare(host.toLowerCase(Locale.ROOT)))
                .collect(Collectors.toUnmodifiableSet());
        this.handler = handler;
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        String refusal = refusal(request);
        return refusal == null
                ? handler.handle(request)
                : CompletableFuture.completedStage(HttpResponse.message(403, refusal));
    }

    private @Nullable String refusal(HttpRequest request) {
        Headers headers = request.headers();
        List<String> hostFields = headers.all("Host");
        if (hostFields.size() != 1) {
            return "expected one Host field, got " + hostFields.size();
        }
        Authority host = Authority.parse(hostFields.get(0), 80);
        boolean passed = headers.first(PASSED).isPresent();
        if (host == null
                || !(passed || host.isLoopback() || hosts.contains(host.host()) || isInternal(host.host(), headers))) {
            return "host '" + hostFields.get(0) + "' is not a name of this server; use a loopback address, or add"
                    + " it to the allowed hosts";
        }
        return followsLink(request) ? null : foreignPage(headers, host);
    }

    /**
     * The domains of DC/OS can be registered, and their owner could rebind them for a browser without TLS. Such a
     * browser names its language, and sends no fetch metadata.
     */
    private static boolean isInternal(String host, Headers headers) {
        boolean plainBrowser = headers.first("Accept-Language").isPresent()
                && headers.first("Sec-Fetch-Mode").isEmpty();
        return ENGINE_HOSTS.contains(host)
                || host.endsWith("." + ClusterDomains.MESOS)
                || (ClusterDomains.contain(host) && !plainBrowser);
    }

    /** Whether a browser wants the response as the page of a tab. */
    public static boolean followsLink(HttpRequest request) {
        Headers headers = request.headers();
        Optional<String> mode = headers.first("Sec-Fetch-Mode");
        boolean page = mode.isEmpty()
                ? hasField(headers, "Upgrade-Insecure-Requests", "1") // without TLS, browsers do not send more
                : mode.get().equals("navigate") && hasField(headers, "Sec-Fetch-Dest", "document");
        return page && (request.method().equals("GET") || request.method().equals("HEAD"));
    }

    private static boolean hasField(Headers headers, String name, String value) {
        return headers.first(name).filter(value::equals).isPresent();
    }

    private static @Nullable String foreignPage(Headers headers, Authority host) {
        Optional<String> site = headers.first("Sec-Fetch-Site");
        if (site.isPresent() && !site.get().equals("same-origin") && !site.get().equals("none")) {
            return "cross-site requests are refused (Sec-Fetch-Site: " + site.get() + ")";
        }
        for (String field : List.of("Origin", "Referer")) {
            for (String page : headers.all(field)) {
                if (!isFrom(page, host)) {
                    return "cross-site requests are refused (" + field + ": " + page + ")";
                }
            }
        }
        return null;
    }

    private static boolean isFrom(String page, Authority host) {
        String lower = page.toLowerCase(Locale.ROOT);
        boolean secure = lower.startsWith("https://");
        if (!secure && !lower.startsWith("http://")) {
            return false;
        }
        String rest = page.substring(secure ? 8 : 7);
        int end = 0;
        while (end < rest.length() && "/?#".indexOf(rest.charAt(end)) < 0) {
            end++;
        }
        Authority authority = Authority.parse(rest.substring(0, end), secure ? 443 : 80);
        return authority != null && authority.equals(secure ? host.withDefaultPort(443) : host);
    }

    /**
     * A host and a port (RFC 3986 section 3.2), without user information.
     *
     * @param host lower case, without brackets and a final dot
     * @param port the given port, or the default of the scheme
     * @param portGiven whether the port was given
     */
    private record Authority(String host, int port, boolean portGiven) {
        static @Nullable Authority parse(String text, int defaultPort) {
            int colon = text.lastIndexOf(':');
            boolean portGiven = colon >= 0 && text.indexOf(']', colon) < 0;
            String host = portGiven ? text.substring(0, colon) : text;
            int port = portGiven ? port(text.substring(colon + 1)) : defaultPort;
            boolean literal = host.startsWith("[") && host.endsWith("]");
            if (port < 0 || host.isEmpty() || host.indexOf('@') >= 0 || (!literal && host.indexOf(':') >= 0)) {
                return null;
            }
            return new Authority(bare(host.toLowerCase(Locale.ROOT)), port, portGiven);
        }

        private static int port(String digits) {
            boolean sane = !digits.isEmpty()
                    && digits.length() <= 5
                    && digits.chars().allMatch(c -> c >= '0' && c <= '9')
                    && Integer.parseInt(digits) <= 65_535;
            return sane ? Integer.parseInt(digits) : -1;
        }

        static String bare(String host) {
            if (host.startsWith("[") && host.endsWith("]")) {
                return host.substring(1, host.length() - 1);
            }
            return host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
        }

        Authority withDefaultPort(int other) {
            return portGiven ? this : new Authority(host, other, false);
        }

        /** Names below {@code localhost} are loopback by RFC 6761 section 6.3, so nobody can register one. */
        boolean isLoopback() {
            return host.equals("localhost") || host.endsWith(".localhost") || host.equals("::1") || isLoopbackV4();
        }

        private boolean isLoopbackV4() {
            String[] parts = host.split("\\.", -1);
            if (parts.length != 4 || !parts[0].equals("127")) {
                return false;
            }
            for (String part : parts) {
                if (part.length() > 3 || port(part) < 0 || port(part) > 255) {
                    return false;
                }
            }
            return true;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Authority that && host.equals(that.host) && port == that.port;
        }

        @Override
        public int hashCode() {
            return 31 * host.hashCode() + port;
        }
    }
}
