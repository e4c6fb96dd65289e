package io.slipway.packages.options;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Finds types in a schema of options that JSON schema does not have. No value would match them. Pure. */
public final class SchemaTypes {
    private static final Set<String> KNOWN =
            Set.of("string", "integer", "number", "boolean", "object", "array", "null");

    private SchemaTypes() {}

    /**
     * An option with an unknown type.
     *
     * @param option its name, with dots: {@code node.count}
     * @param type the type in the schema
     */
    public record Unknown(String option, String type) {
        @Override
        public String toString() {
            return "option '" + option + "' has the type '" + type
                    + "', expected string, integer, number, boolean, object or array";
        }
    }

    /** All options with unknown types, in the order of the schema. */
    public static List<Unknown> unknown(ObjectNode schema) {
        List<Unknown> found = new ArrayList<>();
        collect(schema, "", found);
        return found;
    }

    private static void collect(JsonNode schema, String prefix, List<Unknown> found) {
        schema.path("properties").properties().forEach(property -> {
            String option = prefix + property.getKey();
            JsonNode type = property.getValue().path("type");
            List<JsonNode> types = new ArrayList<>();
            if (type.isArray()) {
                type.forEach(types::add);
            } else if (!type.isMissingNode()) {
                types.add(type);
            }
            types.stream()
                    .filter(one -> !one.isObject() && !KNOWN.contains(one.asText()))
                    .forEach(one -> found.add(new Unknown(option, one.asText())));
            collect(property.getValue(), option + ".", found);
        });
    }
}
