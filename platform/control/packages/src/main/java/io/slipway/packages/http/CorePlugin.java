package io.slipway.packages.http;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.cosmosapi.CosmosError;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.cosmosapi.PackageDefinition;
import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.web.WebClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The package {@code dcos-core-cli}. {@code dcos cluster setup} installs it to get the commands {@code marathon},
 * {@code package}, {@code node}, {@code task}, {@code service} and {@code job}. The plugin itself is published by the
 * makers of the dcos CLI; this class computes the checksums that the CLI requires from the published files. If a
 * repository has the package, that one is used instead. Thread-safe.
 */
final class CorePlugin {
    static final String NAME = "dcos-core-cli";

    private static final String VERSION = "2.1";
    private static final List<String> SYSTEMS = List.of("linux", "darwin", "windows");
    private static final Duration CACHE_TIME = Duration.ofMinutes(10);

    private final String address;
    private final Executor executor;
    private final Clock clock;
    private final WebClient client;
    private @Nullable CompletableFuture<PackageDefinition> definition;
    private long requestedNanos;

    /**
     * Downloads nothing until the package is requested.
     *
     * @param address the URL of the plugin's archive, with {@code %s} for the operating system
     * @param timeout the time limit for the start of a response, and for each pause in it
     * @param executor runs the downloads
     */
    CorePlugin(String address, Duration timeout, Executor executor, Clock clock) {
        this.address = address;
        this.executor = executor;
        this.clock = clock;
        this.client = new WebClient(timeout);
    }

    /** The package. Fails with a {@link CosmosException} if the plugin cannot be downloaded for any system. */
    synchronized CompletableFuture<PackageDefinition> definition() {
        CompletableFuture<PackageDefinition> known = definition;
        if (known == null
                || known.isCompletedExceptionally()
                || clock.nanoTime() - requestedNanos > CACHE_TIME.toNanos()) {
            known = download();
            definition = known;
            requestedNanos = clock.nanoTime();
        }
        return known;
    }

    /** Whether this is the URL of one of the plugin's archives. */
    boolean hasUrl(String url) {
        return SYSTEMS.stream().anyMatch(system -> address.formatted(system).equals(url));
    }

    private CompletableFuture<PackageDefinition> download() {
        Map<String, CompletableFuture<String>> sums = new LinkedHashMap<>();
        SYSTEMS.forEach(system -> sums.put(system, sum(address.formatted(system))));
        return CompletableFuture.allOf(sums.values().toArray(CompletableFuture[]::new))
                .handle((done, failure) -> toDefinition(sums));
    }

    private PackageDefinition toDefinition(Map<String, CompletableFuture<String>> sums) {
        ObjectNode binaries = JsonNodeFactory.instance.objectNode();
        String why = "";
        for (Map.Entry<String, CompletableFuture<String>> entry : sums.entrySet()) {
            try {
                ObjectNode binary = binaries.putObject(entry.getKey()).putObject("x86-64");
                String sum = entry.getValue().join();
                binary.put("kind", "zip").put("url", address.formatted(entry.getKey()));
                binary.putArray("contentHash").addObject().put("algo", "sha256").put("value", sum);
            } catch (CompletionException e) {
                binaries.remove(entry.getKey());
                why = String.valueOf(
                        e.getCause() == null ? e.getMessage() : e.getCause().getMessage());
            }
        }
        if (binaries.isEmpty()) {
            throw new CosmosException(CosmosError.of(
                            "PackageNotFound",
                            "Package [" + NAME + "] is in no repository, and the masters could not get it from "
                                    + address.formatted(SYSTEMS.get(0)) + " (" + why
                                    + "). Add a repository that has it,"
                                    + " or let the masters reach that address")
                    .with("packageName", NAME));
        }
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("packagingVersion", "4.0")
                .put("name", NAME)
                .put("version", VERSION)
                .put("releaseVersion", 0)
                .put("maintainer", "https://github.com/dcos/dcos-core-cli")
                .put("description", "The commands of the dcos CLI that work with a cluster");
        json.putArray("tags").add("cli");
        json.putObject("resource").putObject("cli").set("binaries", binaries);
        return new PackageDefinition(json);
    }

    private CompletableFuture<String> sum(String url) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url)).build();
        return client.sendAsync(request).thenApplyAsync(this::sum, executor);
    }

    private String sum(HttpResponse<InputStream> response) {
        try (InputStream body = response.body()) {
            if (response.statusCode() != 200) {
                throw new IOException("status " + response.statusCode());
            }
            return Sha256.of(body);
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }
}
