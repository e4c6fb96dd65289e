package io.slipway.access.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.access.login.Login;
import io.slipway.access.users.AuthError;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.replication.NotLeadingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** The bodies of this API: JSON, with errors in the format of DC/OS: {@code {"title","description","code"}}. */
final class Bodies {
    private Bodies() {}

    /** @throws AuthError if the body is not a JSON object, or has unknown fields */
    static JsonNode read(HttpRequest request, List<String> known) {
        JsonNode body;
        try {
            body = Json.parse(request.body());
        } catch (JsonException e) {
            throw AuthError.invalid("the body is not JSON; expected an object with " + known);
        }
        if (body == null || !body.isObject()) {
            throw AuthError.invalid("the body is not a JSON object; expected one with " + known);
        }
        body.fieldNames().forEachRemaining(name -> {
            if (!known.contains(name)) {
                throw AuthError.invalid("field '" + name + "' is unknown; expected some of " + known);
            }
        });
        return body;
    }

    /** The value of a string field; empty if the field is missing or null. */
    static Optional<String> text(JsonNode body, String field) {
        JsonNode value = body.path(field);
        if (value.isMissingNode() || value.isNull()) {
            return Optional.empty();
        }
        if (!value.isTextual()) {
            throw AuthError.invalid("field '" + field + "': expected a text");
        }
        return Optional.of(value.textValue());
    }

    static HttpResponse json(int status, JsonNode body) {
        return new HttpResponse.Full(
                status,
                Headers.of("Content-Type", "application/json", "Cache-Control", "no-store"),
                body.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Runs {@code work} and converts its exceptions to error responses. */
    static CompletableFuture<HttpResponse> guarded(Supplier<CompletableFuture<HttpResponse>> work) {
        CompletableFuture<HttpResponse> answer;
        try {
            answer = work.get();
        } catch (AuthError e) {
            return CompletableFuture.completedFuture(error(e));
        }
        return answer.exceptionally(failure -> {
            Throwable cause = cause(failure);
            if (cause instanceof AuthError error) {
                return error(error);
            }
            if (cause instanceof Login.TooMany tooMany) {
                return tooMany(tooMany);
            }
            if (cause instanceof NotLeadingException) {
                HttpResponse.Full busy = HttpResponse.message(
                        503,
                        "no master leads now: " + cause.getMessage()
                                + ". The change may have taken effect; check, then retry.");
                return new HttpResponse.Full(503, busy.headers().with("Retry-After", "1"), busy.body());
            }
            throw failure instanceof RuntimeException known ? known : new CompletionException(failure);
        });
    }

    static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    static HttpResponse.Full error(AuthError error) {
        HttpResponse.Full answer = error(error.status(), error.code(), String.valueOf(error.getMessage()));
        return error.status() == 503 ? answer.withHeaders(answer.headers().with("Retry-After", "1")) : answer;
    }

    static HttpResponse.Full tooMany(Login.TooMany tooMany) {
        HttpResponse.Full answer =
                error(429, AuthError.Code.ERR_TOO_MANY_ATTEMPTS, String.valueOf(tooMany.getMessage()));
        return new HttpResponse.Full(
                429, answer.headers().with("Retry-After", String.valueOf(tooMany.seconds())), answer.body());
    }

    private static HttpResponse.Full error(int status, AuthError.Code code, String description) {
        ObjectNode body = Json.object()
                .put("title", code.title())
                .put("description", description)
                .put("code", code.name());
        return HttpResponse.json(status, body.toString());
    }
}
