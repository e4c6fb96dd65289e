package io.slipway.agent.http;

import io.slipway.agent.machine.FolderSizes;
import io.slipway.agent.volume.Volumes;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * {@code /disk/sandboxes} and {@code /disk/volume?id=}: how much of the disk they take, and how much of it is free.
 * Thread-safe.
 *
 * @param sandboxes the folder of all of them
 * @param blocking for the file system
 */
public record DiskApi(Path sandboxes, Volumes volumes, FolderSizes sizes, Executor blocking) {
    /** Less than the masters wait for an agent. */
    private static final long PATIENCE_SECONDS = 15;

    /** Adds its routes. */
    public void register(Router router) {
        router.on("GET", "/disk/sandboxes", (request, path) -> answer(() -> use(sandboxes)))
                .on(
                        "GET",
                        "/disk/volume",
                        (request, path) ->
                                answer(() -> volume(request.query().first("id").orElse(""))));
    }

    private interface Work {
        CompletableFuture<HttpResponse> start() throws IOException;
    }

    private CompletionStage<HttpResponse> answer(Work work) {
        return CompletableFuture.completedFuture(work)
                .thenComposeAsync(DiskApi::start, blocking)
                .exceptionally(failure -> HttpResponse.message(
                        500, "cannot measure it: " + Objects.requireNonNullElse(failure.getCause(), failure)))
                .completeOnTimeout(
                        HttpResponse.message(503, "it is still being measured; ask again in a minute"),
                        PATIENCE_SECONDS,
                        TimeUnit.SECONDS);
    }

    private static CompletableFuture<HttpResponse> start(Work work) {
        try {
            return work.start();
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletableFuture<HttpResponse> volume(String id) throws IOException {
        Optional<Path> folder = id.isEmpty() ? Optional.empty() : volumes.find(id);
        return folder.isPresent()
                ? use(folder.get())
                : CompletableFuture.completedFuture(HttpResponse.message(
                        404, "this agent has no volume '" + id + "'; expected the persistence id of one as ?id="));
    }

    private CompletableFuture<HttpResponse> use(Path folder) throws IOException {
        long free = Files.getFileStore(Files.exists(folder) ? folder : volumes.work())
                .getUsableSpace();
        return sizes.of(folder)
                .thenApply(size -> HttpResponse.json(
                        200,
                        Json.bytes(Json.object()
                                .put("bytes", size.bytes())
                                .put("complete", size.complete())
                                .put("measured", size.measured().toString())
                                .put("free_bytes", free))));
    }
}
