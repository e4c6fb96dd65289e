package io.slipway.master.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.HttpError;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.mesosapi.Unauthorized;
import io.slipway.mesoswire.Refusal;
import io.slipway.replication.NotLeadingException;
import io.slipway.runtime.loop.Failures;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Builds responses like Mesos. Thread-safe. */
final class Answers {
    HttpResponse json(JsonNode tree) {
        return HttpResponse.json(200, Json.bytes(tree));
    }

    /** The response to a change whose result is its problem: empty on success. */
    static CompletionStage<HttpResponse> changed(CompletableFuture<String> problem) {
        return answer(problem, text -> text.isEmpty() ? HttpResponse.empty(200) : HttpResponse.text(400, text));
    }

    /** Converts the result of {@code question} to a response, on another thread. Exceptions become error responses. */
    static <T> CompletionStage<HttpResponse> answer(CompletableFuture<T> question, Function<T, HttpResponse> answer) {
        return question.thenApplyAsync(answer).exceptionally(Answers::problem);
    }

    /** Calls {@code handling}; a {@link Refusal} becomes its response. */
    static CompletionStage<HttpResponse> guarded(java.util.function.Supplier<CompletionStage<HttpResponse>> handling) {
        try {
            return handling.get();
        } catch (Refusal | Unauthorized refusal) {
            return CompletableFuture.completedStage(problem(refusal));
        } catch (JsonException invalid) {
            return CompletableFuture.completedStage(
                    HttpResponse.text(400, "Failed to validate the request: " + invalid.getMessage()));
        }
    }

    static HttpResponse problem(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        if (cause instanceof Refusal refusal) {
            return refusal.response();
        }
        if (cause instanceof HttpError error) {
            return error.answer();
        }
        if (cause instanceof Unauthorized) {
            return HttpResponse.text(403, String.valueOf(cause.getMessage()));
        }
        if (cause instanceof NotLeadingException) {
            return HttpResponse.text(503, "No leading master here: " + cause.getMessage());
        }
        throw cause instanceof RuntimeException known ? known : new CompletionException(cause);
    }
}
