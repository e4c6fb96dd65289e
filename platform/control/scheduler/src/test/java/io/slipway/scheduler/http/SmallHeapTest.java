package io.slipway.scheduler.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpHandler;
import io.slipway.http.jetty.HttpServer;
import io.slipway.http.jetty.HttpServerConfig;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.EnvValue;
import io.slipway.marathonapi.PathId;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.scheduler.events.EventHub;
import io.slipway.testing.SlowTest;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Runs the API in a process with a small heap, which exits when the heap is exhausted. */
@SlowTest
class SmallHeapTest {
    private static final int APPS = 2_000;

    private final HttpClient client = HttpClient.newHttpClient();
    private URI url = URI.create("http://127.0.0.1");

    /** The process: serves until its standard input ends. */
    public static final class Server {
        public static void main(String[] arguments) throws IOException {
            FakeScheduler scheduler = new FakeScheduler();
            TreeMap<PathId, AppDefinition> apps = new TreeMap<>();
            for (int i = 0; i < APPS; i++) {
                PathId id = PathId.absolute("/app-" + i);
                EnvValue text = new EnvValue.Text("x".repeat(200));
                apps.put(
                        id,
                        AppDefinition.of(id)
                                .cmd("sleep 1")
                                .env(Map.of("A", text))
                                .build());
            }
            scheduler.root = scheduler.root.withApps(apps);
            SimulatedTime time = new SimulatedTime();
            Metrics metrics = new Metrics();
            HttpHandler api = new MarathonApi(
                    scheduler,
                    new EventHub(time.newLoop("events"), metrics, "e"),
                    new ServerInfo("0.1.0", "127.0.0.1:7070", 7070, false, "marathon", "*", 604_800),
                    metrics,
                    time);
            try (HttpServer server = HttpServer.start(HttpServerConfig.loopback(0), api)) {
                System.out.println(server.port());
                while (System.in.read() >= 0) {}
            }
        }
    }

    private static String app(int entries) {
        return IntStream.range(0, entries)
                .mapToObj(i -> "\"K" + i + "\":\"v\"")
                .collect(Collectors.joining(",", "{\"id\":\"/large\",\"cmd\":\"sleep 1\",\"env\":{", "}}"));
    }

    private CompletableFuture<Integer> send(HttpRequest.Builder request) {
        return client.sendAsync(request.timeout(Duration.ofMinutes(2)).build(), BodyHandlers.discarding())
                .thenApply(HttpResponse::statusCode);
    }

    private CompletableFuture<Integer> post(String app) {
        return send(HttpRequest.newBuilder(url.resolve("/v2/apps?dryRun=true")).POST(BodyPublishers.ofString(app)));
    }

    /** Each request comes from another user, so that responses are not shared. */
    private CompletableFuture<Integer> list(int who) {
        return send(HttpRequest.newBuilder(url.resolve("/v2/apps")).header("X-Who", "" + who));
    }

    /** Sends a large request and does not read the response. */
    private Socket slowReader(int who) throws IOException {
        Socket socket = new Socket();
        socket.setReceiveBufferSize(4096);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), url.getPort()));
        socket.getOutputStream()
                .write(("GET /v2/apps HTTP/1.1\r\nHost: localhost\r\nX-Who: slow-" + who + "\r\n\r\n")
                        .getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    @Test
    void survivesManyLargeRequestsAndResponses() throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx128m",
                        "-XX:+UseSerialGC",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Server.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        List<Socket> slow = new ArrayList<>();
        try (BufferedReader said = process.inputReader()) {
            url = URI.create("http://127.0.0.1:" + said.readLine());
            List<CompletableFuture<Integer>> answers = new ArrayList<>();
            String huge = app(150_000);
            String large = app(40_000);
            for (int i = 0; i < 40; i++) {
                slow.add(slowReader(i));
                answers.add(list(i));
                if (i % 5 == 0) {
                    answers.add(post(huge));
                    answers.add(post(large));
                }
            }
            assertThat(send(HttpRequest.newBuilder(url.resolve("/v2/info"))).join())
                    .isEqualTo(200);
            List<Integer> statuses =
                    answers.stream().map(CompletableFuture::join).toList();
            assertThat(statuses)
                    .isSubsetOf(200, 413, 422, 429)
                    .filteredOn(status -> status == 413)
                    .hasSize(8);
            assertThat(post(app(10)).join()).as("it still serves").isEqualTo(200);
            assertThat(process.isAlive()).isTrue();
        } finally {
            for (Socket socket : slow) {
                socket.close();
            }
            process.destroyForcibly();
        }
    }
}
