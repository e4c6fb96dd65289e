package io.slipway.packages.options;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * Converts integers that some tools write as {@code 1024.0}. For JSON both are the same number, but a template would
 * put the text into a command line as it is. Pure.
 */
final class WholeNumbers {
    private static final double EXACT = 1L << 53;

    private WholeNumbers() {}

    /** Converts numbers without a fraction where {@code schema} requires an integer. */
    static void write(JsonNode schema, JsonNode options) {
        if (options instanceof ObjectNode object) {
            schema.path("properties").properties().forEach(property -> {
                JsonNode value = object.path(property.getKey());
                if (isWhole(property.getValue(), value)) {
                    object.set(property.getKey(), LongNode.valueOf(value.longValue()));
                } else {
                    write(property.getValue(), value);
                }
            });
        } else if (options instanceof ArrayNode array && schema.path("items").isObject()) {
            for (int i = 0; i < array.size(); i++) {
                if (isWhole(schema.path("items"), array.get(i))) {
                    array.set(i, LongNode.valueOf(array.get(i).longValue()));
                } else {
                    write(schema.path("items"), array.get(i));
                }
            }
        }
    }

    private static boolean isWhole(JsonNode schema, JsonNode value) {
        return schema.path("type").asText().equals("integer")
                && value.isFloatingPointNumber()
                && value.doubleValue() == Math.rint(value.doubleValue())
                && Math.abs(value.doubleValue()) <= EXACT;
    }
}
