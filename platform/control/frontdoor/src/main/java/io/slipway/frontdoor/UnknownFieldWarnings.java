package io.slipway.frontdoor;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.ParsedBody;
import io.slipway.http.paths.PathTable;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.json.RecordFields;
import io.slipway.runtime.words.Suggestions;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Warns of the fields in an accepted request that the record of its route does not have. Thread-safe. */
public record UnknownFieldWarnings(PathTable paths, HttpHandler inside) implements HttpHandler {
    private static final int WARNINGS_MAX = 10;
    private static final int NAME_MAX = 60;

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest received) {
        // A secret can be sent as it is, and its content must not appear in a warning.
        boolean raw = received.headers().first("Content-Type").orElse("").startsWith("application/octet-stream");
        Class<?> record = raw || received.body().length == 0
                ? null
                : paths.match(received).route().request().type();
        if (record == null) {
            return inside.handle(received);
        }
        HttpRequest request = ParsedBody.shared(received);
        List<String> warnings = warnings(request, record);
        return inside.handle(request)
                .thenApply(answer -> answer instanceof HttpResponse.Full full && full.status() < 300
                        ? full.withWarnings(warnings)
                        : answer);
    }

    private static List<String> warnings(HttpRequest request, Class<?> record) {
        try {
            return RecordFields.unknown(ParsedBody.peek(request, JsonNode.class, Json::parse), record)
                    .distinct()
                    .limit(WARNINGS_MAX)
                    .map(UnknownFieldWarnings::inWords)
                    .toList();
        } catch (JsonException e) {
            return List.of(); // the handler reports it
        }
    }

    private static String inWords(RecordFields.Unknown field) {
        String name = field.name().substring(0, Math.min(NAME_MAX, field.name().length()));
        return "the field '" + name + "' is unknown and was ignored; "
                + Suggestions.nearest(name, field.known())
                        .map(near -> "did you mean '" + near + "'?")
                        .orElse("expected some of " + field.known());
    }
}
