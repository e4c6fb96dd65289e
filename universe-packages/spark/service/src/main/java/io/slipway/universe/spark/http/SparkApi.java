package io.slipway.universe.spark.http;

import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.MetricsPage;
import io.slipway.http.PathParameters;
import io.slipway.http.Router;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.web.ServiceLogin;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** The routes of the service's API. Thread-safe. */
public final class SparkApi {
    /** The header field with the token that changes need. */
    public static final String TOKEN = "X-Slipway-Spark-Token";

    private static final int TIMEOUT_SECONDS = 10;
    private static final Set<String> STREAMS = Set.of("stdout", "stderr");
    private static final Headers PAGE = Headers.of(
            "Content-Type",
            "text/html; charset=utf-8",
            "Content-Security-Policy",
            "default-src 'self'; style-src 'unsafe-inline'; script-src 'unsafe-inline'",
            "X-Content-Type-Options",
            "nosniff");

    private final SparkAccess spark;

    private SparkApi(SparkAccess spark) {
        this.spark = spark;
    }

    /**
     * What the API shows besides the state of the service.
     *
     * @param version of Spark
     * @param manager the jar of the cluster manager
     * @param address the address of the API for tasks
     * @param token required for changes; empty if everybody may change something
     * @param history whether there is a history server
     */
    public record Content(String version, Path manager, String address, String token, boolean history) {}

    /** Whether requests for this path go to another server with their bodies. */
    public static boolean isRelayed(String path) {
        return path.startsWith(UiRelay.PREFIX);
    }

    /** Creates the API. */
    public static HttpHandler of(SparkAccess spark, Uploads uploads, Metrics metrics, Content content) {
        SparkApi api = new SparkApi(spark);
        MetricsPage page = new MetricsPage(metrics);
        Router router = new Router()
                .on("GET", "/", (request, parameters) -> Replies.done(page()))
                .on("GET", "/health", (request, parameters) -> api.health())
                .on(
                        "GET",
                        "/metrics",
                        (request, parameters) -> Replies.done(page.answer(request.withPath("/prometheus"))))
                .on("GET", "/v1/log/{id}", api::log)
                .on(
                        "GET",
                        "/v1/slipway-spark.jar",
                        (request, parameters) -> Replies.done(new HttpResponse.File(
                                200, Headers.of("Content-Type", "application/java-archive"), content.manager())));
        ApplicationRoutes.add(router, spark, content.version(), content.history());
        SubmissionRoutes.add(router, spark, content.version());
        FileRoutes.add(router, uploads, content.address());
        UiRelay ui = new UiRelay(spark);
        return request -> {
            if (isRelayed(request.path())) {
                return ui.handle(request);
            }
            return mayPass(request, content.token())
                    ? router.handle(request)
                    : Replies.done(HttpResponse.message(
                            401,
                            "this needs the token of the Spark service in the header field " + TOKEN
                                    + "; commands and drivers take it from the variable SLIPWAY_SPARK_TOKEN"));
        };
    }

    private static boolean mayPass(HttpRequest request, String token) {
        boolean reads = request.method().equals("GET") || request.method().equals("HEAD");
        return reads || token.isEmpty() || hasToken(request, token);
    }

    /**
     * Whether a request need not come through the front door: that of a driver, or of an agent that fetches for one.
     */
    public static boolean isForTasks(HttpRequest request, String token) {
        return hasToken(request, token)
                || request.path().matches("/v1/slipway-spark[.]jar|/v1/files/[0-9a-f]{64}/[^/]+");
    }

    private static boolean hasToken(HttpRequest request, String token) {
        return ServiceLogin.same(token, request.headers().first(TOKEN).orElse(""))
                || ServiceLogin.accepts(
                        token, request.headers().first("Authorization").orElse(""));
    }

    private static HttpResponse page() {
        try (InputStream page = SparkApi.class.getResourceAsStream("spark.html")) {
            if (page == null) {
                throw new IOException("spark.html is missing");
            }
            return new HttpResponse.Full(200, PAGE, page.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private CompletionStage<HttpResponse> health() {
        return spark.problem()
                .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .exceptionally(e -> "the service does not respond")
                .thenApply(problem ->
                        problem.isEmpty() ? HttpResponse.text(200, "ok\n") : HttpResponse.message(503, problem));
    }

    private CompletionStage<HttpResponse> log(HttpRequest request, PathParameters parameters) {
        String stream = request.query().first("stream").orElse("stdout");
        String offset = request.query().first("offset").orElse("0");
        String executor = request.query().first("executor").orElse("");
        if (!STREAMS.contains(stream) || !offset.matches("\\d{1,18}") || !executor.matches("\\d{0,9}")) {
            return Replies.done(HttpResponse.message(
                    400, "expected stream=stdout or stream=stderr, offset= a number of bytes, and executor= a number"));
        }
        String id = parameters.get("id");
        Optional<Integer> number = executor.isEmpty() ? Optional.empty() : Optional.of(Integer.valueOf(executor));
        return spark.log(id, number, stream, Long.parseLong(offset))
                .thenApply(text -> text.<HttpResponse>map(found -> HttpResponse.text(200, found))
                        .orElseGet(() -> HttpResponse.message(
                                404,
                                "there is no output of '" + id + "'"
                                        + (executor.isEmpty() ? "" : ", executor " + executor)
                                        + ": it has not started, or its files were deleted")))
                .exceptionally(e -> HttpResponse.message(502, Replies.message(Replies.cause(e))));
    }
}
