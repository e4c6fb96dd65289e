package io.slipway.pipeline.timeseries.http;

import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.runtime.web.ServiceLogin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP server of a program: serves {@code /health}, {@code /ready}, {@code /status}, and the program's own
 * endpoints. Refuses requests of other websites ({@link RequestGuard}).
 */
public final class WebServer implements AutoCloseable {
    /** The maximum size of a request body. */
    public static final int MAX_BODY = 32 * 1024 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger(WebServer.class);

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

    private final Listener listener;
    private final Queries queries;
    private final RequestGuard guard;
    private final String password;
    private final ProgramStatus status;
    private final Supplier<? extends Map<String, ?>> counters;
    private final Endpoint endpoint;
    private final Lane writes = new Lane(8, 56);
    private final Lane bulk = new Lane(8, 120);
    /** Those that wait keep their places in the other lanes, so they are few. */
    private final Lane largeBodies =
            new Lane(BodySize.largeAtOnce(Runtime.getRuntime().maxMemory()), 3);

    private WebServer(
            Address address,
            ProgramStatus status,
            Supplier<? extends Map<String, ?>> counters,
            Queries queries,
            Endpoint endpoint) {
        this.listener = new Listener(address.host(), address.port());
        this.guard = new RequestGuard(address.names());
        this.password = address.password();
        this.status = status;
        this.counters = counters;
        this.endpoint = endpoint;
        this.queries = queries;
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
        var queries = new Queries(Duration.ofSeconds(Queries.DEFAULT_TIMEOUT_SECONDS), InstantSource.system());
        return start(address, status, counters, queries, endpoint);
    }

    /** Starts a server whose queries have the limits of {@code queries}. */
    public static WebServer start(
            Address address,
            ProgramStatus status,
            Supplier<? extends Map<String, ?>> counters,
            Queries queries,
            Endpoint endpoint) {
        var web = new WebServer(address, status, counters, queries, endpoint);
        web.listener.start(web::handle);
        LOG.info("{} is listening on http://{}:{}/status", status.program(), address.host(), web.port());
        return web;
    }

    /** The port of the server. */
    public int port() {
        return listener.port();
    }

    @Override
    public void close() {
        listener.close();
    }

    private void handle(Exchange exchange) throws IOException {
        String path = exchange.path();
        String refusal = guard.refusal(
                exchange.header("Host"),
                exchange.header("Origin"),
                exchange.header(RequestGuard.CHECKED_HEADER) != null);
        if (refusal != null) {
            exchange.send(Response.error(403, refusal));
        } else if (path.equals("/health")) {
            exchange.send(health());
        } else if (path.equals("/ready")) {
            exchange.send(Response.json(status.isReady() ? 200 : 503, Map.of("ready", status.isReady())));
        } else if (!isLoggedIn(path, exchange)) {
            exchange.setHeader("WWW-Authenticate", "Basic realm=\"timeseries\"");
            exchange.refuse(Response.error(
                    401, "log in as " + ServiceLogin.USER + " with the password in this pipeline's secret"));
        } else if (exchange.kind() == Kind.QUERY) {
            query(exchange);
        } else {
            complete(exchange, exchange.kind() == Kind.WRITE ? writes : bulk);
        }
    }

    /** The leader asks for warnings without a login. */
    private boolean isLoggedIn(String path, Exchange exchange) {
        return password.isEmpty()
                || path.equals("/questions/show-warnings")
                || ServiceLogin.accepts(password, Objects.requireNonNullElse(exchange.header("Authorization"), ""));
    }

    private void query(Exchange exchange) throws IOException {
        try (Queries.Turn turn = queries.begin(exchange::clientHasLeft)) {
            if (!turn.enter()) {
                exchange.refuse(busy(exchange));
                return;
            }
            exchange.send(respond(exchange, request -> {
                Response response = request.path().equals("/status")
                        ? status()
                        : turn.evaluate(checkpoint -> endpoint.respond(request.withCheckpoint(checkpoint)));
                return response == null ? busy(exchange) : response;
            }));
        } catch (QueryStoppedException e) {
            exchange.refuse(stopped(e));
        }
    }

    /** Handles a request that runs to its end, also without its client. */
    private void complete(Exchange exchange, Lane lane) throws IOException {
        if (!lane.enter(() -> {})) {
            exchange.refuse(busy(exchange));
            return;
        }
        try {
            exchange.send(respond(exchange, endpoint));
        } finally {
            lane.leave();
        }
    }

    private Response respond(Exchange exchange, Endpoint endpoint) throws IOException {
        if (!exchange.isLarge()) {
            return readAndRespond(exchange, endpoint);
        }
        if (!largeBodies.enter(() -> {})) {
            exchange.skipBody();
            return busy(exchange);
        }
        try {
            return readAndRespond(exchange, endpoint);
        } finally {
            largeBodies.leave();
        }
    }

    private static Response readAndRespond(Exchange exchange, Endpoint endpoint) throws IOException {
        Request request = exchange.read();
        if (request == null) {
            exchange.skipBody();
            return Response.error(
                    413, "the body is longer than " + MAX_BODY + " bytes; split it into several requests");
        }
        try {
            return endpoint.respond(request);
        } catch (QueryStoppedException e) {
            return stopped(e);
        } catch (RuntimeException e) {
            LOG.error("{} {} failed", request.method(), request.path(), e);
            return Response.error(500, String.valueOf(e.getMessage()));
        }
    }

    private static Response busy(Exchange exchange) {
        exchange.setHeader("Retry-After", "1");
        return Response.error(503, "too many requests are waiting; send this one again later");
    }

    /** Has the fields that clients of Prometheus read, and that of KairosDB. */
    private static Response stopped(QueryStoppedException e) {
        String message = String.valueOf(e.getMessage());
        return Response.json(
                503, Map.of("status", "error", "errorType", "timeout", "error", message, "errors", List.of(message)));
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
}
