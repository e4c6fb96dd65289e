package io.slipway.packages.options;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the keyword {@value #KEYWORD} at the top of a schema says about the data of a package. Pure.
 *
 * @param app the app that knows what a change deletes, below the package's group; empty for a package with one app
 * @param elsewhere whether the data is in other services, from which that app can delete it
 * @param options those that can delete data, each with a pattern for the parts of its value that can
 */
public record StoredData(String app, boolean elsewhere, Map<String, String> options) {
    static final String KEYWORD = "storedData";

    /** @param schemas of a package's releases. The first with the keyword counts, so it can reach released ones */
    public static StoredData in(Stream<? extends JsonNode> schemas) {
        JsonNode json = schemas.filter(schema -> schema.has(KEYWORD))
                .<JsonNode>map(schema -> schema.path(KEYWORD))
                .findFirst()
                .orElseGet(Json::object);
        Map<String, String> options = new TreeMap<>();
        json.path("options").forEachEntry((name, pattern) -> options.put(name, pattern.asText()));
        return new StoredData(json.path("app").asText(), json.path("elsewhere").asBoolean(), options);
    }

    /** Of the options with their defaults, those parts that can delete data, one a line. */
    public ObjectNode values(JsonNode resolved) {
        ObjectNode values = Json.object();
        options.forEach((name, pattern) -> values.put(
                name,
                Pattern.compile(pattern)
                        .matcher(resolved.at("/" + name.replace('.', '/')).asText())
                        .results()
                        .map(MatchResult::group)
                        .collect(Collectors.joining("\n"))));
        return values;
    }
}
