package io.slipway.packages.options;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.cosmosapi.CosmosError;
import io.slipway.cosmosapi.CosmosException;
import java.util.ArrayList;
import java.util.List;

/**
 * Options that can only be set at the installation: their schema contains {@code "immutable": true}. A change could
 * damage the persistent data of a service. Pure.
 */
public final class FixedOptions {
    /** The keyword in the schema. */
    static final String KEYWORD = "immutable";

    /** The keyword of such an option that can still leave its default, while one of these flags beside it is on. */
    static final String ADDED_WITH = "addedWith";

    private FixedOptions() {}

    /**
     * Refuses an update that changes such an option.
     *
     * @param schema the schema of the new version
     * @param before all current options, including defaults; one that the new version adds counts as its default
     * @param after all new options, including defaults
     * @throws CosmosException with all options that differ
     */
    public static void check(ObjectNode schema, ObjectNode before, ObjectNode after) {
        List<ObjectNode> changes = new ArrayList<>();
        collect(schema, before, after, "", changes);
        if (!changes.isEmpty()) {
            throw new CosmosException(CosmosError.schemaMismatch(changes));
        }
    }

    private static void collect(
            JsonNode schema, JsonNode before, JsonNode after, String pointer, List<ObjectNode> changes) {
        schema.path("properties").properties().forEach(property -> {
            String name = property.getKey();
            JsonNode old =
                    before.has(name) ? before.path(name) : property.getValue().path("default");
            JsonNode wanted = after.path(name);
            String here = pointer + "/" + name;
            if (!property.getValue().path(KEYWORD).asBoolean()) {
                collect(property.getValue(), old, wanted, here, changes);
            } else if (!old.isMissingNode() && !old.equals(wanted)) {
                List<String> flags = property.getValue()
                        .path(ADDED_WITH)
                        .valueStream()
                        .filter(_ -> old.equals(property.getValue().path("default")))
                        .map(JsonNode::asText)
                        .toList();
                if (flags.stream().anyMatch(flag -> after.path(flag).asBoolean())) {
                    return;
                }
                String section = pointer.replace('/', '.').replaceFirst("^\\.", "") + ".";
                String remedy = flags.isEmpty()
                        ? " and cannot be changed"
                        : "; an update can only add it together with " + section
                                + String.join("=true or " + section, flags) + "=true";
                ObjectNode change = JsonNodeFactory.instance.objectNode().put("level", "error");
                change.putObject("instance").put("pointer", here);
                changes.add(change.put("domain", "validation")
                        .put("keyword", KEYWORD)
                        .put(
                                "message",
                                "option '" + here.substring(1).replace('/', '.') + "' is " + old
                                        + " since the installation" + remedy));
            }
        });
    }
}
