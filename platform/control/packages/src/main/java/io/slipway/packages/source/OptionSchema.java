package io.slipway.packages.source;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import java.util.ArrayList;
import java.util.List;

/**
 * A single option in the schema of a package. Pure.
 *
 * @param name with dots: {@code node.count}
 * @param path of its schema in {@code config.json}: {@code /properties/node/properties/count}
 * @param schema its schema
 * @param required whether the user or a default must set it
 * @param hasDefault whether it, or an object that contains it, has a default
 */
record OptionSchema(String name, String path, JsonNode schema, boolean required, boolean hasDefault) {
    /** All options without further options inside, in the order of the schema. */
    static List<OptionSchema> of(JsonNode config) {
        List<OptionSchema> found = new ArrayList<>();
        collect(config, "", "", false, found);
        return found;
    }

    private static void collect(
            JsonNode schema, String prefix, String path, boolean hasDefault, List<OptionSchema> found) {
        List<String> required = new ArrayList<>();
        schema.path("required").forEach(name -> required.add(name.asText()));
        schema.path("properties").properties().forEach(property -> {
            String name = prefix + property.getKey();
            String at = path + "/properties/" + property.getKey();
            JsonNode inner = property.getValue();
            boolean set = hasDefault || inner.has("default");
            if (inner.path("properties").isEmpty()) {
                found.add(new OptionSchema(name, at, inner, required.contains(property.getKey()), set));
            } else {
                collect(inner, name + ".", at, set, found);
            }
        });
    }

    /** The values that a user can choose from, without the default; empty if there is no choice. */
    List<JsonNode> otherValues() {
        List<JsonNode> values = new ArrayList<>();
        schema.path("enum").forEach(values::add);
        if (values.isEmpty() && schema.path("type").asText().equals("boolean")) {
            values.add(BooleanNode.TRUE);
            values.add(BooleanNode.FALSE);
        }
        values.remove(schema.path("default"));
        return values;
    }
}
