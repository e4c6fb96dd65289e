package io.slipway.agent.http;

import io.slipway.agent.container.ImageCatalog;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.json.JsonCodec;
import io.slipway.runtime.loop.Failures;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** {@code POST /images/resolve}, for masters: tells which image a tag means, without pulling it. */
public record ImageResolveApi(Optional<ImageCatalog> catalog) {
    /** Adds its route. */
    public void register(Router router) {
        router.on(
                "POST",
                "/images/resolve",
                (request, path) -> CompletableFuture.completedFuture(request.body())
                        .thenApply(body -> JsonCodec.PLAIN.read(body, ImageCatalog.Tag.class))
                        .thenCompose(tag -> catalog.orElseThrow(
                                        () -> new IllegalStateException("the agent has no container engine"))
                                .resolve(tag))
                        .exceptionally(failure -> new ImageCatalog.Resolved(
                                String.valueOf(Failures.cause(failure).getMessage()), "", false, List.of(), false))
                        .thenApply(resolved -> HttpResponse.json(200, JsonCodec.PLAIN.bytes(resolved))));
    }
}
