package io.slipway.packages.options;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the keyword {@value #KEYWORD} at the top of a schema says about the data of a package. Pure.
 *
 * @param app the app that knows what a change deletes, below the package's group; empty for a package with one app.
 *     Of several with commas, the first that an installation has counts
 * @param elsewhere whether the data is in other services, from which that app can delete it
 * @param options those that can delete data, each with a pattern for the parts of its value that can
 * @param periods the options that say how long data is kept, such as {@code 15d}, each with that data in words
 * @param onlyIf a flag without which the {@code options} delete nothing; empty for none
 */
public record StoredData(
        String app, boolean elsewhere, Map<String, String> options, Map<String, String> periods, String onlyIf) {
    private static final Pattern PERIOD = Pattern.compile("(\\d{1,9})([hdwy])");
    private static final Map<String, Long> HOURS = Map.of("h", 1L, "d", 24L, "w", 7 * 24L, "y", 365 * 24L);

    static final String KEYWORD = "storedData";

    /** @param schemas of a package's releases. The first with the keyword counts, so it can reach released ones */
    public static StoredData in(Stream<? extends JsonNode> schemas) {
        JsonNode json = schemas.filter(schema -> schema.has(KEYWORD))
                .<JsonNode>map(schema -> schema.path(KEYWORD))
                .findFirst()
                .orElseGet(Json::object);
        Map<String, String> options = new TreeMap<>();
        json.path("options").forEachEntry((name, pattern) -> options.put(name, pattern.asText()));
        Map<String, String> periods = new TreeMap<>();
        json.path("periods").forEachEntry((name, data) -> periods.put(name, data.asText()));
        return new StoredData(
                json.path("app").asText(),
                json.path("elsewhere").asBoolean(),
                options,
                periods,
                json.path("onlyIf").asText());
    }

    /** Whether the service has to be asked what an update deletes, given the options with their defaults. */
    public boolean mayDelete(JsonNode before, JsonNode after) {
        return (onlyIf.isEmpty() || value(after, onlyIf).equals("true"))
                && !values(after).equals(values(before));
    }

    /** What shorter periods delete, in words, given the options with their defaults. */
    public List<String> expired(JsonNode before, JsonNode after) {
        return periods.entrySet().stream()
                .filter(one -> hours(value(after, one.getKey())) < hours(value(before, one.getKey())))
                .map(one -> one.getValue() + " that are between " + value(after, one.getKey()) + " and "
                        + value(before, one.getKey()) + " old")
                .toList();
    }

    /** A text that is no period keeps all data. */
    private static long hours(String period) {
        Matcher parts = PERIOD.matcher(period);
        return parts.matches()
                ? Long.parseLong(parts.group(1)) * HOURS.getOrDefault(parts.group(2), 1L)
                : Long.MAX_VALUE;
    }

    private static String value(JsonNode resolved, String option) {
        return resolved.at("/" + option.replace('.', '/')).asText();
    }

    /** Of the options with their defaults, those parts that can delete data, one a line. */
    public ObjectNode values(JsonNode resolved) {
        ObjectNode values = Json.object();
        options.forEach((name, pattern) -> values.put(
                name,
                Pattern.compile(pattern)
                        .matcher(value(resolved, name))
                        .results()
                        .map(MatchResult::group)
                        .collect(Collectors.joining("\n"))));
        return values;
    }
}
