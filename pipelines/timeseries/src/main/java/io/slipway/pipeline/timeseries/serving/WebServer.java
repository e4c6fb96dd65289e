package io.slipway.pipeline.timeseries.serving;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.web.ServiceLogin;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP server of a program: serves {@code /health}, {@code /status}, and the program's own endpoints. Refuses
 * requests of other websites ({@link RequestGuard}).
 */
public final class WebServer implements AutoCloseable {
    /** The maximum size of a request body. */
    public static final int MAX_BODY = 32 * 1024 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger(WebServer.class);

    /** Far more than the lanes hold, so that threads are left for health checks and refusals. */
    private static final int MAX_THREADS = 1024;

    private static final String FORM = "application/x-www-form-urlencoded";

    /**
     * The address to listen on.
     *
     * @param names further allowed names in a request's {@code Host}
     * @param password what clients must send; empty for a server without a login
     */
    public record Address(String host, int port, List<String> names, String password) {
        /** An address without a login. */
        public Address(String host, int port, List<String> names) {
            this(host, port, names, "");
        }

        /** Leaves out the password. */
        @Override
        public String toString() {
            return host + ":" + port;
        }

        /** Reads {@code PORT0}, {@code LISTEN}, {@code ALLOWED_HOSTS} and {@code HTTP_PASSWORD}. */
        public static Address from(Settings settings, int defaultPort) {
            String assigned = settings.text("HOST", "127.0.0.1");
            String listen = settings.text("LISTEN", assigned);
            var names = new ArrayList<>(settings.list("ALLOWED_HOSTS"));
            names.add(assigned);
            names.add(listen);
            return new Address(
                    listen, settings.number("PORT0", defaultPort, 0, 65535), names, settings.password("HTTP_PASSWORD"));
        }
    }

    private final HttpServer server;
    private final ExecutorService threads;
    private final RequestGuard guard;
    private final String password;
    private final ProgramStatus status;
    private final Supplier<? extends Map<String, ?>> counters;
    private final Endpoint endpoint;
    private final Lane writes = new Lane(8, 56);
    private final Lane others = new Lane(8, 120);

    private WebServer(
            HttpServer server,
            Address address,
            ProgramStatus status,
            Supplier<? extends Map<String, ?>> counters,
            Endpoint endpoint) {
        this.server = server;
        this.guard = new RequestGuard(address.names());
        this.password = address.password();
        this.status = status;
        this.counters = counters;
        this.endpoint = endpoint;
        threads = new ThreadPoolExecutor(
                0,
                MAX_THREADS,
                10,
                java.util.concurrent.TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                Daemons.named("http"));
    }

