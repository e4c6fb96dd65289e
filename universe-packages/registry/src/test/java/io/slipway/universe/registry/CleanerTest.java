package io.slipway.universe.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.json.Json;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.LoopbackTransport;
import io.slipway.http.NetworkTransport;
import io.slipway.http.jetty.HttpServer;
import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Need;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cleans the real Distribution, behind the gate. */
@io.slipway.testing.Needs(Need.IMAGES)
class CleanerTest {
    private static final String OCI = "application/vnd.oci.image.";

    @TempDir
    Path folder;

    private volatile CompletableFuture<HttpResponse> needed = new CompletableFuture<>();
    private final CompletableFuture<Boolean> asked = new CompletableFuture<>();
    private volatile HttpResponse removals = HttpResponse.json(200, "{\"removed\":{}}");
    private volatile String login = "operator:/";
    private Process server;
    private HttpServer gate;
    private HttpTransport client;
    private Cleaner cleaner;

    @BeforeEach
    void start() throws Exception {
        Store store = new Store(folder.resolve("images"));
        Distribution distribution = new Distribution("docker-registry", folder, store);
        Pushes pushes = new Pushes(Clock.system());
        HttpTransport cluster = new LoopbackTransport(request -> {
            if (request.path().equals(RemovedTeams.PATH)) {
                return CompletableFuture.completedFuture(removals);
            }
            asked.complete(true);
            return needed;
        });
        // A token is the path of which its holder is a developer.
        HttpTransport whoami = new LoopbackTransport(request -> CompletableFuture.completedFuture(HttpResponse.json(
                200,
                "{\"grants\":[{\"role\":\"developer\",\"path\":\""
                        + request.headers().first("Authorization").orElseThrow().split("=")[1] + "\"}]}")));
        Logins logins =
                new Logins(Optional.empty(), Optional.of(new Logins.Teams(whoami, "key", "base")), Clock.system());
        Optional<RemovedTeams> removed = Optional.of(new RemovedTeams(cluster, store, pushes, "base", Runnable::run));
        server = distribution.serve();
        gate = RegistryProgram.listen(
                "127.0.0.1",
                0,
                Optional.empty(),
                new Gate(logins, distribution, store, pushes, cluster, removed, Runnable::run));
        client = new NetworkTransport(URI.create("http://127.0.0.1:" + gate.port()));
        Retention nothing = new Retention(0, Duration.ZERO, Pattern.compile(""), "");
        cleaner = new Cleaner(nothing, Duration.ofMillis(100), store, distribution, pushes, cluster, Clock.system());
        assertThat(new NetworkTransport(distribution.address())
                        .send(HttpRequest.get("/v2/"))
                        .join()
                        .status())
                .as("past the gate")
                .isEqualTo(401);
    }

    @AfterEach
    void stop() {
        gate.close();
        server.destroyForcibly().onExit().join();
    }

