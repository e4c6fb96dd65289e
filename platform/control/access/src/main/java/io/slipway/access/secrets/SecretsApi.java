package io.slipway.access.secrets;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.http.paths.Sight;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.replication.NotLeadingException;
import io.slipway.runtime.loop.Failures;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * {@code /secrets/v1/secret/default/<path>} as in DC/OS: PUT creates a secret (201), PATCH changes it (204), GET
 * returns it (200), DELETE deletes it (204). The body is {@code {"value":"..."}}, or the value itself as {@code
 * application/octet-stream}. GET with {@code list=true} returns the paths below: {@code {"array":["a","b"]}}.
 *
 * @see <a href="https://docs.d2iq.com/mesosphere/dcos/2.2/security/ent/secrets/secrets-api/">DC/OS: secrets API</a>
 */
final class SecretsApi {
    private static final String STORE = Secrets.PREFIX + "/secret/default";
    private static final String ONE = STORE + "/{path...}";
    private static final String BYTES = "application/octet-stream";

    private SecretsApi() {}

    static Router routes(Secrets secrets) {
        Router router = new Router();
        router.on("GET", STORE, (request, path) -> done(list(secrets, "", request)));
        router.on(
                "GET",
                ONE,
                (request, path) -> guarded(() -> {
                    String name = path.get("path");
                    return done(isList(request) ? list(secrets, name, request) : read(secrets, name));
                }));
        router.on(
                "PUT",
                ONE,
                (request, path) -> guarded(() -> secrets.create(path.get("path"), value(request), review(request))
                        .thenApply(done -> HttpResponse.empty(201))));
        router.on(
                "PATCH",
                ONE,
                (request, path) -> guarded(() -> secrets.change(path.get("path"), value(request), review(request))
                        .thenApply(done -> HttpResponse.empty(204))));
        router.on(
                "DELETE",
                ONE,
                (request, path) ->
                        guarded(() -> secrets.remove(path.get("path")).thenApply(done -> HttpResponse.empty(204))));
        return router;
    }

    private static boolean isList(HttpRequest request) {
        return request.query().first("list").filter("true"::equals).isPresent();
    }

    private static HttpResponse list(Secrets secrets, String folder, HttpRequest request) {
        ObjectNode body = Json.object();
        ArrayNode array = body.putArray("array");
        secrets.below(folder).stream()
                .filter(name -> Sight.of(request).sees(folder + "/" + name))
                .forEach(array::add);
        return json(200, body);
    }

    private static HttpResponse read(Secrets secrets, String path) {
        String value = secrets.find(path).orElseThrow(() -> SecretError.unknown(path));
        return json(200, Json.object().put("value", value));
    }

    private static ChangeReview review(HttpRequest request) {
        return request.attached(ChangeReview.class).orElse(ChangeReview.NONE);
    }

    /** Errors must not contain parts of the body, which is secret. */
    private static String value(HttpRequest request) {
        if (request.headers().first("Content-Type").orElse("").startsWith(BYTES)) {
            return text(request.body());
        }
        JsonNode body;
        try {
            body = Json.parse(request.body());
        } catch (JsonException e) {
            throw SecretError.invalid("the body is not JSON; expected {\"value\":\"...\"}");
        }
        if (body == null || !body.path("value").isTextual()) {
            throw SecretError.invalid("the body has no text 'value'; expected {\"value\":\"...\"}");
        }
        return body.path("value").textValue();
    }

    private static String text(byte[] bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            throw SecretError.invalid("the value is no text in UTF-8; encode it, for instance with base64");
        }
    }

    private static CompletionStage<HttpResponse> guarded(Supplier<CompletionStage<HttpResponse>> work) {
        CompletionStage<HttpResponse> answer;
        try {
            answer = work.get();
        } catch (SecretError e) {
            return done(error(e));
        }
        return answer.exceptionally(failure -> {
            Throwable cause = Failures.cause(failure);
            if (cause instanceof SecretError error) {
                return error(error);
            }
            if (cause instanceof NotLeadingException) {
                HttpResponse.Full busy = HttpResponse.message(
                        503, "no master leads now: " + cause.getMessage() + ". Nothing was changed; try again.");
                return new HttpResponse.Full(503, busy.headers().with("Retry-After", "1"), busy.body());
            }
            throw failure instanceof RuntimeException known ? known : new CompletionException(failure);
        });
    }

    private static HttpResponse error(SecretError error) {
        return json(
                error.status(),
                Json.object()
                        .put("title", error.status() == 404 ? "Not Found" : "Refused")
                        .put("description", error.getMessage())
                        .put("code", error.code()));
    }

    private static HttpResponse json(int status, JsonNode body) {
        return new HttpResponse.Full(
                status,
                Headers.of("Content-Type", "application/json", "Cache-Control", "no-store"),
                body.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static CompletionStage<HttpResponse> done(HttpResponse response) {
        return CompletableFuture.completedStage(response);
    }
}
