package io.slipway.universe.edge;

import com.sun.net.httpserver.HttpExchange;
import io.slipway.client.EdgeStatus;
import io.slipway.client.json.Json;
import io.slipway.runtime.web.ServiceLogin;
import io.slipway.universe.discovery.health.HealthServer;
import io.slipway.universe.edge.floating.FloatingAddress;
import io.slipway.universe.edge.haproxy.HaProxy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** What an instance answers at its own port: to its agent, to masters and to other instances. */
final class StatusServer {
    private static final Duration ANSWER = Duration.ofSeconds(5);

    private final Edge edge;
    private final HaProxy haproxy;
    private final TrafficReports reports;
    private final Extras extras;

    private interface Page {
        String answer(String request) throws IOException, InterruptedException;
    }

    StatusServer(Edge edge, HaProxy haproxy, TrafficReports reports, Extras extras) {
        this.edge = edge;
        this.haproxy = haproxy;
        this.reports = reports;
        this.extras = extras;
    }

    HealthServer start() {
        HealthServer server = HealthServer.start(
                Environment.get("HOST", "127.0.0.1"), Integer.parseInt(Environment.get("PORT0", "0")), this::unhealthy);
        server.serve("/ready", this::serveReadiness);
        server.serve(
                "/status", exchange -> serve(exchange, any -> status().json().toString()));
        extras.floating()
                .ifPresent(address -> server.serve(FloatingAddress.PATH, exchange -> serve(exchange, address::answer)));
        return server;
    }

    private Optional<String> unhealthy() {
        if (edge.isPrepared()) {
            return Optional.empty();
        } else if (!edge.state().serves()) {
            return Optional.of("HAProxy has not started " + edge.state().problems());
        }
        return haproxy.answers(ANSWER) ? Optional.empty() : Optional.of("HAProxy does not answer");
    }

    /** An instance that cannot do what its options say still serves, but an update goes no further. */
    private void serveReadiness(HttpExchange exchange) throws IOException {
        Optional<String> lack = extras.unready()
                .or(() -> edge.state().problems().stream()
                        .findFirst()
                        .filter(any -> !edge.state().serves()));
        HealthServer.send(
                exchange,
                lack.isEmpty() ? 200 : 503,
                Json.object().with("reason", lack.orElse("")).toString());
    }

    /** The status has the routes of all teams, and a greeting can redirect packets. */
    private static void serve(HttpExchange exchange, Page page) throws IOException {
        String login = Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst("Authorization"), "");
        if (Environment.password().isEmpty() || !ServiceLogin.accepts(Environment.password(), login)) {
            exchange.getResponseHeaders().set("WWW-Authenticate", "Basic realm=\"edge\"");
            String message = "ask a master at /service/NAME/status, or log in as " + ServiceLogin.USER
                    + " with the password in the secret NAME/password";
            HealthServer.send(
                    exchange, 401, Json.object().with("message", message).toString());
            return;
        }
        try {
            HealthServer.send(
                    exchange,
                    200,
                    page.answer(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private EdgeStatus status() throws IOException {
        return StatusPage.of(
                Environment.get("HOST", ""),
                edge.state().with(reports.problems()),
                edge.state().serves() ? haproxy.statistics() : List.of(),
                TrafficReports.faults(edge),
                extras.floating()
                        .map(address -> new EdgeStatus.Floating(
                                address.addresses(), address.holder().orElse(""), address.rivals())));
    }
}
