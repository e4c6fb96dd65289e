package io.slipway.packages.options;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.cosmosapi.PackageDefinition;

/**
 * Options whose new default is only for new installations, such as the place of data: their schema contains
 * {@code "keepsDefault": true}. A new option can name in {@code "defaultBefore"} the value that stands for the
 * behaviour of earlier versions. Pure.
 */
public final class KeptDefaults {
    /** The keyword in the schema. */
    static final String KEYWORD = "keepsDefault";

    static final String BEFORE = "defaultBefore";

    private KeptDefaults() {}

    /** The user's options for an update, with the installed default of each such option that they do not set. */
    public static ObjectNode add(PackageDefinition installed, PackageDefinition target, ObjectNode options) {
        return installed
                .config()
                .flatMap(before -> target.config()
                        .map(after ->
                                Merging.deep(changed(before, after), withoutAdded(before, after, options.deepCopy()))))
                .orElse(options);
    }

    /** For the way back: an earlier version would refuse an option that only stands for its own behaviour. */
    private static ObjectNode withoutAdded(JsonNode before, JsonNode after, ObjectNode options) {
        before.path("properties").properties().forEach(property -> {
            JsonNode target = after.path("properties").path(property.getKey());
            JsonNode value = options.path(property.getKey());
            if (value instanceof ObjectNode section) {
                withoutAdded(property.getValue(), target, section);
            } else if (target.isMissingNode()
                    && value.equals(property.getValue().get(BEFORE))) {
                options.remove(property.getKey());
            }
        });
        return options;
    }

    private static ObjectNode changed(JsonNode before, JsonNode after) {
        ObjectNode kept = JsonNodeFactory.instance.objectNode();
        after.path("properties").properties().forEach(property -> {
            JsonNode old = before.path("properties").path(property.getKey());
            JsonNode now = property.getValue();
            ObjectNode below = changed(old, now);
            if (now.path(KEYWORD).asBoolean()
                    && old.has("default")
                    && !old.path("default").equals(now.path("default"))) {
                kept.set(property.getKey(), old.path("default"));
            } else if (old.isMissingNode() && now.has(BEFORE)) {
                kept.set(property.getKey(), now.path(BEFORE));
            } else if (!below.isEmpty()) {
                kept.set(property.getKey(), below);
            }
        });
        return kept;
    }
}
