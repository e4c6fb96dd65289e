package io.slipway.http;

import io.slipway.runtime.loop.Failures;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A handler that never fails. If the wrapped one throws or fails, the error is logged and the client gets 500; for a
 * {@link RejectedExecutionException}, which means that an event loop is overloaded, 429. Both have a
 * message with the class of the error only, because its text may contain data of others.
 */
public final class SafeHandler implements HttpHandler {
    private static final Logger LOG = LoggerFactory.getLogger(SafeHandler.class);

    private final HttpHandler handler;

    /** @param handler may fail */
    public SafeHandler(HttpHandler handler) {
        this.handler = handler;
    }

    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        CompletableFuture<HttpResponse> safe = new CompletableFuture<>();
        try {
            CompletionStage<? extends HttpResponse> answer =
                    Objects.requireNonNull(handler.handle(request), "the handler returned no stage");
            answer.whenComplete((response, failure) -> safe.complete(safe(request, response, failure)));
        } catch (RuntimeException | LinkageError | AssertionError e) {
            safe.complete(failed(request, e));
        }
        return safe;
    }

    private static HttpResponse safe(
            HttpRequest request, @Nullable HttpResponse response, @Nullable Throwable failure) {
        if (failure != null) {
            return failed(request, failure);
        }
        return response != null ? response : failed(request, new NullPointerException("the handler returned null"));
    }

    private static HttpResponse failed(HttpRequest request, Throwable failure) {
        Throwable cause = Failures.cause(failure);
        String what = request.method() + " " + request.path();
        String id = request.headers().first(RequestIds.FIELD).orElse("-");
        if (cause instanceof RejectedExecutionException) {
            LOG.warn("{} refused: {} [{}]", what, cause.getMessage(), id);
            return Overload.answer(what + ": the server is overloaded");
        }
        LOG.error("{} failed [{}]", what, id, cause);
        return HttpResponse.message(
                500,
                what + " failed with an internal error (" + cause.getClass().getSimpleName()
                        + "); see the server's log");
    }
}
