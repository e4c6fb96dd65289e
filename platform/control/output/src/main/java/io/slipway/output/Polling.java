package io.slipway.output;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.mesoswire.Refusal;
import io.slipway.replication.NotLeadingException;
import io.slipway.runtime.loop.Blocking;
import io.slipway.runtime.loop.Failures;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Turns requests that are repeated into a stream, no faster than its client reads. */
final class Polling {
    private static final long BEHIND_MS = 10;

    private Polling() {}

    /** Sends one piece of the stream. */
    interface Step {
        /** Completes with the milliseconds until the next step; negative at the end. */
        CompletionStage<Long> next();
    }

    /** Runs steps until the end, a failure, or the client has gone; then closes the stream. */
    static void run(HttpResponse.StreamSink sink, Step step) {
        if (sink.isBehind()) {
            after(BEHIND_MS).execute(() -> run(sink, step));
            return;
        }
        CompletableFuture.completedStage(step).thenCompose(Step::next).whenComplete((pause, failure) -> {
            if (failure != null || pause < 0) {
                sink.close();
            } else {
                after(pause).execute(() -> run(sink, step));
            }
        });
    }

    static Executor after(long ms) {
        return CompletableFuture.delayedExecutor(ms, TimeUnit.MILLISECONDS, Blocking.THREADS);
    }

    /** Sends a request whose response is in memory. */
    static CompletionStage<HttpResponse.Full> send(HttpHandler server, HttpRequest request) {
        return server.handle(request).thenApply(HttpResponse.Full.class::cast);
    }

    /** The body of a successful response; others fail with a {@link Refusal}. */
    static CompletionStage<JsonNode> json(HttpHandler server, HttpRequest request) {
        return send(server, request)
                .thenApply(response -> Json.parse(checked(response).body()));
    }

    static HttpResponse.Full checked(HttpResponse.Full response) {
        if (response.status() >= 300) {
            throw new Refusal(response.status(), response.text());
        }
        return response;
    }

    /** Runs {@code answer}, and turns a refusal or an invalid call into its response. */
    static CompletionStage<HttpResponse> guarded(Supplier<CompletionStage<? extends HttpResponse>> answer) {
        return CompletableFuture.completedStage(answer)
                .<HttpResponse>thenCompose(supplier -> supplier.get().thenApply(response -> response))
                .exceptionally(failure -> {
                    Throwable cause = Failures.cause(failure);
                    if (cause instanceof Refusal refusal) {
                        return refusal.response();
                    }
                    if (cause instanceof JsonException invalid) {
                        return HttpResponse.text(400, "Failed to validate the call: " + invalid.getMessage());
                    }
                    if (cause instanceof NotLeadingException) {
                        return HttpResponse.text(503, "No leading master here: " + cause.getMessage());
                    }
                    throw new CompletionException(cause);
                });
    }
}
