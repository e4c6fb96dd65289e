package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A service under load through the front door while its app is released and scaled: no request is lost. */
@SystemTest
class FrontDoorSystemTest {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final int PERIOD_MS = 40;

    /** Ends at once on SIGTERM, as most programs do. */
    private static final String PROGRAM = """
            import com.sun.net.httpserver.HttpServer;
            import java.net.InetSocketAddress;
            import java.util.concurrent.Executors;

            public class Serve {
                public static void main(String[] args) throws Exception {
                    var server = HttpServer.create(new InetSocketAddress(Integer.parseInt(System.getenv("PORT0"))), 200);
                    server.setExecutor(Executors.newFixedThreadPool(4));
                    var text = (System.getenv("VERSION") + " " + ProcessHandle.current().pid()).getBytes();
                    server.createContext("/", exchange -> {
                        exchange.getRequestBody().readAllBytes();
                        exchange.sendResponseHeaders(200, text.length);
                        exchange.getResponseBody().write(text);
                        exchange.close();
                    });
                    server.start();
                }
            }
            """;

    @TempDir
    static Path folder;

    private static Slipway slipway;

    @BeforeAll
    static void up() throws IOException {
        Path program = Files.writeString(folder.resolve("Serve.java"), PROGRAM);
        int failed = ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-d", folder.toString(), program.toString());
        assertThat(failed).isZero();
        slipway = Slipway.up(folder.resolve("home"), "--resources", "cpus:16;mem:4096;disk:4096");
    }

    @AfterAll
    static void down() {
        slipway.close();
    }

    private static String app(String version, int instances) {
        String java =
                "exec $JAVA_HOME/bin/java -Xmx16m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp " + folder + " Serve";
        return """
                {"cmd":"%s","cpus":0.1,"mem":96,"instances":%d,"env":{"VERSION":"%s"},"backoffSeconds":1,
                 "healthChecks":[{"protocol":"HTTP","path":"/","portIndex":0,"intervalSeconds":1,"timeoutSeconds":10,
                                  "gracePeriodSeconds":60}],
                 "labels":{"DCOS_SERVICE_NAME":"shop","DCOS_SERVICE_SCHEME":"http","DCOS_SERVICE_PORT_INDEX":"0"}}
                """.formatted(java, instances, version);
    }

    private static void release(String id, String version, int instances) {
        HttpResponse<String> answer = slipway.send("PUT", "/v2/apps" + id, app(version, instances));
        assertThat(answer.statusCode()).as(answer.body()).isLessThan(300);
        Slipway.await(id + " to be released", LIMIT, () -> {
            JsonNode app = slipway.json("/v2/apps" + id).path("app");
            boolean done = app.path("deployments").isEmpty()
                    && app.path("tasksRunning").asInt() == instances
                    && app.path("tasksHealthy").asInt() == instances;
            return done ? app : null;
        });
    }

    @Test
    void noRequestIsLostWhileInstancesComeAndGo() {
        release("/prod/shop", "first", 4);
        try (Load load = new Load()) {
            Set<String> first = load.answersOf(40, 4);
            assertThat(first).as("the instances that answered").hasSize(4).allMatch(who -> who.startsWith("first "));

            release("/prod/shop", "second", 4);
            assertThat(load.answersOf(40, 4)).hasSize(4).allMatch(who -> who.startsWith("second "));
            release("/prod/shop", "second", 8);
            release("/dev/shop", "copy", 1);
            assertThat(load.answersOf(80, 8)).hasSize(8).allMatch(who -> who.startsWith("second "));
            release("/prod/shop", "second", 2);
            assertThat(load.answersOf(40, 2)).hasSize(2).allMatch(who -> who.startsWith("second "));
            assertThat(load.lost).as("of %s requests", load.sent).isEmpty();
        }
    }

    /** Sends requests at a constant rate, independent of response times. Every second request must not be retried. */
    private static final class Load implements AutoCloseable {
        private final URI address = URI.create(slipway.url() + "/service/shop/");
        private final HttpClient client = HttpClient.newHttpClient();
        private final ScheduledExecutorService pace = Executors.newSingleThreadScheduledExecutor();
        private final AtomicInteger sent = new AtomicInteger();
        private final Queue<String> lost = new ConcurrentLinkedQueue<>();
        private final Queue<String> answered = new ConcurrentLinkedQueue<>();
        private final Set<CompletableFuture<?>> open = ConcurrentHashMap.newKeySet();

        Load() {
            var unused = pace.scheduleAtFixedRate(this::ask, 0, PERIOD_MS, TimeUnit.MILLISECONDS);
        }

        private void ask() {
            boolean writes = sent.incrementAndGet() % 2 == 0;
            HttpRequest.Builder request = HttpRequest.newBuilder(address).timeout(Duration.ofSeconds(60));
            HttpRequest asked = writes
                    ? request.POST(BodyPublishers.ofString("x".repeat(1000))).build()
                    : request.build();
            CompletableFuture<?> answer = client.sendAsync(asked, BodyHandlers.ofString())
                    .handle((got, failure) -> failure != null
                            ? lost.add(asked.method() + " " + failure)
                            : got.statusCode() == 200
                                    ? answered.add(got.body())
                                    : lost.add(asked.method() + " " + got.statusCode() + " " + got.body()));
            open.add(answer);
            answer.whenComplete((done, none) -> open.remove(answer));
        }

        /**
         * The instances that answer from now on, until at least {@code instances} have given {@code count} answers.
         * The front door passes over an instance while that is busy with a request.
         */
        Set<String> answersOf(int count, int instances) {
            CompletableFuture.allOf(open.toArray(CompletableFuture[]::new)).join();
            answered.clear();
            List<String> next = Slipway.await(count + " answers of " + instances + " instances", LIMIT, () -> {
                List<String> got = List.copyOf(answered);
                return got.size() >= count && Set.copyOf(got).size() >= instances ? got : null;
            });
            return new HashSet<>(next);
        }

        @Override
        public void close() {
            pace.shutdownNow();
        }
    }
}