    private CompletableFuture<HttpResponse.Full> send(String method, String path, String type, String body) {
        Headers headers = Headers.of("Content-Type", type, "Accept", OCI + "manifest.v1+json," + OCI + "index.v1+json")
                .with(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)));
        return client.send(HttpRequest.of(
                method,
                path.startsWith("/") ? path : "/v2/shop/web/" + path,
                headers,
                body.getBytes(StandardCharsets.UTF_8)));
    }

    private int status(String path) {
        return send("GET", path, "text/plain", "").join().status();
    }

    private static String digest(String content) {
        return "sha256:" + Sha256.of(content);
    }

    private static String descriptor(String type, String content) {
        return "{\"mediaType\":\"" + OCI + type + "\",\"digest\":\"" + digest(content) + "\",\"size\":"
                + content.length() + "}";
    }

    private String manifest(String tag, String kind, String fields) {
        String type = OCI + kind + ".v1+json";
        String content = "{\"schemaVersion\":2,\"mediaType\":\"" + type + "\"," + fields + "}";
        HttpResponse.Full answer = send("PUT", "manifests/" + (tag.isEmpty() ? digest(content) : tag), type, content)
                .join();
        assertThat(answer.status()).as(answer.text()).isEqualTo(201);
        return content;
    }

    private String image(String tag, String layer) {
        for (String blob : List.of("{}", layer)) {
            String at = send("POST", "blobs/uploads/", "text/plain", "")
                    .join()
                    .headers()
                    .first("Location")
                    .orElseThrow();
            assertThat(send("PUT", at + "&digest=" + digest(blob), "application/octet-stream", blob)
                            .join()
                            .status())
                    .isEqualTo(201);
        }
        return manifest(
                tag,
                "manifest",
                "\"config\":" + descriptor("config.v1+json", "{}") + ",\"layers\":[" + descriptor("layer.v1.tar", layer)
                        + "]");
    }

    private String index(String tag, String... images) {
        return manifest(
                tag,
                "index",
                Stream.of(images)
                        .map(one -> descriptor("manifest.v1+json", one))
                        .collect(Collectors.joining(",", "\"manifests\":[", "]")));
    }

    private void need(String... images) {
        needed.complete(HttpResponse.json(
                200, Json.object().with("images", Json.texts(List.of(images))).toString()));
    }

    @Test
    void aNeededIndexStaysWholeAndTheLayersOfOthersGo() throws Exception {
        String both = image("", "both");
        String first = index("main", both, image("", "first"));
        index("main", both, image("", "second"));
        image(digest(first).replace(':', '-') + ".sig", "signature");
        need("r:1/shop/web:main@" + digest(first));

        assertThat(cleaner.plan()).hasSize(2);
        assertThat(status("manifests/main")).isEqualTo(200);
        assertThat(cleaner.clean(one -> {})).isPositive();

        assertThat(Stream.of("both", "first", "signature", "second").map(layer -> status("blobs/" + digest(layer))))
                .containsExactly(200, 200, 200, 404);
        assertThat(Stream.of(digest(first), digest(both), "main").map(name -> status("manifests/" + name)))
                .containsExactly(200, 200, 404);
        assertThat(send("DELETE", "blobs/" + digest("first"), "text/plain", "")
                        .join()
                        .status())
                .isEqualTo(405);
    }

    @Test
    void saysWhatOtherOptionsWouldDeleteBeyondThePresentOnes() throws IOException {
        Stream.of("v1", "old", "older").forEach(tag -> image(tag, tag));
        need();
        Map<String, String> options = Map.of(
                "retention.enabled", "true",
                "retention.keep-last", "0",
                "retention.keep-days", "0",
                "retention.keep-tags", "v*");

        assertThat(new Cleanings(cleaner, false).deletions(options)).containsExactly("2 manifests of shop/web");
        assertThat(new Cleanings(cleaner, true).deletions(options)).isEmpty();
        assertThat(new Cleanings(cleaner, false).deletions(Map.of())).isEmpty();
        assertThat(status("manifests/old")).isEqualTo(200);
    }

    @Test
    void aPushWaitsForTheRunAndDoesNotRelyOnADeletedLayer() throws Exception {
        image("old", "layer");
        FutureTask<Long> run = new FutureTask<>(() -> cleaner.clean(one -> {}));
        Daemons.start("clean", run);
        asked.join();

        CompletableFuture<HttpResponse.Full> check = send("HEAD", "blobs/" + digest("layer"), "text/plain", "");
        assertThat(status("blobs/" + digest("layer"))).as("pulls go on").isEqualTo(200);
        need();

        assertThat(check.join().status()).isEqualTo(404);
        assertThat(run.get()).isPositive();
        image("new", "layer");
        assertThat(status("blobs/" + digest("layer"))).isEqualTo(200);
    }

    @Test
    void withoutTheClustersAnswerNothingGoesAndTheFailureOutlivesARestart() throws Exception {
        image("old", "layer");
        needed.complete(HttpResponse.message(503, "no leader"));
        assertThat(clean(new Cleanings(cleaner, true))).isEqualTo(1);
        Cleanings restarted = new Cleanings(cleaner, true);
        assertThat(restarted.warnings()).singleElement().asString().contains("no leader");
        image("new", "pushes go on");

        needed = new CompletableFuture<>();
        need();
        assertThat(clean(new Cleanings(cleaner, false))).as("while it is off").isEqualTo(1);
        assertThat(status("manifests/old")).isEqualTo(200);
        assertThat(clean(restarted)).isZero();
        assertThat(restarted.warnings()).isEmpty();
        assertThat(status("manifests/old")).isEqualTo(404);
    }

    private void removeShop(String day) {
        removals = HttpResponse.json(200, "{\"removed\":{\"shop\":\"2027-01-" + day + "T10:00:00Z\"}}");
    }

    @Test
    void aLaterTeamGetsNoImageOfARemovedOneAndOperatorsKeepThem() throws Exception {
        String aside = "/v2/removed_teams/shop/20270101-100000.000/web/";
        String old = image("old", "secret code");
        removeShop("01");
        assertThat(status("manifests/old")).as("until the name is used again").isEqualTo(200);

        login = "ann:/shop";
        assertThat(Stream.of("manifests/old", "manifests/" + digest(old), "blobs/" + digest("secret code"), "tags/list")
                        .map(this::status))
                .containsOnly(404);
        assertThat(status(aside + "manifests/old")).isEqualTo(403);
        assertThat(send("GET", "/v2/_catalog", "text/plain", "").join().text()).doesNotContain("web");
        image("new", "own code");
        assertThat(status("manifests/new")).isEqualTo(200);

        login = "operator:/";
        need("r:1/" + aside.substring(4, aside.length() - 1) + ":old");
        cleaner.clean(one -> {});
        assertThat(Stream.of("manifests/old", "blobs/" + digest("secret code")).map(path -> status(aside + path)))
                .containsOnly(200);
    }

    @Test
    void whatAnOperatorPushesAfterARemovalIsForTheLaterTeam() {
        removeShop("01");
        image("second", "of the second team");
        removeShop("02");
        image("third", "of the third team");

        login = "ann:/shop";
        assertThat(Stream.of("manifests/second", "manifests/third").map(this::status))
                .containsExactly(404, 200);
        removals = HttpResponse.message(503, "no leader");
        assertThat(status("manifests/third")).isEqualTo(503);
    }

    private static int clean(Cleanings cleanings) {
        return cleanings.run(
                List.of("clean"), InputStream.nullInputStream(), OutputStream.nullOutputStream(), System.err);
    }
}
