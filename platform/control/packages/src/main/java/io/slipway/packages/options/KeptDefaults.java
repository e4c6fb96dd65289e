package io.slipway.packages.options;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.cosmosapi.PackageDefinition;
import java.util.stream.Stream;

/**
 * Defaults that an update changes. Options with {@code "keepsDefault": true} in their schema, such as the place of
 * data, keep the installed default; the user is told of the others. Pure.
 */
public final class KeptDefaults {
    /** The keyword in the schema. */
    static final String KEYWORD = "keepsDefault";

    private KeptDefaults() {}

    /** The user's options for an update, with the installed default of each such option that they do not set. */
    public static ObjectNode add(PackageDefinition installed, PackageDefinition target, ObjectNode options) {
        return installed
                .config()
                .flatMap(before -> target.config().map(after -> Merging.deep(changed(before, after), options)))
                .orElse(options);
    }

    private static ObjectNode changed(JsonNode before, JsonNode after) {
        ObjectNode kept = JsonNodeFactory.instance.objectNode();
        after.path("properties").properties().forEach(property -> {
            JsonNode old = before.path("properties").path(property.getKey());
            JsonNode now = property.getValue();
            ObjectNode below = changed(old, now);
            if (now.path(KEYWORD).asBoolean() && differs(old, now)) {
                kept.set(property.getKey(), old.path("default"));
            } else if (!below.isEmpty()) {
                kept.set(property.getKey(), below);
            }
        });
        return kept;
    }

    /** Names each option that gets another value only because the new schema has another default. */
    public static Stream<String> warnings(JsonNode before, JsonNode after, JsonNode options) {
        return warnings(before, after, options, "");
    }

    private static Stream<String> warnings(JsonNode before, JsonNode after, JsonNode options, String prefix) {
        return after.path("properties").propertyStream().flatMap(property -> {
            String name = prefix + property.getKey();
            JsonNode old = before.path("properties").path(property.getKey());
            JsonNode own = options.path(property.getKey());
            return own.isMissingNode() && differs(old, property.getValue())
                    ? Stream.of(
                            "option '" + name + "' has another default in this version; to keep the earlier one, set "
                                    + name + "=" + old.path("default"))
                    : warnings(old, property.getValue(), own, name + ".");
        });
    }

    private static boolean differs(JsonNode old, JsonNode now) {
        // As text, because equal numbers of different Java types are not equal nodes.
        return old.has("default")
                && !old.path("default").toString().equals(now.path("default").toString());
    }
}
