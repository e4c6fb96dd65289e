package io.slipway.runtime.web;

import io.slipway.runtime.loop.Blocking;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Retry;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import javax.net.ssl.SSLContext;

/**
 * The HTTP client for servers outside the cluster. Thread-safe.
 *
 * <ul>
 *   <li>It uses the {@link Proxies} with their passwords, and trusts the authorities that the JVM trusts.
 *   <li>It follows redirects, but not from https to http. Credentials and bodies only go to the first server.
 *   <li>It repeats requests after connection errors and temporary statuses, so requests must be safe to repeat.
 *   <li>Its time limit is for silence, before and within a response; a large file may take any time.
 * </ul>
 */
public final class WebClient {
    private static final int REDIRECTS_MAX = 10;
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
    private static final Set<Integer> TEMPORARY = Set.of(408, 425, 429, 500, 502, 503, 504);
    private static final Duration RETRY_AFTER_MAX = Duration.ofMinutes(2);

    private final HttpClient client;
    private final Proxies proxies;
    private final Duration silence;
    private final ServerCheck servers;

    static {
        // Otherwise the JDK drops a proxy's password for https addresses. It reads this with its first client.
        System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "none");
    }

    /** With the proxies of this process, and one time limit for connecting and for silence. */
    public WebClient(Duration timeout) {
        this(Proxies.ofProcess(), timeout, timeout);
    }

    /** With separate time limits. */
    public WebClient(Proxies proxies, Duration connect, Duration silence) {
        this(plain(), proxies, connect, silence);
    }

    /** As {@link #WebClient(Duration)}, but trusts the authorities of {@code trust}. */
    public WebClient(Duration timeout, SSLContext trust) {
        this(plain().sslContext(trust), Proxies.ofProcess(), timeout, timeout);
    }

    private WebClient(HttpClient.Builder builder, Proxies proxies, Duration connect, Duration silence) {
        this.client = builder.connectTimeout(connect).proxy(proxies).build();
        this.proxies = proxies;
        this.silence = silence;
        this.servers = ServerCheck.NONE;
    }

    private WebClient(WebClient shared, ServerCheck servers) {
        this.client = shared.client;
        this.proxies = shared.proxies;
        this.silence = shared.silence;
        this.servers = servers;
    }

    /** Returns a client with the same connections that checks each server first, also after a redirect. */
    public WebClient checking(ServerCheck check) {
        return new WebClient(this, check);
    }

    /** The start of every client. Alone it suits nodes and tasks: HTTP/1.1, no redirects, no proxy variables. */
    public static HttpClient.Builder plain() {
        return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).followRedirects(HttpClient.Redirect.NEVER);
    }

    /** Sends a request with up to three attempts. Blocks until the response begins; the caller closes its body. */
    public HttpResponse<InputStream> send(HttpRequest request) throws IOException {
        return send(
                request,
                Retry.doubling(Duration.ofMillis(200), silence).attempts(3).within(Clock.system(), silence),
                () -> {});
    }

    /**
     * Sends a request. Returns the last response, whatever its status.
     *
     * @param cancellation runs regularly, also while the body is read; throws to end the exchange
     * @throws RedirectException if a redirect is not followed
     */
    public HttpResponse<InputStream> send(HttpRequest request, Retry retry, Runnable cancellation) throws IOException {
        Retry.Attempts attempts = retry.start();
        while (true) {
            try {
                HttpResponse<InputStream> response = follow(request, cancellation);
                boolean last = false;
                try {
                    last = !isTemporary(response) || !attempts.again(retryAfter(response, retry.clock()));
                } finally {
                    if (!last) {
                        response.body().close();
                    }
                }
                if (last) {
                    return response;
                }
            } catch (IOException e) {
                if (e instanceof RedirectException
                        || e.getCause() instanceof CertificateException
                        || !attempts.again()) {
                    throw e;
                }
            }
        }
    }

    /** Sends a request once, and returns where the server redirects it, without going there. */
    public Optional<String> location(HttpRequest request) throws IOException {
        HttpResponse<InputStream> response =
                new WatchedBody(silence, () -> {}).exchange(client, to(request.uri(), request, true));
        response.body().close();
        return response.headers().firstValue("Location");
    }

    /** {@link #send(HttpRequest)} on a thread of its own. */
    public CompletableFuture<HttpResponse<InputStream>> sendAsync(HttpRequest request) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return send(request);
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    }
                },
                Blocking.THREADS);
    }

    /** Whether the status says that a later attempt may succeed. */
    public static boolean isTemporary(HttpResponse<?> response) {
        return TEMPORARY.contains(response.statusCode());
    }

    /** How long the server asks to wait, in seconds or as a date; at most two minutes. */
    public static Duration retryAfter(HttpResponse<?> response, Clock clock) {
        String value = response.headers().firstValue("Retry-After").orElse("0").strip();
        try {
            Duration wait = value.matches("[0-9]{1,9}")
                    ? Duration.ofSeconds(Long.parseLong(value))
                    : Duration.between(clock.now(), ZonedDateTime.parse(value, DateTimeFormatter.RFC_1123_DATE_TIME));
            return wait.isNegative() ? Duration.ZERO : Collections.min(List.of(wait, RETRY_AFTER_MAX));
        } catch (DateTimeParseException e) {
            return Duration.ZERO;
        }
    }

    /** An address without its password, for messages. */
    public static String shown(URI uri) {
        return withUser(uri, "***@");
    }

    /** The value of {@code Authorization} for {@code user:password}. */
    public static String basic(String login) {
        return "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
    }

    private static String withUser(URI uri, String replacement) {
        String user = uri.getRawUserInfo();
        return user == null ? uri.toString() : uri.toString().replace("//" + user + "@", "//" + replacement);
    }

    private HttpResponse<InputStream> follow(HttpRequest request, Runnable cancellation) throws IOException {
        URI uri = request.uri();
        for (int hop = 0; hop <= REDIRECTS_MAX; hop++) {
            servers.check(uri);
            HttpResponse<InputStream> response =
                    new WatchedBody(silence, cancellation).exchange(client, to(uri, request, hop == 0));
            if (hop > 0 && response.statusCode() == 401 && sameServer(uri, request.uri())) {
                response.body().close(); // only on demand, because signed addresses refuse further credentials
                response = new WatchedBody(silence, cancellation).exchange(client, to(uri, request, true));
            }
            if (!REDIRECTS.contains(response.statusCode())) {
                return response;
            }
            response.body().close();
            uri = next(uri, response);
            if (!request.method().matches("GET|HEAD") && !sameServer(uri, request.uri())) {
                throw new RedirectException(
                        "a redirect of a " + request.method() + " to the other server " + shown(uri));
            }
        }
        throw new RedirectException("more than " + REDIRECTS_MAX + " redirects, the last to " + shown(uri));
    }

    private HttpRequest to(URI uri, HttpRequest request, boolean credentials) {
        HttpRequest.Builder builder = HttpRequest.newBuilder(
                        request, (name, value) -> credentials || !name.matches("(?i)authorization|cookie"))
                .uri(URI.create(withUser(uri, "")));
        if (uri.getUserInfo() != null) {
            builder.header("Authorization", basic(uri.getUserInfo()));
        }
        proxies.ofVariables(uri)
                .filter(proxy -> !proxy.user().isEmpty())
                .ifPresent(
                        proxy -> builder.header("Proxy-Authorization", basic(proxy.user() + ":" + proxy.password())));
        return builder.build();
    }

    private static boolean sameServer(URI one, URI other) {
        return one.getScheme().equalsIgnoreCase(other.getScheme())
                && one.getHost().equalsIgnoreCase(other.getHost())
                && one.getPort() == other.getPort();
    }

    private static URI next(URI uri, HttpResponse<?> response) throws RedirectException {
        String redirect = "status " + response.statusCode() + ", a redirect ";
        String location = response.headers()
                .firstValue("Location")
                .orElseThrow(() -> new RedirectException(redirect + "without Location"));
        URI next;
        try {
            next = (uri.getRawPath().isEmpty() ? uri.resolve("/") : uri).resolve(location);
        } catch (IllegalArgumentException e) {
            throw new RedirectException(redirect + "to the bad address " + location);
        }
        if (next.getHost() == null || !next.getScheme().matches("(?i)https|" + uri.getScheme())) {
            throw new RedirectException(redirect + "to the unsafe address " + shown(next));
        }
        return next;
    }

    /** A redirect that is not followed. Another attempt would get the same. */
    public static final class RedirectException extends IOException {
        private static final long serialVersionUID = 1L;

        RedirectException(String message) {
            super(message);
        }
    }
}
