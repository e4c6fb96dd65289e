package io.slipway.packages.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.slipway.cosmosapi.MediaTypes;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.packages.Packages;
import io.slipway.packages.PackagesConfig;
import io.slipway.packages.install.OwnAccounts;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.replication.memory.MemoryLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.ThreadEventLoop;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** The package manager on a log in memory, before a scheduler and a master that answer as told. */
final class TestCosmos implements AutoCloseable {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    final FakeMarathon marathon;
    final FakeMaster master;
    final Map<String, String> secrets = new ConcurrentHashMap<>();
    private final ThreadEventLoop loop;
    private final MemoryLog log;
    private final Packages packages;
    private final Path bundles;

    TestCosmos() {
        this(universe(), new MemoryDisk(), new FakeMarathon());
    }

    TestCosmos(Path universe, MemoryDisk disk, FakeMarathon marathon) {
        this(universe, disk, marathon, "http://127.0.0.1:1/%s");
    }

    /** @param corePlugin where the dcos CLI's plugin is, with %s for the system */
    TestCosmos(Path universe, MemoryDisk disk, FakeMarathon marathon, String corePlugin) {
        this.marathon = marathon;
        this.master = new FakeMaster();
        this.loop = new ThreadEventLoop("packages", Clock.system(), 1000);
        this.log = MemoryLog.single(disk);
        this.bundles = temporary();
        PackagesConfig config = new PackagesConfig(
                universe,
                bundles,
                "m1",
                Duration.ofSeconds(30),
                Duration.ofMinutes(1),
                "0.1.0-test",
                corePlugin,
                "marathon");
        this.packages = Packages.start(
                config,
                new ComponentContext(loop, Ids.secure(), new Metrics()),
                log,
                new LoopbackTransport(marathon),
                new LoopbackTransport(marathon::inItsOwnName),
                new LoopbackTransport(master),
                new Packages.Access(
                        new LoopbackTransport(request -> CompletableFuture.completedStage(secret(request))),
                        new LoopbackTransport(request -> CompletableFuture.completedStage(report(request))),
                        password -> "hashed",
                        Set.of("bank", "shop")::contains,
                        path -> path.matches(".*/(backup-key|node-key|own-account|own-viewer)")
                                ? secrets.containsKey(path)
                                : !path.contains("missing"),
                        () -> "a key",
                        new OwnAccounts(
                                _ -> admin,
                                Set.of("bank", "shop")::contains,
                                (id, _) -> CompletableFuture.completedFuture("the token of " + id)),
                        new LoopbackTransport(_ -> CompletableFuture.completedStage(HttpResponse.empty(404))),
                        _ -> List.of()));
        log.start();
        packages.connect(new LoopbackTransport(request -> CompletableFuture.completedStage(about(request))));
    }

    /** The features of the cluster, as JSON. */
    volatile String features = "{}";

    /** Whether callers are admins of a cluster with logins. */
    volatile boolean admin;

    volatile String leader = "10.0.0.1:7070";

    private HttpResponse about(HttpRequest request) {
        return switch (request.path()) {
            case "/system/v1/about" -> HttpResponse.json(200, "{\"features\":" + features + "}");
            case "/v2/leader" -> HttpResponse.json(200, "{\"leader\":\"" + leader + "\"}");
            default -> HttpResponse.empty(404);
        };
    }

    /** What nodes answer when they are asked for a report. */
    HttpResponse report = HttpResponse.json(200, "{\"deletes\":[]}");

    /** The paths of these questions, each with its decoded values. */
    final List<String> asked = new CopyOnWriteArrayList<>();

    private HttpResponse report(HttpRequest request) {
        byte[] values =
                Base64.getUrlDecoder().decode(request.query().first("values").orElseThrow());
        asked.add(request.path() + " " + new String(values, StandardCharsets.UTF_8));
        return report;
    }

    private HttpResponse secret(HttpRequest request) {
        String path = request.path().replace("/secrets/v1/secret/default/", "");
        if (request.method().equals("GET")) {
            return HttpResponse.json(
                    200,
                    MAPPER.createObjectNode().put("value", secrets.get(path)).toString());
        }
        if (request.method().equals("PUT") && secrets.containsKey(path)) {
            return HttpResponse.empty(409);
        }
        secrets.put(path, json(request.text()).path("value").asText());
        return HttpResponse.empty(204);
    }

    private static Path temporary() {
        try {
            return Files.createTempDirectory("bundles");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Path universe() {
        try {
            return Path.of(TestCosmos.class.getResource("/universe").toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    HttpResponse.Full send(HttpRequest request) {
        try {
            return new LoopbackTransport(packages.handler()).send(request).get(Await.seconds(), TimeUnit.SECONDS);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    HttpResponse.Full post(String path, String kind, int version, String body) {
        Headers headers = Headers.of(
                "Content-Type",
                MediaTypes.ofPackage(kind + "-request", 1),
                "Accept",
                MediaTypes.ofPackage(kind + "-response", version),
                "Host",
                "door.example:7070",
                "Authorization",
                "token=abc");
        return send(HttpRequest.of("POST", path, headers, body.getBytes(StandardCharsets.UTF_8)));
    }

    HttpResponse.Full service(String verb, String body) {
        Headers headers = Headers.of(
                "Content-Type", MediaTypes.ofService(verb + "-request", 1),
                "Accept", MediaTypes.ofService(verb + "-response", 1));
        return send(HttpRequest.of("POST", "/cosmos/service/" + verb, headers, body.getBytes(StandardCharsets.UTF_8)));
    }

    static JsonNode json(HttpResponse.Full response) {
        return json(response.text());
    }

    static JsonNode json(String text) {
        try {
            return MAPPER.readTree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(text, e);
        }
    }

    @Override
    public void close() {
        packages.close();
        log.close();
        loop.close();
        try {
            FileTree.delete(bundles);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
