package io.slipway.agent.http;

import io.slipway.agent.task.TaskRegistry;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.json.JsonCodec;
import io.slipway.mesosapi.TaskId;
import io.slipway.runtime.loop.EventLoop;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /images/pull}, for masters: fetches the image of a task's next version. Answers 200 when the engine has
 * it, 202 if the pull goes on, and 422 if it has failed.
 */
public record ImagePullApi(TaskRegistry tasks, EventLoop loop) {

    /** Less than the masters wait for an agent. */
    private static final long WAIT_SECONDS = 15;

    private record Pull(
            String task,
            String image,
            boolean force,
            @Nullable String logins,
            Map<String, String> labels) {}

    /** Adds its route. */
    public void register(Router router) {
        router.on(
                "POST",
                "/images/pull",
                (request, path) -> CompletableFuture.completedFuture(request.body())
                        .thenApply(body -> JsonCodec.PLAIN.read(body, Pull.class))
                        .thenComposeAsync(
                                pull -> tasks.pullNext(
                                        new TaskId(pull.task()),
                                        pull.image(),
                                        pull.force(),
                                        pull.logins(),
                                        pull.labels()),
                                loop)
                        .handle((done, failure) -> failure == null
                                ? HttpResponse.empty(200)
                                : HttpResponse.message(
                                        422,
                                        String.valueOf(Objects.requireNonNullElse(failure.getCause(), failure)
                                                .getMessage())))
                        .completeOnTimeout(HttpResponse.empty(202), WAIT_SECONDS, TimeUnit.SECONDS));
    }
}
