package io.slipway.pipeline.timeseries.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Await;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QueriesTest {
    private final AtomicLong nowMs = new AtomicLong();
    private final InstantSource clock = () -> Instant.ofEpochMilli(nowMs.get());
    private final Queries queries = new Queries(Duration.ofHours(1), clock);
    private final AtomicInteger running = new AtomicInteger();
    private final HttpClient client = HttpClient.newHttpClient();
    private final WebServer server = WebServer.start(
            new WebServer.Address("127.0.0.1", 0, List.of()),
            new ProgramStatus("test", clock),
            Map::of,
            queries,
            this::respond);
    private volatile boolean finish;

    private Response respond(Request request) {
        if (request.query().containsKey("long")) {
            running.incrementAndGet();
            try {
                Await.until("the test ends the query", () -> {
                    boolean last = finish;
                    request.checkpoint().run();
                    return last;
                });
            } catch (QueryStoppedException e) {
                throw new CompletionException(e); // as from another thread
            } finally {
                running.decrementAndGet();
            }
        }
        return Response.json(200, List.of(request.path(), request.parameter("a")));
    }

    @AfterEach
    void stop() {
        finish = true;
        server.close();
    }

    @Test
    void stopsRunningAndWaitingQueriesAtTheTimeLimit() {
        List<CompletableFuture<HttpResponse<String>>> answers = large(3);

        nowMs.addAndGet(3_600_000);

        assertThat(answers).extracting(CompletableFuture::join).allSatisfy(answer -> {
            assertThat(answer.statusCode()).isEqualTo(503);
            assertThat(answer.body()).contains("stopped after 3600 s", "query.timeout-seconds", "\"timeout\"");
        });
        assertThat(queries.counters()).containsEntry("queriesTimedOut", 3L);
        assertThat(large(3)).as("the places are free again").hasSize(3);
    }

    @Test
    void answersSmallQueriesWhileLargeOnesTakeTurns() {
        List<CompletableFuture<HttpResponse<String>>> answers = large(30);

        // Some may just have been given a place for small ones, which they only leave as time passes.
        var small = post("/api/v1/query");
        Await.until("the answer to the small query", () -> nowMs.addAndGet(500) > 0 && small.isDone());
        assertThat(small.join().statusCode()).isEqualTo(200);
        assertThat(answers).noneMatch(CompletableFuture::isDone);

        finish = true;
        assertThat(answers).extracting(answer -> answer.join().body()).containsOnly("[\"/api/v1/query\",\"b\"]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"\r\n", "Content-Length: 2\r\n\r\n{}", "Transfer-Encoding: chunked\r\n\r\n1\r\n1\r\n0\r\n\r\n"})
    void stopsAQueryWhoseClientHasLeft(String rest) throws IOException {
        Socket socket = open(rest);
        Await.until("it runs", () -> running.get() == 1);

        socket.close();

        passTimeUntil(0, 0);
        assertThat(queries.counters()).containsEntry("queriesAbandoned", 1L);
    }

    @Test
    void forgetsAWaitingQueryWhoseClientHasLeft() throws IOException {
        assertThat(large(3)).hasSize(3);
        Socket socket = open("\r\n");
        passTimeUntil(2, 2);

        socket.close();

        passTimeUntil(2, 1);
        assertThat(queries.counters()).containsEntry("queriesAbandoned", 1L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/write", "/api/v1/export", "/api/v1/files/1", "/api/v1/datapoints/delete"})
    void otherRequestsHaveNoTimeLimitNoFormAndPlacesOfTheirOwn(String path) {
        var answers = Stream.generate(() -> post(path + "?long")).limit(8).toList();
        Await.until("they run", () -> running.get() == 8);

        nowMs.addAndGet(7_200_000);
        assertThat(post("/api/v1/query").join().statusCode()).isEqualTo(200);
        finish = true;

        assertThat(answers).extracting(answer -> answer.join().body()).containsOnly("[\"" + path + "\",\"\"]");
    }

    @Test
    void takesAnyNameInAPathAndLongQueries() {
        assertThat(post("/api/v1/metric/a%2Fb;c+%25//../%C3%A4?q=" + "x".repeat(100_000))
                        .join()
                        .body())
                .contains("/api/v1/metric/a/b;c+%//../ä");
    }

    private List<CompletableFuture<HttpResponse<String>>> large(int count) {
        var answers =
                Stream.generate(() -> post("/api/v1/query?long")).limit(count).toList();
        passTimeUntil(2, count - 2);
        return answers;
    }

    private void passTimeUntil(int evaluated, long waiting) {
        Await.until(evaluated + " queries run and " + waiting + " wait", () -> {
            nowMs.addAndGet(500);
            return running.get() == evaluated && queries.counters().getOrDefault("queriesWaiting", 0L) == waiting;
        });
    }

    private Socket open(String rest) throws IOException {
        var socket = new Socket("127.0.0.1", server.port());
        String request = "POST /api/v1/query?long HTTP/1.1\r\nHost: localhost\r\n" + rest;
        socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    private CompletableFuture<HttpResponse<String>> post(String path) {
        return client.sendAsync(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(HttpRequest.BodyPublishers.ofString("a=b"))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
