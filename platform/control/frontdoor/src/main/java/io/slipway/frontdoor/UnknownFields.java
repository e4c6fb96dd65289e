package io.slipway.frontdoor;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.ParsedBody;
import io.slipway.http.paths.Parameter;
import io.slipway.http.paths.PathTable;
import io.slipway.http.paths.Route;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.json.RecordFields;
import io.slipway.runtime.words.Suggestions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;

/**
 * Finds the fields of a request that the record of its route does not have, and the misspelt parameters of a change.
 * Slipway's own routes refuse them. Those of other systems, and those for the reports of nodes and packages, which may
 * be of another version, only warn. Thread-safe.
 */
public record UnknownFields(PathTable paths, HttpHandler inside) implements HttpHandler {
    private static final int WARNINGS_MAX = 10;
    private static final int NAME_MAX = 60;
    private static final Pattern OWN = Pattern.compile("/(slipway|system)/v1/(?!join$).*");

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest received) {
        if (received.method().equals("GET")) {
            return inside.handle(received);
        }
        HttpRequest request = ParsedBody.shared(received);
        Route route = paths.match(request).route();
        boolean refuses = OWN.matcher(request.path()).matches();
        String is = refuses ? "' is unknown; " : "' is unknown and was ignored; ";
        List<String> warnings = new ArrayList<>();
        // Marathon's clients send parameters such as force everywhere, so only a near miss counts.
        List<String> known = route.query().stream().map(Parameter::name).toList();
        for (String name : request.query().values().keySet()) {
            String meant =
                    known.contains(name) ? "" : Suggestions.nearest(name, known).orElse("");
            if (meant.equals("dryRun") && request.query().flag(name, false)) {
                return CompletableFuture.completedStage(HttpResponse.message(
                        400, "the parameter '" + name + "' is unknown; did you mean 'dryRun'? Nothing was changed."));
            } else if (!meant.isEmpty() && warnings.size() < WARNINGS_MAX) {
                warnings.add("the parameter '" + name + is + "did you mean '" + meant + "'?");
            }
        }
        // A secret can be sent as it is, and its content must not appear in a warning.
        boolean raw = request.headers().first("Content-Type").orElse("").startsWith("application/octet-stream");
        if (!raw && route.request().type() != null) {
            warnings.addAll(warnings(request, route.request().type(), is));
        }
        if (refuses && !warnings.isEmpty()) {
            return CompletableFuture.completedStage(
                    HttpResponse.message(400, "Nothing was changed: " + String.join("; ", warnings)));
        }
        return warnings.isEmpty()
                ? inside.handle(request)
                : inside.handle(request)
                        .thenApply(answer -> answer instanceof HttpResponse.Full full && full.status() < 300
                                ? full.withWarnings(warnings)
                                : answer);
    }

    private static List<String> warnings(HttpRequest request, Class<?> record, String is) {
        try {
            return RecordFields.unknown(ParsedBody.peek(request, JsonNode.class, Json::parse), record)
                    .distinct()
                    .limit(WARNINGS_MAX)
                    .map(field -> inWords(field, is))
                    .toList();
        } catch (JsonException e) {
            return List.of(); // the handler reports it
        }
    }

    private static String inWords(RecordFields.Unknown field, String is) {
        String name = field.name().substring(0, Math.min(NAME_MAX, field.name().length()));
        return "the field '" + name + is
                + Suggestions.nearest(name, field.known())
                        .map(near -> "did you mean '" + near + "'?")
                        .orElse("expected some of " + field.known());
    }
}
