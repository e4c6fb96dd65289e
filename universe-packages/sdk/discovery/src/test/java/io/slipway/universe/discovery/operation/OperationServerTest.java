package io.slipway.universe.discovery.operation;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.slipway.client.json.Json;
import io.slipway.testing.Await;
import io.slipway.testing.Ports;
import io.slipway.universe.discovery.health.HealthServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OperationServerTest {
    private final HttpClient client = HttpClient.newHttpClient();
    private final Map<String, String> recorded = new ConcurrentHashMap<>();
    private final AtomicInteger starts = new AtomicInteger();
    private final CountDownLatch proceed = new CountDownLatch(1);
    private final CountDownLatch interrupted = new CountDownLatch(1);
    private HttpServer cluster;
    private HealthServer node;
    private URI address;

    @BeforeEach
    void start() throws IOException {
        cluster = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        cluster.createContext(StepSource.PATH, exchange -> {
            String id = exchange.getRequestURI().getPath().substring(StepSource.PATH.length());
            String step = "token=secret".equals(exchange.getRequestHeaders().getFirst("Authorization"))
                    ? recorded.get(id)
                    : null;
            byte[] body = (step == null ? "{}" : step).getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(step == null ? 404 : 200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        cluster.start();
        int port = Ports.free();
        node = HealthServer.start("127.0.0.1", port, Optional::empty);
        address = URI.create("http://127.0.0.1:" + port);
        Map<String, String> environment =
                Map.of("SLIPWAY_URL", "http://127.0.0.1:" + cluster.getAddress().getPort(), "SLIPWAY_TOKEN", "secret");
        OperationServer.serve(
                node,
                environment,
                "/db",
                1,
                Map.of(
                        "cleanup",
                        this::cleanup,
                        "broken",
                        (parameters, progress) -> {
                            throw new IllegalStateException("disk is full: remove a snapshot");
                        },
                        "may-stop",
                        this::mayStop));
    }

    @AfterEach
    void stop() {
        node.close();
        cluster.stop(0);
    }

    private String cleanup(Map<String, String> parameters, NodeOperation.Progress progress)
            throws InterruptedException {
        starts.incrementAndGet();
        progress.report(2, 5, "tables");
        try {
            proceed.await();
        } catch (InterruptedException e) {
            interrupted.countDown();
            throw e;
        }
        return "cleaned " + parameters.get("keyspace");
    }

    private String mayStop(Map<String, String> parameters, NodeOperation.Progress progress) {
        if (parameters.getOrDefault("pending", "").equals("0,2")) {
            throw new IllegalStateException("the leader restarts last");
        }
        return "all in sync";
    }

    private void record(String id, int instance, String operation, boolean wanted) {
        recorded.put(
                id,
                "{\"id\":\"" + id + "\",\"app\":\"/db\",\"instance\":" + instance + ",\"operation\":\"" + operation
                        + "\",\"parameters\":{\"keyspace\":\"shop\"},\"wanted\":" + wanted + "}");
    }

    private HttpResponse<String> post(String body) throws Exception {
        return client.send(
                HttpRequest.newBuilder(address.resolve("/operations"))
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private HttpResponse<String> step(String id) throws Exception {
        return post("{\"step\":\"" + id + "\"}");
    }

    private HttpResponse<String> get(String path) throws Exception {
        return client.send(HttpRequest.newBuilder(address.resolve(path)).build(), HttpResponse.BodyHandlers.ofString());
    }

    private Json awaitEnd(String id) throws Exception {
        long limit = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        while (System.nanoTime() < limit) {
            Json run = Json.parse(get("/operations/" + id).body());
            if (!run.get("status").text("").equals("RUNNING")) {
                return run;
            }
            Thread.onSpinWait();
        }
        throw new AssertionError("step " + id + " did not end");
    }

    @Test
    void runsARecordedStepOnceAndReportsIt() throws Exception {
        record("s1", 1, "cleanup", true);
        record("s2", 1, "cleanup", true);
        assertThat(get("/operations").body()).isEqualTo("{\"operations\":[\"broken\",\"cleanup\"],\"running\":null}\n");
        assertThat(step("s1").statusCode()).isEqualTo(202);
        assertThat(step("s1").statusCode()).isEqualTo(202);
        assertThat(step("s2").statusCode()).as("one at a time").isEqualTo(409);
        assertThat(get("/operations").body()).contains("\"running\":\"s1\"");
        proceed.countDown();
        Json ended = awaitEnd("s1");
        assertThat(ended.toString())
                .isEqualTo("{\"step\":\"s1\",\"operation\":\"cleanup\",\"status\":\"COMPLETE\",\"result\":\"cleaned"
                        + " shop\",\"progress\":{\"done\":2,\"total\":5,\"unit\":\"tables\"}}");
        assertThat(step("s1").body()).contains("COMPLETE");
        assertThat(starts).hasValue(1);
        assertThat(step("s2").statusCode()).isEqualTo(202);
    }

    @Test
    void takesNoInstructionsFromTheRequest() throws Exception {
        record("other", 0, "cleanup", true);
        assertThat(step("unknown").statusCode()).isEqualTo(403);
        assertThat(step("other").body()).contains("is for instance 0 of /db, and this is instance 1");
        for (String body :
                new String[] {"", "[]", "{\"step\":7}", "{\"step\":\"../x\"}", "{\"operation\":\"cleanup\"}"}) {
            assertThat(post(body).statusCode()).as(body).isEqualTo(400);
        }
        assertThat(post("{\"step\":\"" + "x".repeat(5000) + "\"}").statusCode()).isEqualTo(400);
        assertThat(starts).hasValue(0);
        assertThat(get("/operations/unknown").statusCode()).isEqualTo(404);
    }

    @Test
    void answersQuestionsWhileAnOperationRuns() throws Exception {
        record("s1", 1, "cleanup", true);
        step("s1");
        assertThat(get("/questions/may-stop?pending=0,2").body())
                .isEqualTo("{\"yes\":false,\"reason\":\"the leader restarts last\"}\n");
        assertThat(get("/questions/may-stop?pending=").body()).contains("\"yes\":true");
        assertThat(get("/questions/in-sync").statusCode()).isEqualTo(404);
        assertThat(get("/questions/cleanup").statusCode()).as("no question").isEqualTo(404);
        assertThat(starts).hasValue(1);
    }

    @Test
    void stopsAStepThatTheOperatorHasStopped() throws Exception {
        record("s1", 1, "cleanup", true);
        assertThat(step("s1").statusCode()).isEqualTo(202);
        record("s1", 1, "cleanup", false);
        step("s1");
        assertThat(interrupted.await(Await.seconds(), TimeUnit.SECONDS)).isTrue();
        assertThat(awaitEnd("s1").get("status").text("")).isEqualTo("STOPPED");
        record("late", 1, "cleanup", false);
        assertThat(step("late").body()).contains("not started");
        assertThat(starts).hasValue(1);
    }

    @Test
    void reportsFailuresWithTheirCause() throws Exception {
        record("s1", 1, "broken", true);
        record("s2", 1, "repair", true);
        step("s1");
        assertThat(awaitEnd("s1").toString())
                .contains("\"status\":\"FAILED\",\"result\":\"disk is full: remove a snapshot\"");
        HttpResponse<String> unknown = step("s2");
        assertThat(unknown.statusCode()).isEqualTo(404);
        assertThat(unknown.body()).contains("no operation 'repair', only [broken, cleanup]");
        cluster.stop(0);
        assertThat(step("s3").statusCode()).isEqualTo(503);
    }
}
