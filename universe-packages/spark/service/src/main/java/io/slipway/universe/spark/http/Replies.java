package io.slipway.universe.spark.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.client.json.Json;
import io.slipway.client.json.JsonRecord;
import io.slipway.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Responses that several routes use. */
final class Replies {
    private Replies() {}

    static HttpResponse json(JsonRecord body) {
        return HttpResponse.json(200, body.json().pretty() + "\n");
    }

    static HttpResponse json(List<? extends JsonRecord> body) {
        return HttpResponse.json(200, Json.records(body).pretty() + "\n");
    }

    static HttpResponse json(JsonNode json) {
        return HttpResponse.json(200, json.toPrettyString() + "\n");
    }

    static CompletableFuture<HttpResponse> done(HttpResponse response) {
        return CompletableFuture.completedFuture(response);
    }

    /** 400 for a wrong request, 503 if the service cannot do it now. */
    static HttpResponse failed(Throwable failure) {
        Throwable cause = cause(failure);
        return HttpResponse.message(cause instanceof IllegalArgumentException ? 400 : 503, message(cause));
    }

    static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    static String message(Throwable cause) {
        return cause.getMessage() == null ? cause.toString() : cause.getMessage();
    }
}
