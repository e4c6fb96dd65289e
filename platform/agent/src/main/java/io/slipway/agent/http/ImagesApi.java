package io.slipway.agent.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.agent.container.ImageCatalog;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.json.JsonPart;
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
                        (request, path) -> answer(images -> images.volumes(JsonPart.root(Json.parse(request.body()))
                                        .get("image")
                                        .text())
                                .<JsonNode>thenApply(paths -> Json.object().set("volumes", Json.texts(paths)))
                                .completeOnTimeout(Json.object(), WAIT_SECONDS, TimeUnit.SECONDS)))
                .on(
                        "POST",
                        "/images/check",
                        (request, path) -> answer(images -> {
                            JsonPart body = JsonPart.root(Json.parse(request.body()));
                            return images.check(body.get("image").text(), body.maybe("logins", JsonPart::text))
                                    .thenApply(ImagesApi::json);
                        }));
    }

    private CompletionStage<HttpResponse> answer(Function<ImageCatalog, CompletableFuture<JsonNode>> question) {
        if (catalog.isEmpty()) {
            return CompletableFuture.completedStage(HttpResponse.message(409, "this agent has no container engine"));
        }
        return CompletableFuture.completedFuture(catalog.get())
                .thenCompose(question)
                .handle((json, failure) -> {
                    if (failure == null) {
                        return HttpResponse.json(200, Json.bytes(json));
                    }
                    Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
                    boolean invalid =
                            cause instanceof JsonException || cause.getCause() instanceof IllegalArgumentException;
                    return HttpResponse.message(invalid ? 400 : 502, String.valueOf(cause.getMessage()));
                });
    }

    private static JsonNode json(List<ImageCatalog.Image> images) {
        return Json.object()
                .set(
                        "images",
                        Json.array(
                                images,
                                image -> Json.object()
                                        .put("id", image.id())
                                        .put("bytes", image.bytes())
                                        .put("created", image.created().toString())
                                        .put("containers", image.containers())
                                        .set("names", Json.texts(image.names()))));
    }

    private static JsonNode deleted(List<String> names) {
        return Json.object().set("deleted", Json.texts(names));
    }

    private static JsonNode json(ImageCatalog.Check check) {
        return Json.object()
                .put("problem", check.problem())
                .put("digest", check.digest())
                .put("present", check.present())
                .set("platforms", Json.texts(check.platforms()));
    }
}
