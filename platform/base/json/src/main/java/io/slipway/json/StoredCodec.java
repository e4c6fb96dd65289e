package io.slipway.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.Map;

/**
 * The records and snapshots of one component in the log: JSON objects with a type and a version. Reading one
 * that is damaged, or that a newer version wrote, throws {@link IllegalArgumentException}. Immutable.
 *
 * @param owner the component, for messages: "a record of {@code owner}"
 * @param newest the highest version that is read; records are written with 1
 */
public record StoredCodec(JsonCodec json, String owner, String versionField, int newest, Map<Class<?>, String> types) {
    /** A codec of version 1 without types. */
    public StoredCodec(JsonCodec json, String owner, String versionField) {
        this(json, owner, versionField, 1, Map.of());
    }

    /** Adds a type. With an empty name it has no field {@code type}. */
    public StoredCodec with(String name, Class<?> type) {
        Map<Class<?>, String> more = new HashMap<>(types);
        more.put(type, name);
        return new StoredCodec(json, owner, versionField, newest, Map.copyOf(more));
    }

    /** Writes a record of one of the types. */
    public byte[] encode(Object record) {
        return Json.bytes(tree(record));
    }

    /** See {@link #encode}. */
    public ObjectNode tree(Object record) {
        String name = types.get(record.getClass());
        if (name == null) {
            throw new IllegalStateException(record.getClass() + " is not a stored type of " + owner);
        }
        ObjectNode head = name.isEmpty() ? Json.object() : Json.object().put("type", name);
        return head.put(versionField, 1).setAll(json.tree(record));
    }

    /** Reads a record of the expected type or of one of its subtypes. */
    public <T> T decode(byte[] bytes, Class<T> expected) {
        JsonNode tree;
        try {
            tree = Json.parse(bytes);
        } catch (JsonException e) {
            // without the cause, whose message could contain a part of a secret
            throw new IllegalArgumentException("a record of " + owner + " is no JSON; the log is damaged");
        }
        return decode(tree, expected);
    }

    /** See {@link #decode(byte[], Class)}. */
    public <T> T decode(JsonNode tree, Class<T> expected) {
        checkVersion(tree.path(versionField).asInt());
        String name = tree.path("type").asText();
        for (Map.Entry<Class<?>, String> type : types.entrySet()) {
            if (type.getValue().equals(name) && expected.isAssignableFrom(type.getKey())) {
                try {
                    return expected.cast(json.read(tree, type.getKey()));
                } catch (JsonException e) {
                    throw new IllegalArgumentException("a record of " + owner + " cannot be read (" + e.getMessage()
                            + "); the log is damaged, or a newer version of Slipway wrote it");
                }
            }
        }
        throw newer("the unknown type '" + name + "'");
    }

    /** For the parts of a format that are streamed. */
    public void checkVersion(int version) {
        if (version < 1 || version > newest) {
            throw newer("version " + version + ", expected 1 to " + newest);
        }
    }

    private IllegalArgumentException newer(String what) {
        return new IllegalArgumentException(
                "a record of " + owner + " has " + what + "; start the newer version of Slipway that wrote it");
    }
}
