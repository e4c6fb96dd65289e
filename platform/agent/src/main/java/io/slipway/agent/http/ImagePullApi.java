package io.slipway.agent.http;

import io.slipway.agent.task.NextImage;
import io.slipway.agent.task.TaskRegistry;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.json.JsonCodec;
import io.slipway.runtime.loop.EventLoop;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * {@code POST /images/pull}, for masters: fetches the image of a task's next version. Answers 200 when the engine has
 * it, 202 if the pull goes on, and 422 if it has failed or the task could not start with it.
 */
public record ImagePullApi(TaskRegistry tasks, EventLoop loop) {

    /** Less than the masters wait for an agent. */
    private static final long WAIT_SECONDS = 15;

    /** Adds its route. */
    public void register(Router router) {
        router.on(
                "POST",
                "/images/pull",
                (request, path) -> CompletableFuture.completedFuture(request.body())
                        .thenApply(body -> JsonCodec.PLAIN.read(body, NextImage.class))
                        .thenComposeAsync(tasks::pullNext, loop)
                        .handle((done, failure) -> failure == null
                                ? HttpResponse.empty(200)
                                : HttpResponse.message(
                                        422,
                                        String.valueOf(Objects.requireNonNullElse(failure.getCause(), failure)
                                                .getMessage())))
                        .completeOnTimeout(HttpResponse.empty(202), WAIT_SECONDS, TimeUnit.SECONDS));
    }
}
