package io.slipway.alerts.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.alerts.state.AlertException;
import io.slipway.http.HttpRequest;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonException;
import java.util.List;
import java.util.stream.Stream;

/** Checks the bodies of requests. */
final class Fields {
    private Fields() {}

    /** Unknown fields are refused, because a misspelt condition would widen a route or a silence. */
    static <T extends Record> T read(HttpRequest request, Class<T> type) {
        JsonNode body;
        try {
            body = Json.parse(request.body());
        } catch (JsonException e) {
            throw new AlertException(400, "the body is not JSON"); // the cause could quote a secret
        }
        List<String> known = Stream.of(type.getRecordComponents())
                .map(field -> field.getName())
                .toList();
        check(body.isObject(), "the body is not a JSON object; expected one with some of " + known);
        body.properties().forEach(field -> {
            check(
                    known.contains(field.getKey()),
                    "field '" + field.getKey() + "' is unknown; expected some of " + known);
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
            throw new AlertException(400, otherwise);
        }
    }
}
