package io.slipway.packages.options;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keywords for what JSON schema draft 4 cannot express, so that wrong options are refused before a task stops. Pure.
 */
public final class OptionRules {
    /** Says in words what a schema accepts, for errors. */
    static final String EXPECTED = "expected";

    private static final String AT_MOST = "atMost";
    private static final String UNIQUE_BY = "uniqueBy";
    private static final String CONTENT = "contentSchema";
    private static final String CHANGES_WITH = "changesWith";
    private static final String ADVICE = "advice";
    static final List<String> KEYWORDS = List.of(EXPECTED, ADVICE, AT_MOST, UNIQUE_BY, CONTENT, CHANGES_WITH);

    private final List<ObjectNode> errors = new ArrayList<>();

    private OptionRules() {}

    /** The errors of a value that is valid by draft 4. */
    static List<ObjectNode> mismatches(JsonNode schema, JsonNode value, String pointer) {
        OptionRules rules = new OptionRules();
        rules.check(schema, value, pointer);
        return rules.errors;
    }

    private void check(JsonNode schema, JsonNode value, String pointer) {
        if (schema.path(CONTENT) instanceof ObjectNode content
                && value.isTextual()
                && !value.asText().isEmpty()) {
            try {
                errors.addAll(new OptionsSchema(content).mismatches(Json.parse(value.asText()), pointer));
            } catch (JsonException e) {
                errors.add(OptionError.of(CONTENT, pointer, "is not JSON: " + e.getMessage()));
            }
        }
        Set<JsonNode> keys = new HashSet<>();
        for (int i = 0; value.isArray() && i < value.size(); i++) {
            check(schema.path("items"), value.path(i), pointer + "/" + i);
            String field = schema.path(UNIQUE_BY).asText();
            JsonNode key = value.path(i).path(field);
            if (!key.isMissingNode() && !keys.add(key)) {
                errors.add(OptionError.of(UNIQUE_BY, pointer, "has the " + field + " " + key + " twice"));
            }
        }
        schema.path("properties").properties().forEach(property -> {
            JsonNode own = value.path(property.getKey());
            String here = pointer + "/" + property.getKey();
            String other = property.getValue().path(AT_MOST).asText();
            JsonNode limit = value.hasNonNull(other)
                    ? value.path(other)
                    : schema.path("properties").path(other).path("default");
            if (own.isNumber() && limit.isNumber() && own.asDouble() > limit.asDouble()) {
                errors.add(OptionError.of(AT_MOST, here, "is " + own + ", expected at most '" + other + "', " + limit));
            }
            check(property.getValue(), own, here);
        });
    }

    /**
     * Warns of options that are probably wrong: those that do not fit the schema's {@code advice}, and a new value for
     * an option whose companion, such as a checksum, keeps its value.
     *
     * @param before the options so far, with defaults; for an installation only the defaults
     * @param after the new options, with defaults
     * @param given the options in the request; null for none
     */
    public static List<String> warnings(
            ObjectNode schema, ObjectNode before, ObjectNode after, @Nullable ObjectNode given) {
        OptionRules rules = new OptionRules();
        rules.compare(schema, before, after, given == null ? MissingNode.getInstance() : given, "");
        if (schema.path(ADVICE) instanceof ObjectNode advice) {
            rules.errors.addAll(OptionsSchema.allMismatches(advice, after));
        }
        return rules.errors.stream()
                .map(error -> error.path("message").asText())
                .distinct()
                .toList();
    }

    private void compare(JsonNode schema, JsonNode before, JsonNode after, JsonNode given, String pointer) {
        schema.path("properties").properties().forEach(property -> {
            String name = property.getKey();
            String other = property.getValue().path(CHANGES_WITH).asText();
            boolean kept = !given.has(other)
                    && !after.path(other).asText().isEmpty()
                    && after.path(other).equals(before.path(other));
            if (kept && given.has(name) && !after.path(name).equals(before.path(name))) {
                errors.add(OptionError.of(
                        CHANGES_WITH,
                        pointer + "/" + other,
                        "is still " + after.path(other) + ", which belongs to " + before.path(name)
                                + "; unless it also fits " + after.path(name) + ", set it too, or make it empty"));
            }
            compare(property.getValue(), before.path(name), after.path(name), given.path(name), pointer + "/" + name);
        });
    }
}
