package io.slipway.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.slipway.client.json.Json;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.LoopbackTransport;
import io.slipway.testing.Responses;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SlipwayClientTest {
    @Test
    void handsOnWhatTheClusterTakesForAMistake() {
        ScriptedDoor door = new ScriptedDoor(request -> new HttpResponse.Full(
                201,
                Headers.of("X-Slipway-Warning", "unknown field /a is ignored", "X-Slipway-Warning", "and /b"),
                "{}".getBytes(UTF_8)));
        List<String> warnings = new ArrayList<>();

        new SlipwayClient(door, SlipwayClient.DEFAULT_TIMEOUT, warnings::add)
                .apps()
                .create(Json.object());

        assertThat(warnings).containsExactly("unknown field /a is ignored", "and /b");
    }

    @Test
    void readsAnAppWithTasksAndLastFailure() {
        ScriptedDoor door = ScriptedDoor.answering(200, """
                {"app":{"id":"/shop/cart","instances":2,"cpus":0.5,"mem":64,"cmd":"sleep 1","tasksRunning":1,
                 "healthChecks":[{}],"tasksHealthy":1,"deployments":[{"id":"d1"}],
                 "tasks":[{"id":"t1","appId":"/shop/cart","host":"127.0.0.1","ports":[31000],"state":"TASK_RUNNING",
                   "healthCheckResults":[{"alive":true},{"alive":false,"lastFailureCause":"refused"}]}],
                 "lastTaskFailure":{"taskId":"t0","state":"TASK_FAILED","message":"exited with code 3","exitCode":3}}}
                """);
        App app = new SlipwayClient(door).apps().get("/shop/cart");
        assertThat(door.lastAsked().path()).isEqualTo("/v2/apps/shop/cart");
        assertThat(app.ready()).isFalse();
        assertThat(app.tasks().get(0).ports()).containsExactly(31000);
        assertThat(app.tasks().get(0).healthy()).contains(false);
        assertThat(app.tasks().get(0).lastHealthFailure()).isEqualTo("refused");
        assertThat(app.lastFailure().orElseThrow().exitCode()).contains(3);
    }

    @Test
    void readsTheEndOfAFileAsText() {
        ScriptedDoor door = ScriptedDoor.answering(200, "{\"offset\":100,\"data\":\"grün\"}");
        assertThat(new SlipwayClient(door).files().tail("a", "/stdout", 5)).isEqualTo(new Files.Piece(95, "grün"));
        assertThat(door.lastAsked().query().first("offset")).contains("95");
    }

    @Test
    void findsNothingWhereTheAnswerIs404() {
        ScriptedDoor door = ScriptedDoor.answering(404, "{\"message\":\"App '/x' does not exist\"}");
        assertThat(new SlipwayClient(door).apps().find("x")).isEmpty();
    }

    @Test
    void asksForAChangeAgainWithTheSameKeyWhenTheAnswerIsLost() {
        AtomicInteger calls = new AtomicInteger();
        ScriptedDoor door = new ScriptedDoor(request -> calls.incrementAndGet() < 3
                ? null
                : HttpResponse.json(200, "{\"version\":\"v\",\"deploymentId\":\"d1\"}"));
        List<Duration> pauses = new ArrayList<>();
        Apps apps = new SlipwayClient(door, SlipwayClient.DEFAULT_TIMEOUT, warning -> {}, pauses::add).apps();

        assertThat(apps.replace(List.of(Json.object().with("id", "/a")), false).deploymentId())
                .isEqualTo("d1");
        apps.restart("/a", false);

        List<String> keys = door.asked.stream()
                .map(request -> request.headers().first("Idempotency-Key").orElse("none"))
                .toList();
        assertThat(keys).hasSize(4).doesNotContain("none");
        assertThat(keys.subList(0, 3)).containsOnly(keys.get(0));
        assertThat(keys.get(3)).as("another change").isNotEqualTo(keys.get(0));
        assertThat(pauses).containsExactly(Duration.ofSeconds(1), Duration.ofSeconds(2));
    }

    @Test
    void beginsAReleaseWithItsPolicy() {
        ScriptedDoor door = ScriptedDoor.answering(
                201,
                Responses.complete(
                        "{\"id\":\"r1\",\"state\":\"deploying\",\"problem\":{\"kind\":\"late\",\"message\":\"x\"}}",
                        Release.class));
        ReleasePolicy policy = new ReleasePolicy("rolling", true, Duration.ofMillis(90_500), 3, Duration.ofSeconds(5));

        Release release = new SlipwayClient(door)
                .releases()
                .begin(List.of(Json.object().with("id", "/a")), policy, true, () -> false);

        assertThat(release.id()).isEqualTo("r1");
        assertThat(release.hasEnded()).isFalse();
        assertThat(release.problem().orElseThrow().isLate()).isTrue();
        assertThat(release.rollbackProblem()).isEmpty();
        assertThat(door.lastAsked().path()).isEqualTo("/slipway/v1/releases");
        assertThat(door.lastAsked().query().first("force")).contains("true");
        assertThat(door.lastAsked().text())
                .isEqualTo("{\"strategy\":\"rolling\",\"autoRollback\":true,\"timeoutSeconds\":90.500,"
                        + "\"maxFailures\":3,\"minRunningSeconds\":5.000,\"apps\":[{\"id\":\"/a\"}]}");
    }

    @Test
    void doesNotRepeatWhatNobodyTook() {
        AtomicInteger calls = new AtomicInteger();
        HttpTransport closed = new HttpTransport() {
            @Override
            public CompletableFuture<HttpResponse.Full> send(HttpRequest request) {
                calls.incrementAndGet();
                return CompletableFuture.failedFuture(
                        new IOException("nothing listens there", new ConnectException("Connection refused")));
            }

            @Override
            public StreamHandle stream(HttpRequest request, StreamListener listener) {
                throw new AssertionError("not a stream");
            }
        };

        ClientException failure = catchThrowableOfType(
                ClientException.class, () -> new SlipwayClient(closed).apps().create(Json.object()));

        assertThat(failure.code()).isEqualTo(ClientException.Code.UNREACHABLE);
        assertThat(calls).hasValue(1);
    }

    @Test
    void tellsEveryFieldThatTheServerFindsWrong() {
        ScriptedDoor door = ScriptedDoor.answering(
                422,
                "{\"message\":\"Object is not valid\",\"details\":[{\"path\":\"/id\",\"errors\":[\"is bad\",\"is worse\"]}]}");
        ClientException failure = catchThrowableOfType(
                ClientException.class, () -> new SlipwayClient(door).apps().create(Json.object()));
        assertThat(failure.code()).isEqualTo(ClientException.Code.REFUSED);
        assertThat(failure.status()).isEqualTo(422);
        assertThat(failure).hasMessage("Object is not valid");
        assertThat(failure.details()).containsExactly(new ClientException.Detail("/id", List.of("is bad", "is worse")));
    }

    @Test
    void tellsThePackageManagersTypeAndErrors() {
        ScriptedDoor door = ScriptedDoor.answering(
                400,
                "{\"type\":\"JsonSchemaMismatch\",\"message\":\"Options JSON failed validation\",\"data\":{\"errors\":"
                        + "[{\"instance\":{\"pointer\":\"/a\"},\"message\":\"a is 1, expected a text\"}]}}");
        ClientException failure = catchThrowableOfType(
                ClientException.class,
                () -> new SlipwayClient(door)
                        .packages()
                        .install(io.slipway.client.Packages.Installation.of("kafka", Json.object())));
        assertThat(failure.type()).isEqualTo("JsonSchemaMismatch");
        assertThat(failure.details())
                .containsExactly(new ClientException.Detail("/a", List.of("a is 1, expected a text")));
        assertThat(door.lastAsked().headers().first("Accept"))
                .contains("application/vnd.dcos.package.install-response+json;charset=utf-8;version=v2");
    }

    @Test
    void tellsWhatTheSchedulerFoundWrongWithAPackage() {
        ScriptedDoor door = ScriptedDoor.answering(
                400,
                "{\"type\":\"MarathonBadResponse\",\"message\":\"Object is not valid\",\"data\":{\"errors\":"
                        + "[{\"path\":\"/mem\",\"errors\":[\"may not change\"]}]}}");
        ClientException failure = catchThrowableOfType(
                ClientException.class,
                () -> new SlipwayClient(door)
                        .packages()
                        .install(io.slipway.client.Packages.Installation.of("kafka", Json.object())));
        assertThat(failure.details()).containsExactly(new ClientException.Detail("/mem", List.of("may not change")));
    }

    @Test
    void tellsThatNobodyAnswers() {
        SlipwayClient client = new SlipwayClient(ScriptedDoor.closed());
        assertThat(client.answers()).isFalse();
        assertThat(client.listens()).isFalse();
        SlipwayClient starting = new SlipwayClient(ScriptedDoor.answering(503, "{}"));
        assertThat(starting.answers()).isFalse();
        assertThat(starting.listens()).isTrue();
        ClientException failure =
                catchThrowableOfType(ClientException.class, () -> client.apps().list());
        assertThat(failure.code()).isEqualTo(ClientException.Code.UNREACHABLE);
        assertThat(failure).hasMessage("GET /v2/apps was not answered: Connection refused");
    }

    @Test
    void tellsThatAnAnswerIsNotJson() {
        ScriptedDoor door = new ScriptedDoor(request -> HttpResponse.text(200, "<html>"));
        ClientException failure = catchThrowableOfType(
                ClientException.class, () -> new SlipwayClient(door).apps().list());
        assertThat(failure.code()).isEqualTo(ClientException.Code.MALFORMED);
    }

    @Test
    void readsEventsCutAnywhere() {
        ScriptedDoor door = ScriptedDoor.streaming(
                "event: event_stream_attached\r\nda",
                "ta: {\"remoteAddress\":\"x\"}\r",
                "\n\r\n\r\n",
                "event: status_update_event\ndata: {\"taskId\":\n",
                "data: \"t1\"}\n\n");
        List<String> events = new ArrayList<>();
        new SlipwayClient(door).events().subscribe(List.of("a", "b c"), new Events.Listener() {
            @Override
            public void onEvent(String type, Json event) {
                events.add(type + event);
            }

            @Override
            public void onEnd(String failure) {
                events.add("end" + failure);
            }
        });
        assertThat(events)
                .containsExactly(
                        "event_stream_attached{\"remoteAddress\":\"x\"}",
                        "status_update_event{\"taskId\":\"t1\"}",
                        "end");
        assertThat(door.lastAsked().query().all("event_type")).containsExactly("a", "b c");
    }

    @Test
    void readsTheQueueWithReasons() {
        ScriptedDoor door = ScriptedDoor.answering(200, """
                {"queue":[{"app":{"id":"/a"},"count":2,"delay":{"timeLeftSeconds":12,"overdue":false},
                 "processedOffersSummary":{"processedOffersCount":4,"rejectSummaryLastOffers":[
                   {"reason":"InsufficientCpus","declined":0,"processed":4},
                   {"reason":"InsufficientMemory","declined":4,"processed":4}]}}]}
                """);
        QueueEntry entry = new SlipwayClient(door).queue().find("a").orElseThrow();
        assertThat(entry.delaySeconds()).isEqualTo(12);
        assertThat(entry.rejections()).containsExactly(new QueueEntry.Rejection("InsufficientMemory", 4, 4));
    }

    @Test
    void findsTheSandboxOfAnEndedTask() {
        ScriptedDoor door = ScriptedDoor.answering(200, """
                {"frameworks":[{"executors":[{"id":"other","directory":"/no"}],
                  "completed_executors":[{"id":"t 1","directory":"/sandbox/t1"}]}]}
                """);
        assertThat(new SlipwayClient(door).nodes().sandbox("agent-1", "t 1")).contains("/sandbox/t1");
    }

    /** The agent sends the bytes as they are in the file, within JSON. */
    @Test
    void copiesAFileByteForByteAsLongAsItWas() throws IOException {
        byte[] file = new byte[3 * Files.MAX_PIECE];
        for (int i = 0; i < file.length; i++) {
            file[i] = (byte) (i % 256 == '"' || i % 256 == '\\' || i % 256 < ' ' ? 'x' : i);
        }
        ScriptedDoor door = new ScriptedDoor(request -> {
            int offset = request.query().first("offset").map(Integer::parseInt).orElse(-1);
            int length = request.query().first("length").map(Integer::parseInt).orElse(0);
            String data = offset < 0 ? "" : new String(file, offset, length, StandardCharsets.ISO_8859_1);
            String answer = "{\"data\":\"" + data + "\",\"offset\":" + (offset < 0 ? file.length - 100 : offset) + "}";
            return HttpResponse.json(200, answer.getBytes(StandardCharsets.ISO_8859_1));
        });
        ByteArrayOutputStream copy = new ByteArrayOutputStream();

        assertThat(new SlipwayClient(door).files().copy("a", "/box/heap dump", copy))
                .isEqualTo(file.length - 100);

        assertThat(copy.toByteArray()).isEqualTo(Arrays.copyOf(file, file.length - 100));
        assertThat(door.lastAsked().query().first("path")).contains("/box/heap dump");
    }

    @Test
    void comesBackWhenTheClusterHasTooMuchToDo() {
        List<Duration> waits = new ArrayList<>();
        AtomicInteger asked = new AtomicInteger();
        HttpHandler busyAtFirst = request -> CompletableFuture.completedFuture(
                asked.incrementAndGet() <= 2
                        ? new HttpResponse.Full(
                                asked.get() == 1 ? 429 : 503, Headers.of("Retry-After", "1"), new byte[0])
                        : HttpResponse.json(200, "{\"queue\":[]}"));
        SlipwayClient client = new SlipwayClient(
                new LoopbackTransport(busyAtFirst), SlipwayClient.DEFAULT_TIMEOUT, warning -> {}, waits::add);

        assertThat(client.queue().list()).isEmpty();
        assertThat(waits).containsExactly(Duration.ofSeconds(1), Duration.ofSeconds(2));
    }

    @Test
    void givesUpOnAClusterThatStaysBusyAndDoesNotRepeatWhatMayHaveBeenDone() {
        AtomicInteger asked = new AtomicInteger();
        HttpHandler busy = request -> CompletableFuture.completedFuture(
                asked.incrementAndGet() > 0 && request.path().equals("/v2/queue")
                        ? new HttpResponse.Full(429, Headers.of("Retry-After", "1"), new byte[0])
                        : HttpResponse.message(503, "in doubt"));
        SlipwayClient client = new SlipwayClient(
                new LoopbackTransport(busy), SlipwayClient.DEFAULT_TIMEOUT, warning -> {}, wait -> {});

        ClientException refused =
                catchThrowableOfType(ClientException.class, () -> client.queue().list());
        assertThat(refused.status()).isEqualTo(429);
        assertThat(asked).hasValue(6);
        asked.set(0);
        assertThat(catchThrowableOfType(
                                ClientException.class, () -> client.apps().list())
                        .status())
                .isEqualTo(503);
        assertThat(asked).hasValue(1);
    }
}
