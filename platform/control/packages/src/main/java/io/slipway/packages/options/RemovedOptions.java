package io.slipway.packages.options;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/** Options that a release no longer has, and lists at the top of its schema, such as {@code storage.format}. Pure. */
public final class RemovedOptions {
    /** The keyword in the schema. */
    static final String KEYWORD = "removedOptions";

    private RemovedOptions() {}

    /**
     * The options for an update to the release with this schema, without those that it has removed.
     *
     * @param sent those of the request. They stay, so that they are refused instead of ignored
     */
    public static ObjectNode drop(JsonNode schema, ObjectNode options, @Nullable ObjectNode sent) {
        ObjectNode left = options.deepCopy();
        for (JsonNode name : schema.path(KEYWORD)) {
            JsonPointer path = JsonPointer.compile("/" + name.asText().replace('.', '/'));
            if ((sent == null || sent.at(path).isMissingNode()) && left.at(path.head()) instanceof ObjectNode section) {
                section.remove(path.last().getMatchingProperty());
            }
        }
        return left;
    }
}
