package io.slipway.agent.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.slipway.agent.container.CommandOutcome;
import io.slipway.agent.testing.ScriptedContainer;
import io.slipway.mesosapi.CheckResults;
import io.slipway.mesosapi.HealthCheck;
import io.slipway.testing.Await;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SlowTest;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NetworkProberTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final ExecutorService threads = Executors.newFixedThreadPool(2);
    private final ScriptedContainer container = new ScriptedContainer("c", 1);
    private final Prober prober = new NetworkProber(threads).of("127.0.0.1", container);

    @AfterEach
    void close() {
        threads.shutdownNow();
    }

    private static HttpServer serve(HttpServer server, int status) throws Exception {
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(exchange.getRequestURI().getPath().equals("/health") ? status : 404, -1);
            exchange.close();
        });
        server.start();
        return server;
    }

    private static InetSocketAddress anyPort() throws Exception {
        return new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0);
    }

    private Prober.Answer ask(HealthCheck.Probe probe) throws Exception {
        return Await.get(prober.probe(probe, TIMEOUT));
    }

    @Test
    void succeedsWithStatusesFrom200To399() throws Exception {
        for (int status : new int[] {200, 204, 302, 399, 400, 503}) {
            HttpServer server = serve(HttpServer.create(anyPort(), 0), status);
            try {
                int port = server.getAddress().getPort();
                Prober.Answer answer = ask(new HealthCheck.Http("http", null, port, "/health", false));
                assertThat(answer.kind())
                        .as("status %d", status)
                        .isEqualTo(status < 400 ? Prober.Answer.Kind.SUCCESS : Prober.Answer.Kind.FAILURE);
                assertThat(answer.words()).startsWith("GET http://127.0.0.1:" + port + "/health answered " + status);
            } finally {
                server.stop(0);
            }
        }
    }

    @Test
    void followsRedirectsForChecksOfMesosOnly() throws Exception {
        HttpServer server = serve(HttpServer.create(anyPort(), 0), 503);
        int port = server.getAddress().getPort();
        Map<String, String> redirects = Map.of(
                "/sick", "/health",
                "/round", "round",
                "/bad", "http://a b/",
                "/gone", "http://127.0.0.1:1/");
        redirects.forEach((path, to) -> server.createContext(path, exchange -> {
            exchange.getResponseHeaders().set("Location", to);
            exchange.sendResponseHeaders(302, -1);
            exchange.close();
        }));
        server.createContext("/nowhere", exchange -> {
            exchange.sendResponseHeaders(302, -1);
            exchange.close();
        });
        String door = "GET http://127.0.0.1:" + port;
        try {
            assertThat(ask(new HealthCheck.Http("http", null, port, "/sick", false))
                            .kind())
                    .isEqualTo(Prober.Answer.Kind.SUCCESS);
            assertThat(follow(port, "/sick"))
                    .isEqualTo(Prober.Answer.failure(door + "/health answered 503, expected 200 to 399")
                            .with(new CheckResults.Response(503, "", "")));
            assertThat(follow(port, "/round").words()).endsWith("too many redirects");
            assertThat(follow(port, "/bad").words()).endsWith("redirects to http://a b/, which is not a valid URL");
            assertThat(follow(port, "/gone"))
                    .isEqualTo(Prober.Answer.failure("GET http://127.0.0.1:1/: connection refused"));
            assertThat(follow(port, "/nowhere"))
                    .isEqualTo(Prober.Answer.success(door + "/nowhere answered 302")
                            .with(new CheckResults.Response(302, "", "")));
        } finally {
            server.stop(0);
        }
    }

    private Prober.Answer follow(int port, String path) throws Exception {
        return ask(new HealthCheck.Http("http", null, port, path, false, true));
    }

    @Test
    @SlowTest
    void acceptsAnyCertificate(@TempDir Path folder) throws Exception {
        Path store = folder.resolve("keys.p12");
        new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin/keytool").toString(),
                        "-genkeypair",
                        "-keyalg",
                        "EC",
                        "-alias",
                        "k",
                        "-dname",
                        "CN=somebody.example",
                        "-validity",
                        "1",
                        "-startdate",
                        "-10d",
                        "-storepass",
                        "changeit",
                        "-keystore",
                        store.toString())
                .redirectErrorStream(true)
                .start()
                .waitFor();
        KeyStore keys = KeyStore.getInstance("PKCS12");
        try (InputStream stream = java.nio.file.Files.newInputStream(store)) {
            keys.load(stream, "changeit".toCharArray());
        }
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, "changeit".toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create(anyPort(), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        serve(server, 200);
        try {
            HealthCheck.Http probe =
                    new HealthCheck.Http("https", null, server.getAddress().getPort(), "/health", false);
            assertThat(ask(probe).kind()).isEqualTo(Prober.Answer.Kind.SUCCESS);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void connectsToPorts() throws Exception {
        int port;
        try (ServerSocket socket = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"))) {
            port = socket.getLocalPort();
            assertThat(ask(new HealthCheck.Tcp(port)).kind()).isEqualTo(Prober.Answer.Kind.SUCCESS);
        }
        assertThat(ask(new HealthCheck.Tcp(port)))
                .isEqualTo(Prober.Answer.failure("connection to 127.0.0.1:" + port + ": connection refused"));
        assertThat(ask(new HealthCheck.Http("http", null, port, "/", false)))
                .isEqualTo(Prober.Answer.failure("GET http://127.0.0.1:" + port + "/: connection refused"));
    }

    @Test
    void aNameServerThatDoesNotAnswerFailsNoTask() throws Exception {
        CountDownLatch silence = new CountDownLatch(1);
        AtomicBoolean answers = new AtomicBoolean();
        Prober named = new NetworkProber(threads, host -> {
                    if (!answers.get()) {
                        awaitQuietly(silence);
                        throw new UnknownHostException(host);
                    }
                    return InetAddress.getByName("127.0.0.1");
                })
                .of("localhost", container);
        try (ServerSocket socket = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"))) {
            HealthCheck.Tcp probe = new HealthCheck.Tcp(socket.getLocalPort());
            assertThat(Await.get(named.probe(probe, TIMEOUT)).kind()).isEqualTo(Prober.Answer.Kind.NONE);
            answers.set(true);
            silence.countDown();
            Await.until(
                    "the host is found",
                    () -> Await.get(named.probe(probe, TIMEOUT)).kind() == Prober.Answer.Kind.SUCCESS);
            answers.set(false);
            assertThat(Await.get(named.probe(probe, TIMEOUT)))
                    .as("the last known address")
                    .isEqualTo(Prober.Answer.success("connection to 127.0.0.1:" + socket.getLocalPort() + " accepted"));
            HttpServer picky = serve(HttpServer.create(anyPort(), 0), 403);
            int port = picky.getAddress().getPort();
            try {
                assertThat(Await.get(named.probe(new HealthCheck.Http("http", null, port, "/health", false), TIMEOUT)))
                        .as("it may refuse the address that it is asked by")
                        .isEqualTo(new Prober.Answer(
                                        Prober.Answer.Kind.NONE,
                                        "GET http://127.0.0.1:" + port + "/health answered 403")
                                .with(new CheckResults.Response(403, "", "")));
            } finally {
                picky.stop(0);
            }
        }
    }

    @Test
    void aCheckReachesItsOwnPortsButNoneThatIsClosedToItsTeam() throws Exception {
        HttpServer own = serve(HttpServer.create(anyPort(), 0), 200);
        HttpServer other = serve(HttpServer.create(anyPort(), 0), 200);
        int ownPort = own.getAddress().getPort();
        int otherPort = other.getAddress().getPort();
        own.createContext("/away", exchange -> {
            exchange.getResponseHeaders().set("Location", "http://127.0.0.1:" + otherPort + "/health");
            exchange.sendResponseHeaders(302, -1);
            exchange.close();
        });
        AtomicBoolean shared = new AtomicBoolean();
        Prober confined = new NetworkProber(threads)
                .within(new TeamReach(any -> true, any -> shared.get(), any -> false)
                        .owning(container, "127.0.0.1", port -> port == ownPort))
                .of("127.0.0.1", container);
        try {
            assertThat(Await.get(confined.probe(new HealthCheck.Tcp(ownPort), TIMEOUT))
                            .kind())
                    .isEqualTo(Prober.Answer.Kind.SUCCESS);
            for (HealthCheck.Probe probe : List.of(
                    new HealthCheck.Tcp(otherPort),
                    new HealthCheck.Http("http", "127.0.0.1", otherPort, "/health", false, false),
                    new HealthCheck.Http("http", null, ownPort, "/away", false, true))) {
                shared.set(false);
                assertThat(Await.get(confined.probe(probe, TIMEOUT)).words())
                        .contains(otherPort + " is closed to the task's team");
                shared.set(true);
                assertThat(Await.get(confined.probe(probe, TIMEOUT)).kind()).isEqualTo(Prober.Answer.Kind.SUCCESS);
            }
        } finally {
            own.stop(0);
            other.stop(0);
        }
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void reportsATimeOut() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"))) {
            HealthCheck.Http probe = new HealthCheck.Http("http", null, silent.getLocalPort(), "/", false);
            Prober.Answer answer = Await.get(prober.probe(probe, Duration.ofMillis(200)));
            assertThat(answer.words()).endsWith("/: no answer within 200 ms");
        }
    }

    @Test
    void failsForAnInvalidPath() throws Exception {
        assertThat(ask(new HealthCheck.Http("http", null, 80, "/a b", false)).words())
                .startsWith("'/a b' is not a valid path");
    }

    @Test
    void runsCommandsInTheContainer() throws Exception {
        container.outcome = new CommandOutcome(0, "");
        assertThat(ask(new HealthCheck.Command("true")).kind()).isEqualTo(Prober.Answer.Kind.SUCCESS);
        container.outcome = new CommandOutcome(3, "no quorum");
        assertThat(ask(new HealthCheck.Command("false")).words()).isEqualTo("the command exited with 3: no quorum");
        container.outcome = new CommandOutcome(null, "did not end within 200 ms");
        assertThat(ask(new HealthCheck.Command("sleep 9")).words()).isEqualTo("the command did not end within 200 ms");
    }

    @Test
    @Needs(Need.LOOPBACK_ADDRESSES)
    void findsATaskThatListensOnLoopbackOnly() throws Exception {
        HttpServer server = serve(HttpServer.create(anyPort(), 0), 503);
        int port = server.getAddress().getPort();
        Prober elsewhere = new NetworkProber(threads).of("127.0.0.2", container);
        try {
            assertThat(Await.get(elsewhere.probe(new HealthCheck.Tcp(port), TIMEOUT))
                            .kind())
                    .isEqualTo(Prober.Answer.Kind.SUCCESS);
            HealthCheck.Http health = new HealthCheck.Http("http", null, port, "/health", false);
            assertThat(Await.get(elsewhere.probe(health, TIMEOUT)))
                    .isEqualTo(Prober.Answer.failure(
                                    "GET http://127.0.0.1:" + port + "/health answered 503, expected 200 to 399")
                            .with(new CheckResults.Response(503, "", "")));
        } finally {
            server.stop(0);
        }
        assertThat(Await.get(elsewhere.probe(new HealthCheck.Tcp(port), TIMEOUT))
                        .words())
                .startsWith("connection to 127.0.0.2:");
    }

    @Test
    void aFailureQuotesOnlyTheReasonThatAPackageGives() throws Exception {
        HttpServer server = serve(HttpServer.create(anyPort(), 0), 200);
        Map.of("/package", "{\"healthy\":false,\"reason\":\"no \\\"space\\\"\"}", "/other", "private")
                .forEach((path, body) -> server.createContext(path, exchange -> {
                    exchange.sendResponseHeaders(503, 0);
                    exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
                    exchange.close();
                }));
        int port = server.getAddress().getPort();
        try {
            assertThat(ask(new HealthCheck.Http("http", null, port, "/package", false, false))
                            .words())
                    .endsWith("399: no \"space\"");
            assertThat(ask(new HealthCheck.Http("http", null, port, "/other", false, false))
                            .words())
                    .endsWith("399");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aPortOnLoopbackAloneDoesNotAcceptOthers() throws Exception {
        HttpServer server = serve(HttpServer.create(anyPort(), 0), 200);
        try {
            int port = server.getAddress().getPort();
            assertThat(new NetworkProber(threads)
                            .accepts("127.0.0.1", container, port, TIMEOUT)
                            .get())
                    .isTrue();
            assertThat(new NetworkProber(threads)
                            .accepts("127.0.0.2", container, port, TIMEOUT)
                            .get())
                    .isFalse();
        } finally {
            server.stop(0);
        }
    }
}
