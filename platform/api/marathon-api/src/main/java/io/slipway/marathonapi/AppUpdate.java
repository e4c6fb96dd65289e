package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An update of an app from a request, with some fields or all of them. A missing field is different from one with the
 * default value. Deprecated fields are already translated.
 *
 * @param id absolute path of the app
 * @param fields the fields of the request; must not be modified
 */
public record AppUpdate(PathId id, ObjectNode fields) {
    /** Copies the tree. */
    public AppUpdate {
        fields = fields.deepCopy();
    }

    /** Whether the request contains {@code field}. */
    public boolean gives(String field) {
        return fields.has(field);
    }

    /** The earlier version that the request restores; null if it changes fields. */
    public @Nullable Instant rollbackTo() {
        return fields.has("version") ? Timestamps.parse(fields.get("version").asText()) : null;
    }
}
