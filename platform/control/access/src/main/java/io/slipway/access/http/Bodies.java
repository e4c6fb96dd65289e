package io.slipway.access.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.access.login.Login;
import io.slipway.access.users.AuthError;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.ParsedBody;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonException;
import io.slipway.json.RecordFields;
import io.slipway.replication.NotLeadingException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** The bodies of this API: JSON, with errors in the format of DC/OS: {@code {"title","description","code"}}. */
final class Bodies {
    private static final String TEXT = "java.util.Optional<java.lang.String>";

    private Bodies() {}

    /** @throws AuthError if the body is not a JSON object, or has unknown fields */
    static JsonNode object(HttpRequest request, Class<? extends Record> type) {
        Set<String> known = RecordFields.of(type).keySet();
        JsonNode body;
        try {
            body = ParsedBody.take(request, JsonNode.class, Json::parse);
        } catch (JsonException e) {
            throw AuthError.invalid("the body is not JSON; expected an object with " + known);
        }
        if (body == null || !body.isObject()) {
            throw AuthError.invalid("the body is not a JSON object; expected one with " + known);
        }
        RecordFields.unknownAtTop(body, type).forEach(field -> {
            throw AuthError.invalid(field.inWords());
        });
        return body;
    }

    /** Reads an {@link #object} whose fields for text have nothing else. */
    static <T extends Record> T read(HttpRequest request, Class<T> type) {
        JsonNode body = object(request, type);
        RecordFields.of(type).forEach((name, component) -> {
            // The codec would convert a number, or quote a password in its message.
            if (component.getGenericType().getTypeName().equals(TEXT)
                    && body.hasNonNull(name)
                    && !body.get(name).isTextual()) {
                throw AuthError.invalid("field '" + name + "': expected a text");
            }
        });
        return convert(body, type);
    }

    static <T> T convert(JsonNode body, Class<T> type) {
        try {
            return JsonCodec.PLAIN.read(body, type);
        } catch (JsonException e) {
            throw AuthError.invalid(String.valueOf(e.getMessage()));
        }
    }

    static HttpResponse json(int status, Object body) {
        return new HttpResponse.Full(
                status,
                Headers.of("Content-Type", "application/json", "Cache-Control", "no-store"),
                JsonCodec.PLAIN.bytes(body));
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
