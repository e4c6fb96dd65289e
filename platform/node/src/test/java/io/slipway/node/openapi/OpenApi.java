package io.slipway.node.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.paths.Body;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.json.Json;
import io.slipway.node.master.Components;
import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes the OpenAPI description of the masters' routes, with a line for each operation and schema. */
public final class OpenApi {
    public static final String FILE =
            "platform/control/scheduler/src/main/resources/io/slipway/scheduler/http/openapi.json";

    private static final String FRAME = """
            {"openapi":"3.0.3","info":{"title":"The API of Slipway","version":"2","description":"Slipway's own routes, and \
            those of Marathon and Metronome. Later versions add fields. Warnings are in the header X-Slipway-Warning."},
            "servers":[{"url":"/"}],"security":[{},{"token":[]}],
            "paths":{
            %s},
            "components":{
            "securitySchemes":{"token":{"type":"http","scheme":"bearer","description":"From 'slipway auth token'; \
            only needed if the cluster has a login."}},
            "responses":{"Error":{"description":"Refused.","content":{"application/json":{"schema":%s}}}},
            "schemas":{
            %s}}}
            """;

    private OpenApi() {}

    /** The routes that it describes: all that have a handler, but for those between nodes. */
    public static List<Route> routes() {
        return Components.PATHS.components().stream()
                .flatMap(component -> component.handled().stream())
                .filter(route -> route.need() != Need.NODE)
                .distinct()
                .toList();
    }

    /** The template of a route as clients write it. */
    public static String path(Route route) {
        return route.template().text().replaceAll("\\.\\.\\.\\??}", "}").replace("}/::", "}::");
    }

    public static String text() throws IOException {
        Schemas schemas = new Schemas();
        // First, because a record in both directions has the fewer required fields of a request.
        routes().stream()
                .map(Route::request)
                .filter(body -> body.type() != null)
                .forEach(body -> schemas.of(body, true));
        Map<String, Map<String, ObjectNode>> paths = new LinkedHashMap<>();
        for (Route route : routes()) {
            paths.computeIfAbsent(path(route), any -> new LinkedHashMap<>())
                    .put(method(route), operation(route, schemas));
        }
        return FRAME.formatted(
                lines(paths, operations -> "{\n" + lines(operations, String::valueOf) + "}"),
                schemas.of("Error"),
                lines(schemas.all(), String::valueOf));
    }

    static String method(Route route) {
        return route.methods().iterator().next().toLowerCase(Locale.ROOT);
    }

    private static <T> String lines(Map<String, T> entries, Function<T, String> value) {
        return entries.entrySet().stream()
                .map(one -> "\"" + one.getKey() + "\":" + value.apply(one.getValue()))
                .collect(Collectors.joining(",\n"));
    }

    private static ObjectNode operation(Route route, Schemas schemas) {
        ObjectNode json = Json.object()
                .put("operationId", route.name())
                .put("summary", route.what())
                .put("description", "For " + route.need().who() + ".");
        Matcher resource = Pattern.compile(".*?/v\\d/([\\w-]+).*").matcher(path(route));
        json.putArray("tags").add(resource.matches() ? resource.group(1) : "server");
        Pattern.compile("\\{(\\w+)(\\.*)")
                .matcher(route.template().text())
                .results()
                .forEach(found -> json.withArrayProperty("parameters")
                        .addObject()
                        .put("name", found.group(1))
                        .put("in", "path")
                        .put("required", true)
                        .put(
                                "description",
                                found.group(2).isEmpty()
                                        ? "One part of the path."
                                        : "May have slashes, such as shop/web.")
                        .set("schema", schemas.of("text")));
        route.query()
                .forEach(one -> json.withArrayProperty("parameters")
                        .addObject()
                        .put("name", one.name())
                        .put("in", "query")
                        .put("description", one.meaning())
                        .set("schema", schemas.of(one.shape())));
        if (!route.request().equals(Body.NONE)) {
            content(json.putObject("requestBody").put("required", true), route.request(), schemas);
        }
        assertThat(route.answers()).as("the answers of %s", route.name()).isNotEmpty();
        ObjectNode answers = json.putObject("responses");
        // Generators take the type of the first answer. With a body of its own, 200 beside it is that of a dry run.
        Comparator<Integer> order =
                Comparator.<Integer, Boolean>comparing(status -> status != 201).thenComparing(status -> status);
        route.answers().keySet().stream()
                .sorted(order)
                .forEach(status -> content(
                        answers.putObject(status.toString()).put("description", "Done."),
                        route.answers().get(status),
                        schemas));
        answers.putObject("default").put("$ref", "#/components/responses/Error");
        return json;
    }

    private static void content(ObjectNode holder, Body body, Schemas schemas) {
        if (body.shape().contains("/")) {
            ObjectNode schema = schemas.of("text");
            holder.putObject("content")
                    .putObject(body.shape())
                    .set("schema", body.shape().endsWith("octet-stream") ? schema.put("format", "binary") : schema);
        } else if (!body.equals(Body.NONE)) {
            holder.putObject("content").putObject("application/json").set("schema", schemas.of(body, false));
        }
    }
}
