package io.slipway.node.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Route;
import io.slipway.json.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks real requests and answers against the description. Unlike a client, it objects to fields that this lacks. */
public final class DescribedAnswers {
    private final JsonNode api;
    private final Map<JsonNode, Schema> schemas = new HashMap<>();

    public DescribedAnswers() throws IOException {
        api = Json.parse(OpenApi.text());
        close(api);
    }

    private static void close(JsonNode json) {
        json.forEach(DescribedAnswers::close);
        if (json instanceof ObjectNode schema && schema.path("type").isTextual()) {
            if (schema.has("properties") && !schema.has("additionalProperties")) {
                schema.put("additionalProperties", false);
            }
            if (schema.remove("nullable") != null) {
                schema.set("type", Json.texts(List.of(schema.get("type").asText(), "null")));
            }
        }
    }

    /** What differs from the description of the route. */
    public List<String> objections(Route route, HttpRequest request, HttpResponse.Full answer) {
        JsonNode operation = api.path("paths").path(OpenApi.path(route)).path(OpenApi.method(route));
        String type = answer.headers().first("Content-Type").orElse("").split(";")[0];
        List<String> found = new ArrayList<>();
        JsonNode described = answer.status() >= 400
                ? api.at("/components/responses/Error")
                : operation.at("/responses/" + answer.status());
        if (answer.status() < 400) {
            if (described.isMissingNode()
                    || (!type.isEmpty() && !described.path("content").has(type))) {
                found.add("answers " + answer.status() + " with " + type);
            }
            found.addAll(objections(operation.path("requestBody"), request.text()));
        }
        if (type.equals("application/json")) {
            found.addAll(objections(described, answer.text()));
        }
        return found.stream().map(text -> route.name() + ": " + text).toList();
    }

    private List<String> objections(JsonNode body, String text) {
        if (text.isEmpty() || !(body.at("/content/application~1json/schema") instanceof ObjectNode schema)) {
            return List.of();
        }
        return schemas
                .computeIfAbsent(
                        schema,
                        any -> SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                                .getSchema(
                                        schema.deepCopy()
                                                .set("$defs", api.at("/components/schemas"))
                                                .toString()
                                                .replace(Schemas.PREFIX, "#/$defs/"),
                                        InputFormat.JSON))
                .validate(text, InputFormat.JSON)
                .stream()
                .map(error -> error.toString().replaceAll("/\\d+", "/*"))
                .toList();
    }
}