    /**
     * Starts the server.
     *
     * @param counters the program's own fields of the status
     * @param endpoint handles all other paths
     * @throws UncheckedIOException if the port is not available
     */
    public static WebServer start(
            Address address, ProgramStatus status, Supplier<? extends Map<String, ?>> counters, Endpoint endpoint) {
        // Otherwise each response on a persistent connection waits for the peer's delayed ACK.
        System.setProperty("sun.net.httpserver.nodelay", "true");
        HttpServer http;
        try {
            http = HttpServer.create(new InetSocketAddress(address.host(), address.port()), MAX_THREADS);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "cannot listen on " + address.host() + ":" + address.port() + ": " + e.getMessage(), e);
        }
        var web = new WebServer(http, address, status, counters, endpoint);
        http.setExecutor(web.threads);
        http.createContext("/", web::handle);
        http.start();
        LOG.info("{} is listening on http://{}:{}/status", status.program(), address.host(), web.port());
        return web;
    }

    /** The port of the server. */
    public int port() {
        return server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }

    private void handle(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        Headers headers = exchange.getRequestHeaders();
        String refusal = guard.refusal(
                headers.getFirst("Host"), headers.getFirst("Origin"), headers.containsKey(RequestGuard.CHECKED_HEADER));
        // The paths at which Prometheus, InfluxDB and KairosDB take points.
        Lane lane = path.endsWith("/write") || path.endsWith("/datapoints") ? writes : others;
        if (refusal != null) {
            finish(exchange, Response.error(403, refusal));
        } else if (path.equals("/health")) {
            finish(exchange, health());
        } else if (!isLoggedIn(path, headers)) {
            exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
            exchange.getResponseHeaders().set("WWW-Authenticate", "Basic realm=\"timeseries\"");
            finish(
                    exchange,
                    Response.error(
                            401, "log in as " + ServiceLogin.USER + " with the password in this pipeline's secret"));
        } else if (lane.enter()) {
            try {
                finish(exchange, respond(exchange, path));
            } finally {
                lane.leave();
            }
        } else {
            // A client that is still sending would see a broken connection instead of the answer.
            exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
            exchange.getResponseHeaders().set("Retry-After", "1");
            finish(exchange, Response.error(503, "too many requests are waiting; send this one again later"));
        }
    }

    /** The leader asks for warnings without a login. */
    private boolean isLoggedIn(String path, Headers headers) {
        return password.isEmpty()
                || path.equals("/questions/show-warnings")
                || ServiceLogin.accepts(password, Objects.requireNonNullElse(headers.getFirst("Authorization"), ""));
    }

    private static void finish(HttpExchange exchange, Response response) throws IOException {
        try {
            send(exchange, response);
        } catch (IOException e) {
            LOG.debug("the client of {} disconnected: {}", exchange.getRequestURI(), e.getMessage());
            throw e;
        } catch (RuntimeException e) {
            LOG.error("{} failed after a part of the response", exchange.getRequestURI(), e);
            throw e;
        }
        // Not after an error: the server then closes the connection, so that the client knows that the end is missing.
        exchange.close();
    }

    private Response respond(HttpExchange exchange, String path) throws IOException {
        byte[] body = exchange.getRequestBody().readNBytes(MAX_BODY + 1);
        if (body.length > MAX_BODY) {
            return Response.error(
                    413, "the body is longer than " + MAX_BODY + " bytes; split it into several requests");
        }
        Request request = request(exchange, path, body);
        try {
            return path.equals("/status") ? status() : endpoint.respond(request);
        } catch (RuntimeException e) {
            LOG.error("{} {} failed", request.method(), path, e);
            return Response.error(500, String.valueOf(e.getMessage()));
        }
    }

    private Response health() {
        String reason = status.unhealthy();
        if (reason == null) {
            return Response.json(200, Map.of("healthy", true));
        }
        var unhealthy = new LinkedHashMap<String, Object>();
        unhealthy.put("healthy", false);
        unhealthy.put("reason", reason);
        return Response.json(503, unhealthy);
    }

    private Response status() {
        Map<String, @Nullable Object> fields = status.fields();
        fields.putAll(counters.get());
        return Response.json(200, fields);
    }

    private static void send(HttpExchange exchange, Response response) throws IOException {
        if (!response.contentType().isEmpty()) {
            exchange.getResponseHeaders().set("Content-Type", response.contentType());
        }
        exchange.getResponseHeaders().set("Cache-Control", "no-store");
        exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
        exchange.getResponseHeaders().set("Content-Security-Policy", "default-src 'self'; img-src 'self' data:");
        if (response.status() == 204 || exchange.getRequestMethod().equals("HEAD")) {
            exchange.sendResponseHeaders(response.status(), -1);
            return;
        }
        exchange.sendResponseHeaders(response.status(), 0);
        OutputStream out = new BufferedOutputStream(exchange.getResponseBody(), 1 << 16);
        response.body().writeTo(out);
        out.close();
    }

    private static Request request(HttpExchange exchange, String path, byte[] body) {
        String given = exchange.getRequestHeaders().getFirst("Content-Type");
        String type = given == null ? "" : given;
        Map<String, List<String>> parameters = new HashMap<>();
        addParameters(exchange.getRequestURI().getRawQuery(), parameters);
        var query = new HashMap<String, String>();
        parameters.forEach((name, values) -> query.put(name, values.get(values.size() - 1)));
        if (type.startsWith(FORM)) {
            addParameters(new String(body, StandardCharsets.UTF_8), parameters);
        }
        return new Request(exchange.getRequestMethod(), path, query, body, type, parameters);
    }

    private static void addParameters(@Nullable String raw, Map<String, List<String>> parameters) {
        for (String pair : raw == null ? new String[0] : raw.split("&")) {
            int equals = pair.indexOf('=');
            String name = equals < 0 ? pair : pair.substring(0, equals);
            String value = equals < 0 ? "" : pair.substring(equals + 1);
            parameters.computeIfAbsent(decoded(name), key -> new ArrayList<>()).add(decoded(value));
        }
    }

    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return text;
        }
    }
}
