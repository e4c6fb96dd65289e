package io.slipway.universe.discovery.health;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.slipway.runtime.loop.Daemons;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Serves {@code GET /health} inside the checked program, so that a check starts no process: 200
 * {@code {"healthy":true}}, or 503 {@code {"healthy":false,"reason":"..."}}. Runs on one daemon thread.
 */
public final class HealthServer implements AutoCloseable {
    private final HttpServer server;
    private final Supplier<Optional<String>> problem;

    private HealthServer(HttpServer server, Supplier<Optional<String>> problem) {
        this.server = server;
        this.problem = problem;
    }

    /**
     * Starts the server.
     *
     * @param problem returns why clients cannot be served; empty if they can; may take a few seconds
     * @throws UncheckedIOException if it cannot listen on the address
     */
    public static HealthServer start(String host, int port, Supplier<Optional<String>> problem) {
        return start(host, port, problem, Map.of());
    }

    /**
     * Starts the server with more endpoints.
     *
     * @param more by path: returns the JSON response for a request body; if it throws, the response is 503 with the
     *     reason
     */
    public static HealthServer start(
            String host, int port, Supplier<Optional<String>> problem, Map<String, UnaryOperator<String>> more) {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(host, port), 16);
            server.setExecutor(Executors.newSingleThreadExecutor(Daemons.named("health")));
            HealthServer health = new HealthServer(server, problem);
            server.createContext("/health", health::serveHealth);
            more.forEach((path, json) -> server.createContext(path, exchange -> serveJson(exchange, json)));
            // The server's thread inherits the daemon flag from the thread that starts it.
            Daemons.start("health-start", server::start)
                    .join(); // a server that is closed before it was started would throw in that thread
            return health;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while opening the port for health checks", e);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "cannot listen on " + host + ":" + port + " for health checks: " + e.getMessage(), e);
        }
    }

    /**
     * Adds an endpoint with a handler of its own, which may respond from another thread. The server's thread also
     * serves the health checks, so the handler must not block it.
     */
    public void serve(String path, HttpHandler handler) {
        server.createContext(path, handler);
    }

    /** Stops at once and frees the port. */
    @Override
    public void close() {
        server.stop(0);
    }

    private void serveHealth(HttpExchange exchange) throws IOException {
        Optional<String> found = check();
        String body = found.map(reason -> "{\"healthy\":false,\"reason\":\"" + escaped(reason) + "\"}")
                .orElse("{\"healthy\":true}");
        send(exchange, found.isPresent() ? 503 : 200, body);
    }

    private static void serveJson(HttpExchange exchange, UnaryOperator<String> json) throws IOException {
        try {
            send(
                    exchange,
                    200,
                    json.apply(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
        } catch (RuntimeException e) {
            send(exchange, 503, "{\"reason\":\"" + escaped(e.toString()) + "\"}");
        }
    }

    /** Sends a JSON response, and ends the exchange. */
    public static void send(HttpExchange exchange, int status, String json) throws IOException {
        try (exchange) {
            byte[] bytes = (json + "\n").getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    private Optional<String> check() {
        try {
            return problem.get();
        } catch (RuntimeException e) {
            return Optional.of("the health check failed: " + e);
        }
    }

    private static String escaped(String text) {
        return new String(JsonStringEncoder.getInstance().quoteAsString(text));
    }
}
