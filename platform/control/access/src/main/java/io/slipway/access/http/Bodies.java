package io.slipway.access.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.access.users.AuthError;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.ParsedBody;
import io.slipway.http.RetryResponses;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonException;
import io.slipway.json.RecordFields;
import io.slipway.replication.NotLeadingException;
import java.util.Set;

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

    static HttpResponse.Full json(int status, Object body) {
        return new HttpResponse.Full(
                status,
                Headers.of("Content-Type", "application/json", "Cache-Control", "no-store"),
                JsonCodec.PLAIN.bytes(body));
    }

    /** The response to a change that has met the end of a leadership. */
    static HttpResponse notLeading(NotLeadingException cause) {
        return RetryResponses.retryLater("no master leads now: " + cause.getMessage()
                + ". The change may have taken effect; check, then retry.");
    }
}
