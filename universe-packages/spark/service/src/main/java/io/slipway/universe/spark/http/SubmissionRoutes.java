package io.slipway.universe.spark.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.client.Spark;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.PathParameters;
import io.slipway.http.Router;
import io.slipway.json.Json;
import io.slipway.universe.spark.driver.Driver;
import io.slipway.universe.spark.driver.Submission;
import io.slipway.universe.spark.task.DriverFiles;
import io.slipway.universe.spark.task.SubmissionRules;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Spark's REST submission protocol, which an unmodified {@code spark-submit --deploy-mode cluster} speaks, and a list
 * of all drivers.
 *
 * @see <a href="https://spark.apache.org/docs/4.2.0/spark-standalone.html#rest-api">Spark: REST API</a>
 */
final class SubmissionRoutes {
    private static final String PREFIX = "/v1/submissions";

    private final SparkAccess spark;
    private final String version;

    private SubmissionRoutes(SparkAccess spark, String version) {
        this.spark = spark;
        this.version = version;
    }

    /** @param version of Spark */
    static void add(Router router, SparkAccess spark, String version) {
        SubmissionRoutes routes = new SubmissionRoutes(spark, version);
        router.on("GET", PREFIX, (request, parameters) -> routes.list())
                .on("POST", PREFIX + "/create", (request, parameters) -> routes.create(request))
                .on("GET", PREFIX + "/status/{id}", routes::status)
                .on("POST", PREFIX + "/kill/{id}", routes::kill)
                .on("POST", PREFIX + "/killall", (request, parameters) -> routes.killAll())
                .on("GET", PREFIX + "/readyz", (request, parameters) -> routes.ready())
                .on("GET", "/readyz", (request, parameters) -> routes.ready());
    }

    private CompletionStage<HttpResponse> list() {
        return spark.drivers()
                .thenApply(all -> Replies.json(
                        all.stream().map(SubmissionRoutes::response).toList()));
    }

    private static Spark.Driver response(Driver driver) {
        return new Spark.Driver(
                driver.id(),
                driver.submission().name(),
                driver.submission().mainClass(),
                driver.state().name().toLowerCase(Locale.ROOT),
                driver.message(),
                Instant.ofEpochMilli(driver.submittedMs()),
                Instant.ofEpochMilli(driver.sinceMs()),
                driver.attempt(),
                Optional.of(driver.host()).filter(host -> !host.isEmpty()),
                Optional.ofNullable(driver.exitCode()));
    }

    private CompletionStage<HttpResponse> create(HttpRequest request) {
        Submission submission;
        try {
            submission = submission(Json.parse(request.text()));
            SparkVersion.check("PySpark", submission.properties().get("spark.slipway.pysparkVersion"), version);
        } catch (RuntimeException e) {
            return Replies.done(error(400, Replies.message(e)));
        }
        List<String> warnings = SubmissionRules.warnings(submission);
        return spark.submit(submission)
                .<HttpResponse>thenApply(driver -> {
                    ObjectNode json = answer("CreateSubmissionResponse", true);
                    json.put("submissionId", driver.id());
                    // spark-submit shows only the message.
                    json.put(
                            "message",
                            warnings.stream()
                                    .reduce(
                                            "Driver successfully submitted as " + driver.id(),
                                            (text, warning) -> text + ". Warning: " + warning));
                    return HttpResponse.json(200, json.toPrettyString() + "\n").withWarnings(warnings);
                })
                .exceptionally(failure -> {
                    Throwable cause = Replies.cause(failure);
                    return error(cause instanceof IllegalArgumentException ? 400 : 503, Replies.message(cause));
                });
    }

    private static Submission submission(JsonNode json) {
        String resource = json.path("appResource").asText("");
        Submission submission = new Submission(
                resource.equals("spark-internal") ? "" : resource, // what spark-submit sends for none
                json.path("mainClass").asText(""),
                ApplicationJson.texts(json.path("appArgs")),
                ApplicationJson.map(json.path("sparkProperties")),
                ApplicationJson.map(json.path("environmentVariables")));
        for (String list : List.of(
                submission.resource(),
                submission.properties().getOrDefault("spark.jars", ""),
                submission.properties().getOrDefault("spark.submit.pyFiles", ""))) {
            for (String address : list.split(",")) {
                if (!address.isBlank()) {
                    DriverFiles.check(address.strip());
                }
            }
        }
        return submission;
    }

    private ObjectNode answer(String action, boolean success) {
        ObjectNode json = Json.object();
        json.put("action", action);
        json.put("serverSparkVersion", version);
        json.put("success", success);
        return json;
    }

    /** Spark's client shows the message. */
    private HttpResponse error(int status, String message) {
        ObjectNode json = answer("ErrorResponse", false);
        json.put("message", message);
        return HttpResponse.json(status, json.toPrettyString() + "\n");
    }

    private CompletionStage<HttpResponse> status(HttpRequest request, PathParameters parameters) {
        String id = parameters.get("id");
        return spark.drivers().thenApply(all -> {
            ObjectNode json = answer("SubmissionStatusResponse", false);
            json.put("submissionId", id);
            all.stream()
                    .filter(driver -> driver.id().equals(id))
                    .findFirst()
                    .ifPresentOrElse(
                            driver -> {
                                json.put("success", true);
                                json.put("driverState", state(driver.state()));
                                json.put("message", driver.message().isEmpty() ? null : driver.message());
                                json.put("workerId", driver.agent().isEmpty() ? null : driver.agent());
                                json.put("workerHostPort", driver.host().isEmpty() ? null : driver.host());
                            },
                            () -> json.put("message", "there is no driver '" + id + "'"));
            return Replies.json(json);
        });
    }

    private static String state(Driver.State state) {
        return state == Driver.State.STARTING ? "SUBMITTED" : state.name();
    }

    private CompletionStage<HttpResponse> kill(HttpRequest request, PathParameters parameters) {
        String id = parameters.get("id");
        return spark.kill(id)
                .thenApply(before -> {
                    boolean ends = before.isPresent() && !before.get().state().terminal();
                    ObjectNode json = answer("KillSubmissionResponse", ends);
                    json.put("submissionId", id);
                    json.put(
                            "message",
                            before.isEmpty()
                                    ? "there is no driver '" + id + "'"
                                    : ends ? "the driver is being killed" : "the driver has already ended");
                    return Replies.json(json);
                })
                .exceptionally(Replies::failed);
    }

    private CompletionStage<HttpResponse> killAll() {
        return spark.drivers()
                .thenCompose(all -> CompletableFuture.allOf(
                        all.stream().map(driver -> spark.kill(driver.id())).toArray(CompletableFuture<?>[]::new)))
                .thenApply(done -> {
                    ObjectNode json = answer("KillAllSubmissionResponse", true);
                    json.put("message", "all drivers are being killed");
                    return Replies.json(json);
                })
                .exceptionally(Replies::failed);
    }

    private CompletionStage<HttpResponse> ready() {
        return spark.problem().thenApply(problem -> {
            ObjectNode json = answer("ReadyzResponse", problem.isEmpty());
            json.put("message", problem);
            return HttpResponse.json(problem.isEmpty() ? 200 : 503, json.toPrettyString() + "\n");
        });
    }
}
