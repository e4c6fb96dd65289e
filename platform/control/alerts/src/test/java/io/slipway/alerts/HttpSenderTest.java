package io.slipway.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.slipway.alerts.message.Message;
import io.slipway.alerts.state.Alert;
import io.slipway.alerts.state.Receiver;
import io.slipway.alerts.state.Route;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpTransport;
import io.slipway.http.NetworkTransport;
import io.slipway.json.Json;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Await;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests over the network, also to a real Alertmanager. */
class HttpSenderTest {
    private final HttpSender sender = new HttpSender(Clock.system(), Duration.ofMinutes(2));

    private static Message test(int port, String path) {
        Receiver.Address address = new Receiver.Address("http://127.0.0.1:" + port + path, "t0ken", "");
        return Message.test(
                SimulatedAlerts.ORIGIN,
                new Receiver("ops", Receiver.Type.WEBHOOK, address, Route.ALL, Duration.ZERO),
                Instant.EPOCH);
    }

    @Test
    void sendsTheTokenAndKeepsSecretsOutOfReasons() throws IOException {
        int closed = Ports.free();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        List<String> requests = new CopyOnWriteArrayList<>();
        server.createContext("/", exchange -> {
            requests.add(exchange.getRequestHeaders().getFirst("Authorization") + " "
                    + Json.parse(exchange.getRequestBody().readAllBytes())
                            .at("/alerts/0/status")
                            .asText());
            exchange.getResponseHeaders().add("Location", "http://127.0.0.1:" + closed + "/s3cret");
            exchange.getResponseHeaders().add("Retry-After", "7");
            exchange.sendResponseHeaders(
                    Integer.parseInt(exchange.getRequestURI().getQuery()), 0);
            exchange.getResponseBody().write("no\ns3cret".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.createContext("/guarded", exchange -> {
            exchange.getRequestBody().readAllBytes();
            exchange.getResponseHeaders().add("Location", "/login?200");
            exchange.sendResponseHeaders(302, -1);
            exchange.close();
        });
        server.start();
        try {
            int port = server.getAddress().getPort();
            assertThat(sender.send(test(port, "/?202")).join().isAccepted()).isTrue();
            assertThat(sender.send(test(port, "/?429")).join())
                    .isEqualTo(
                            new Sender.Result(429, "it answers with status 429", "no s3cret", Duration.ofSeconds(7)));
            assertThat(sender.send(test(port, "/?307")).join().reason())
                    .isEqualTo("it redirects elsewhere; give the final URL");
            assertThat(sender.send(test(closed, "/s3cret")).join().reason())
                    .isEqualTo("the leading master cannot connect to it");
            assertThat(requests).hasSize(3).containsOnly("Bearer t0ken firing");
            assertThat(sender.send(test(port, "/guarded")).join())
                    .isEqualTo(Sender.Result.unanswered("it redirects elsewhere; give the final URL"));
        } finally {
            server.stop(0);
        }
    }

    @Test
    void givesUpOnASilentReceiver() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(new HttpSender(Clock.system(), Duration.ofMillis(200))
                            .send(test(silent.getLocalPort(), "/"))
                            .join()
                            .reason())
                    .startsWith("it does not answer");
        }
    }

    @Test
    @Needs(Need.ALERTMANAGER)
    void alertmanagerHasExactlyThePresentProblems(@TempDir Path folder) throws Exception {
        String address = "127.0.0.1:" + Ports.free();
        Path config = Files.writeString(folder.resolve("config.yml"), "{route: {receiver: a}, receivers: [{name: a}]}");
        Process process = new ProcessBuilder(
                        "prometheus-alertmanager",
                        "--config.file=" + config,
                        "--storage.path=" + folder,
                        "--cluster.listen-address=",
                        "--web.listen-address=" + address)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
        try {
            HttpTransport api = new NetworkTransport(URI.create("http://" + address));
            Await.despiteErrors(
                    "Alertmanager",
                    Duration.ofMinutes(1),
                    () -> api.send(HttpRequest.get("/-/ready")).join().status() == 200);
            SimulatedAlerts cluster = new SimulatedAlerts(1);
            cluster.call(200, "PUT", "/receivers/pager", "{'type':'alertmanager','url':'http://" + address + "/'}");
            assertThat(deliver(cluster, api)).isEmpty();

            Problem db = cluster.begin("/shop/db", false);
            cluster.problems.put(
                    "node",
                    cluster.begin("node", true).withSince(Clock.system().now().plus(Duration.ofDays(1))));
            assertThat(deliver(cluster, api)).containsExactlyInAnyOrder("shop warning", " critical");

            cluster.problems.remove("node");
            cluster.problems.put("/shop/db", db.criticalIf(true));
            assertThat(deliver(cluster, api)).containsExactly("shop critical");
            assertThat(deliver(cluster, api)).containsExactly("shop critical");
            assertThat(cluster.attempts)
                    .as("repeated, for an Alertmanager that has restarted")
                    .last()
                    .matches(message -> message.alerts().size() == 1);

            cluster.problems.clear();
            assertThat(deliver(cluster, api)).isEmpty();
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    /** Sends the next messages with the real time, and returns team and severity of Alertmanager's active alerts. */
    private List<String> deliver(SimulatedAlerts cluster, HttpTransport api) {
        cluster.attempts.clear();
        cluster.pass(70);
        assertThat(cluster.attempts).isNotEmpty();
        for (Message message : cluster.attempts) {
            Instant now = Clock.system().now();
            List<Alert> alerts = message.alerts().stream()
                    .map(alert -> new Alert(alert.number(), alert.news(), alert.problem(), now))
                    .toList();
            assertThat(sender.send(new Message(message.origin(), message.receiver(), alerts, now))
                            .join())
                    .matches(Sender.Result::isAccepted);
        }
        return Json.parse(api.send(HttpRequest.get("/api/v2/alerts")).join().body())
                .valueStream()
                .map(alert -> alert.at("/labels/team").asText() + " "
                        + alert.at("/labels/severity").asText())
                .toList();
    }
}
