package io.slipway.alerts.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.HttpError;
import io.slipway.http.HttpRequest;
import io.slipway.http.ParsedBody;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonException;
import io.slipway.json.RecordFields;

/** Checks the bodies of requests. */
final class Fields {
    private Fields() {}

    /** Unknown fields are refused, because a misspelt condition would widen a route or a silence. */
    static <T extends Record> T read(HttpRequest request, Class<T> type) {
        JsonNode body;
        try {
            body = ParsedBody.take(request, JsonNode.class, Json::parse);
        } catch (JsonException e) {
            throw new HttpError(400, "the body is not JSON"); // the cause could quote a secret
        }
        check(
                body.isObject(),
                "the body is not a JSON object; expected one with some of "
                        + RecordFields.of(type).keySet());
        RecordFields.unknownAtTop(body, type).forEach(field -> check(false, field.inWords()));
        body.properties().forEach(field -> {
            field.getValue().forEach(item -> check(item.isTextual(), "'" + field.getKey() + "' may only contain text"));
        });
        return JsonCodec.PLAIN.read(body, type);
    }

    static String name(String what, String text) {
        check(
                text.matches("[a-z0-9][a-z0-9.-]{0,99}"),
                what + " '" + text + "' is not valid; expected up to 100 lower-case letters, digits, dots and hyphens");
        return text;
    }

    static void check(boolean valid, String otherwise) {
        if (!valid) {
            throw new HttpError(400, otherwise);
        }
    }
}
