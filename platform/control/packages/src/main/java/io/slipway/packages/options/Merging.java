package io.slipway.packages.options;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** Merges JSON objects, and reads the defaults in a schema, like Cosmos. Pure. */
public final class Merging {
    private Merging() {}

    /** Merges objects recursively. For all other values, including arrays, {@code later} replaces {@code earlier}. */
    public static ObjectNode deep(ObjectNode earlier, ObjectNode later) {
        ObjectNode merged = earlier.deepCopy();
        later.properties().forEach(field -> {
            JsonNode present = merged.get(field.getKey());
            JsonNode value = field.getValue();
            merged.set(
                    field.getKey(),
                    present instanceof ObjectNode left && value instanceof ObjectNode right
                            ? deep(left, right)
                            : value.deepCopy());
        });
        return merged;
    }

    /**
     * The defaults of a schema's properties: the {@code default} of a property, or else those of its own properties.
     * Objects without defaults are left out.
     */
    public static ObjectNode defaults(ObjectNode schema) {
        ObjectNode defaults = JsonNodeFactory.instance.objectNode();
        schema.path("properties").properties().forEach(property -> {
            JsonNode own = property.getValue().path("default");
            if (!own.isMissingNode()) {
                defaults.set(property.getKey(), own.deepCopy());
            } else if (property.getValue() instanceof ObjectNode inner) {
                ObjectNode below = defaults(inner);
                if (!below.isEmpty()) {
                    defaults.set(property.getKey(), below);
                }
            }
        });
        return defaults;
    }
}
