package io.slipway.universe.edge;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.slipway.client.json.Json;
import io.slipway.testing.Ports;
import io.slipway.universe.edge.haproxy.Front;
import io.slipway.universe.edge.haproxy.HaProxy;
import io.slipway.universe.edge.haproxy.Settings;
import io.slipway.universe.edge.route.App;
import io.slipway.universe.edge.route.Grants;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test an edge with a real HAProxy on loopback, and tasks and clients for it. */
abstract class EdgeFixture {
    private static final String PROGRAM = "/usr/sbin/haproxy";
    static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    final List<HttpServer> servers = new ArrayList<>();
    final Map<Integer, Integer> weights = new HashMap<>();
    final MemorySecrets secrets = new MemorySecrets(1);
    final int http = Ports.free();
    final int https = Ports.free();

    @TempDir
    Path folder;

    HaProxy haproxy;
    Edge edge;
    Grants grants = Grants.NONE;
    Duration responseTime = Duration.ofHours(1);

    EdgeFixture() throws IOException {}

    @BeforeEach
    void start() throws IOException, InterruptedException {
        haproxy = new HaProxy(
                PROGRAM,
                folder,
                ProcessBuilder.Redirect.to(folder.resolve("stdout").toFile()));
        configure(Map.of());
    }

    void configure(Map<String, String> variables) throws IOException, InterruptedException {
        edge = new Edge(
                new Front(
                        List.of("127.0.0.1"),
                        http,
                        https,
                        List.of(),
                        Set.of(),
                        "",
                        Settings.read(variables::getOrDefault)),
                "external",
                haproxy,
                Map.of());
        edge.takeCertificates(Map.of(), secrets, "", Map.of());
    }

    @AfterEach
    void stop() throws IOException {
        servers.forEach(server -> server.stop(0));
        if (haproxy != null) {
            haproxy.close();
        }
    }

    /** Answers with its name, the path and the client's protocol. */
    int backend(String name) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
        server.createContext("/", exchange -> {
            byte[] body = (name + " " + exchange.getRequestURI() + " "
                            + exchange.getRequestHeaders().get("X-Forwarded-Proto"))
                    .getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders()
                    .set(
                            "Client",
                            exchange.getRequestHeaders().get("X-Forwarded-For") + " at "
                                    + exchange.getRequestHeaders().get("X-Forwarded-Port"));
            exchange.sendResponseHeaders(exchange.getRequestURI().getPath().equals("/fail") ? 500 : 200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        servers.add(server);
        return server.getAddress().getPort();
    }

    App app(String id, String labels, int... ports) {
        Map<String, String> all = new TreeMap<>(Map.of("HAPROXY_GROUP", "external"));
        Stream.of(labels.split(";", -1))
                .map(label -> label.split("=", 2))
                .forEach(label -> all.put("HAPROXY_0_" + label[0], label[1]));
        return new App(
                id,
                labels,
                all,
                List.of(0),
                List.of(),
                responseTime,
                IntStream.of(ports)
                        .mapToObj(port -> new App.Task(
                                id + port, "127.0.0.1", List.of(port), "READY", weights.getOrDefault(port, 100)))
                        .toList());
    }

    void route(App... apps) throws InterruptedException {
        edge.takeApps(List.of(apps), grants);
        assertThat(edge.state().problems()).allMatch(problem -> problem.contains("HTTPS is off"));
    }

    static String get(int port, String host, String path, String... headers) throws IOException {
        try (Socket socket = new Socket(LOOPBACK, port)) {
            return get(socket, host, path, headers);
        }
    }

    static String get(Socket socket, String host, String path, String... headers) throws IOException {
        socket.getOutputStream()
                .write(("GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n"
                                + Stream.of(headers)
                                        .map(header -> header + "\r\n")
                                        .collect(Collectors.joining()) + "\r\n")
                        .getBytes(StandardCharsets.UTF_8));
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    Json status() throws IOException {
        return StatusPage.of("here", edge.state(), haproxy.statistics(), List.of(), Optional.empty())
                .json()
                .get("routes")
                .items()
                .get(0);
    }

    static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    }

    static String head(Socket socket) throws IOException {
        StringBuilder head = new StringBuilder();
        while (!head.toString().endsWith("\r\n\r\n")) {
            int next = socket.getInputStream().read();
            if (next < 0) {
                throw new EOFException(head.toString());
            }
            head.append((char) next);
        }
        return head.toString();
    }

    static Socket acceptRequest(ServerSocket server) throws IOException {
        while (true) {
            Socket socket = server.accept();
            try {
                head(socket);
                return socket;
            } catch (IOException e) {
                socket.close(); // a check of HAProxy
            }
        }
    }

    List<String> states() throws IOException {
        return status().get("backends").items().stream()
                .map(one -> one.get("state").text(""))
                .toList();
    }
}
