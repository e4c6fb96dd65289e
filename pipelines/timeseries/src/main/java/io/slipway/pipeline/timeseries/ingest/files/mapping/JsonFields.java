package io.slipway.pipeline.timeseries.ingest.files.mapping;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * The fields of JSON as columns: those of inner objects like {@code place.city}, elements of arrays
 * {@code values.0}.
 */
final class JsonFields {
    private JsonFields() {}

    /** Passes the name and text of each field to {@code consumer}; null is an empty text. */
    static void forEach(JsonNode object, BiConsumer<String, String> consumer) {
        forEach("", object, consumer);
    }

    private static void forEach(String name, JsonNode node, BiConsumer<String, String> consumer) {
        String prefix = name.isEmpty() ? "" : name + ".";
        if (node.isObject()) {
            for (Map.Entry<String, JsonNode> field : node.properties()) {
                forEach(prefix + field.getKey(), field.getValue(), consumer);
            }
        } else if (node.isArray()) {
            for (int i = 0; i < node.size(); i++) {
                forEach(prefix + i, node.path(i), consumer);
            }
        } else {
            consumer.accept(name, node.isNull() ? "" : node.asText());
        }
    }
}
