package io.slipway.universe.spark.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.universe.spark.driver.Driver;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SparkApiTest {
    private static final String APPLICATION = """
        {"name":"words","user":"ann","driver":"spark://CoarseGrainedScheduler@h:5","ui":"http://h:4040",
         "environment":{"PASSWORD":"s3cret"},"javaOptions":["-Dp=s3cret"],
         "executors":[{"profile":0,"cores":1,"heapMb":1024,"memoryMb":1408,"count":3}]}
        """;

    /** As an unmodified spark-submit 4.2.0 sends it. */
    private static final String SUBMISSION = """
        {"action":"CreateSubmissionRequest","appArgs":["4"],"appResource":"file:/jobs/words.jar",
         "clientSparkVersion":"4.2.0","environmentVariables":{"SPARK_ENV_LOADED":"1"},"mainClass":"demo.WordCount",
         "sparkProperties":{"spark.master":"spark://h:7070/service/spark","spark.app.name":"demo.WordCount",
          "spark.jars":"file:///jobs/words.jar","spark.submit.deployMode":"cluster",
          "spark.driver.supervise":"false"}}
        """;

    private final FakeSpark spark = new FakeSpark();

    private HttpHandler api(String token) {
        return SparkApi.of(
                spark,
                new FakeUploads(),
                new Metrics(),
                new SparkApi.Content("4.2.0", Path.of("manager.jar"), "http://h:31000", token, true));
    }

    private HttpResponse send(HttpRequest request) {
        return api("").handle(request).toCompletableFuture().join();
    }

    private static JsonNode json(HttpResponse response) {
        return Json.parse(((HttpResponse.Full) response).body());
    }

    @Test
    void acceptsWhatSparkSubmitSends() {
        JsonNode created = json(send(HttpRequest.json("POST", "/v1/submissions/create", SUBMISSION)));

        assertThat(created.path("action").asText()).isEqualTo("CreateSubmissionResponse");
        assertThat(created.path("success").asBoolean()).isTrue();
        String id = created.path("submissionId").asText();
        JsonNode status = json(send(HttpRequest.get("/v1/submissions/status/" + id)));
        assertThat(status.path("driverState").asText()).isEqualTo("SUBMITTED");
        JsonNode killed = json(send(HttpRequest.json("POST", "/v1/submissions/kill/" + id, "")));
        assertThat(killed.path("success").asBoolean()).isTrue();
        assertThat(spark.drivers.find(id).orElseThrow().state()).isEqualTo(Driver.State.KILLED);
        assertThat(json(send(HttpRequest.json("POST", "/v1/submissions/kill/" + id, "")))
                        .path("message")
                        .asText())
                .contains("already ended");
        assertThat(json(send(HttpRequest.get("/v1/submissions/status/none")))
                        .path("success")
                        .asBoolean())
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "file:/jobs/words.jar, /home/ann/words.jar, agents cannot fetch '/home/ann/words.jar'",
        "file:/jobs/words.jar, hdfs://n/words.jar, agents cannot fetch 'hdfs://n/words.jar'",
        "demo.WordCount, '', no main class"
    })
    void namesWhatIsWrongWithASubmission(String part, String replacement, String message) {
        String body = SUBMISSION.replace("\"" + part + "\"", "\"" + replacement + "\"");

        HttpResponse refused = send(HttpRequest.json("POST", "/v1/submissions/create", body));

        assertThat(refused.status()).isEqualTo(400);
        assertThat(json(refused).path("action").asText()).isEqualTo("ErrorResponse");
        assertThat(json(refused).path("message").asText()).contains(message);
        assertThat(spark.drivers.all()).isEmpty();
    }

    @Test
    void refusesThePySparkOfAnotherRelease() {
        String body = SUBMISSION
                .replace("\"sparkProperties\"", "\"others\"")
                .replaceFirst("\\{", "{\"sparkProperties\":{\"spark.slipway.pysparkVersion\":\"VERSION\"},");

        HttpResponse refused =
                send(HttpRequest.json("POST", "/v1/submissions/create", body.replace("VERSION", "4.1.2")));

        assertThat(json(refused).path("message").asText()).contains("has PySpark 4.1.2", "a Spark or PySpark 4.2");
        assertThat(spark.drivers.all()).isEmpty();
        assertThat(send(HttpRequest.json("POST", "/v1/submissions/create", body.replace("VERSION", "4.2.1")))
                        .status())
                .isEqualTo(200);
    }

    @Test
    void describesAnApplicationWithoutItsSecrets() {
        HttpResponse.Full answer =
                (HttpResponse.Full) send(HttpRequest.json("PUT", "/v1/applications/app-1", APPLICATION));

        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        assertThat(json(answer).path("wanted").asInt()).isEqualTo(3);
        assertThat(json(answer).path("ui").asText()).isEqualTo("ui/app-1/");
        assertThat(answer.text()).doesNotContain("s3cret");
        assertThat(send(HttpRequest.json("DELETE", "/v1/applications/app-1", ""))
                        .status())
                .isEqualTo(204);
        assertThat(send(HttpRequest.json("PUT", "/v1/applications/app-1", APPLICATION))
                        .status())
                .as("it was ended")
                .isEqualTo(410);
        assertThat(send(HttpRequest.get("/v1/applications/other")).status()).isEqualTo(404);
    }

    @ParameterizedTest
    @CsvSource({
        "'\"cores\":1', '\"cores\":0', cores is 0",
        "'\"driver\"', '\"sparkVersion\":\"4.1.2\",\"driver\"', the program has Spark 4.1.2",
        "spark://C, http://C, driver is 'http://C"
    })
    void namesWhatIsWrongWithAnApplication(String part, String replacement, String message) {
        HttpResponse refused =
                send(HttpRequest.json("PUT", "/v1/applications/app-1", APPLICATION.replace(part, replacement)));
        assertThat(refused.status()).isEqualTo(400);
        assertThat(json(refused).path("message").asText()).contains(message);
    }

    @Test
    void changesNeedTheToken() {
        HttpRequest change = HttpRequest.json("POST", "/v1/submissions/create", SUBMISSION);
        HttpHandler api = api("right");

        assertThat(api.handle(change).toCompletableFuture().join().status()).isEqualTo(401);
        HttpRequest wrong = change.withHeaders(change.headers().with(SparkApi.TOKEN, "wrong"));
        assertThat(api.handle(wrong).toCompletableFuture().join().status()).isEqualTo(401);
        HttpRequest right = change.withHeaders(change.headers().with(SparkApi.TOKEN, "right"));
        assertThat(api.handle(right).toCompletableFuture().join().status()).isEqualTo(200);
        assertThat(api.handle(HttpRequest.get("/v1/submissions"))
                        .toCompletableFuture()
                        .join()
                        .status())
                .isEqualTo(200);
    }

    @Test
    void passesTheUiOfADriverOn() {
        send(HttpRequest.json("PUT", "/v1/applications/app-1", APPLICATION));
        HttpRequest request = HttpRequest.get("/ui/app-1/jobs/")
                .withHeaders(Headers.of("X-Forwarded-Prefix", "/service/spark", "X-Forwarded-Context", "/other"));

        HttpResponse.Relay relay = (HttpResponse.Relay) send(request);

        assertThat(relay.servers().next().orElseThrow().server()).hasToString("http://h:4040");
        assertThat(relay.dropped()).isEqualTo(2);
        assertThat(relay.request().all("X-Forwarded-Context")).containsExactly("/service/spark/ui/app-1");
        assertThat(relay.answer().pass("Location", "http://h:4040/jobs/?a=b"))
                .isEqualTo(Optional.of("/service/spark/ui/app-1/jobs/?a=b"));
        assertThat(send(HttpRequest.get("/ui/none/")).status()).isEqualTo(404);
    }

    @Test
    void addressesOfPastApplicationsHaveTheWordHistoryOnce() {
        HttpResponse registered = send(HttpRequest.json("PUT", "/v1/applications/history", APPLICATION));
        assertThat(json(registered).path("ui").asText()).isEqualTo("ui/past/");

        HttpResponse.Relay relay = (HttpResponse.Relay) send(HttpRequest.get("/ui/past/history/app-1/jobs/"));

        assertThat(relay.dropped()).isEqualTo(2);
        assertThat(relay.request().all("X-Forwarded-Context")).containsExactly("/ui/past");
    }

    @Test
    void namesOfUploadedFilesCannotLeaveTheirFolder() {
        byte[] body = "x".getBytes(StandardCharsets.UTF_8);
        HttpRequest request = HttpRequest.of("PUT", "/v1/files/..?offset=0&size=1", Headers.NONE, body);
        assertThat(send(request).status()).isEqualTo(400);
        assertThat(send(HttpRequest.get("/v1/files/../spark.json")).status()).isEqualTo(404);
    }

    @Test
    void tellsADriverWhyItsExecutorsAreRefused() {
        HttpRequest put = HttpRequest.json(
                "PUT",
                "/v1/applications/app-1",
                APPLICATION.replaceFirst("[{]", "{\"settings\":{\"spark.slipway.priority\":\"900\"},"));
        assertThat(json(send(put)).path("priority").asInt()).isEqualTo(900);
        String task = spark.applications
                .launch(spark.applications.pending(0).get(0), "agent", "h", 0)
                .task();
        spark.applications.refuse(task, "the priority is too high", 0);
        assertThat(send(put).status()).isEqualTo(403);
        assertThat(json(send(put)).path("message").asText()).endsWith("the priority is too high");
    }

    @ParameterizedTest
    @CsvSource({
        "spark.jars.repositories, https://example.com, settings.xml",
        "spark.jars.excludes, a:b:1, expected group:artifact",
        "spark.executor.resource.gpu.amount, 1, only CPUs and memory",
        "spark.mesos.role, a, service.role"
    })
    void warnsOfASettingWithoutEffect(String name, String value, String advice) {
        String body = SUBMISSION.replace("spark.driver.supervise", name).replace("false", value);
        HttpResponse answer = send(HttpRequest.json("POST", "/v1/submissions/create", body));
        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.headers().all("X-Slipway-Warning"))
                .singleElement()
                .asString()
                .contains(name, advice);
        assertThat(json(answer).path("message").asText()).contains(advice);
    }
}
