package io.slipway.agent.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.agent.container.ImageCatalog;
import io.slipway.client.Images;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** {@code /images}: what the agent's engine has, what it could pull, and deleting what it does not need. */
public record ImagesApi(Optional<ImageCatalog> catalog) {
    /** Less than the masters wait for an agent. A pull goes on afterwards. */
    private static final long WAIT_SECONDS = 10;

    /** Adds its routes. */
    public void register(Router router) {
        router.on(
                        "GET",
                        "/images",
                        (request, path) -> answer(images -> images.list().thenApply(ImagesApi::json)))
                .on(
                        "POST",
                        "/images/prune",
                        (request, path) -> answer(images -> images.prune().thenApply(ImagesApi::deleted)))
                .on(
                        "POST",
                        "/images/volumes",
                        (request, path) -> answer(images -> images.volumes(
                                        query(request).image())
                                .thenApply(paths -> new Images.DeclaredVolumes(Optional.of(paths)))
                                .completeOnTimeout(
                                        new Images.DeclaredVolumes(Optional.empty()), WAIT_SECONDS, TimeUnit.SECONDS)))
                .on(
                        "POST",
                        "/images/check",
                        (request, path) -> answer(images -> {
                            Images.Query query = query(request);
                            return images.check(query.image(), query.logins().orElse(null))
                                    .thenApply(ImagesApi::json);
                        }));
    }

    private <T> CompletionStage<HttpResponse> answer(Function<ImageCatalog, CompletableFuture<T>> question) {
        if (catalog.isEmpty()) {
            return CompletableFuture.completedStage(HttpResponse.message(409, "this agent has no container engine"));
        }
        return CompletableFuture.completedFuture(catalog.get())
                .thenCompose(question)
                .handle((json, failure) -> {
                    if (failure == null) {
                        return HttpResponse.json(200, JsonCodec.PLAIN.bytes(json));
                    }
                    Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
                    boolean invalid =
                            cause instanceof JsonException || cause.getCause() instanceof IllegalArgumentException;
                    return HttpResponse.message(invalid ? 400 : 502, String.valueOf(cause.getMessage()));
                });
    }

    private static Images.Query query(HttpRequest request) {
        return JsonCodec.PLAIN.read(request.body(), Images.Query.class);
    }

    private static Images.Listing json(List<ImageCatalog.Image> images) {
        return new Images.Listing(images.stream()
                .map(image ->
                        new Images.Image(image.id(), image.bytes(), image.created(), image.containers(), image.names()))
                .toList());
    }

    private static JsonNode deleted(List<String> names) {
        return Json.object().set("deleted", Json.texts(names));
    }

    private static Images.Check json(ImageCatalog.Check check) {
        return new Images.Check(check.problem(), check.digest(), check.present(), check.platforms());
    }
}
