package io.slipway.access.secrets;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/** Converts records and snapshots to JSON objects with a type and a version. Error messages never contain values. */
final class SecretsJson {
    private static final int VERSION = 1;

    private SecretsJson() {}

    static byte[] encode(SecretRecord record) {
        ObjectNode json = Json.object();
        if (record instanceof SecretRecord.Put put) {
            json.put("type", "put")
                    .put("version", VERSION)
                    .put("path", put.path())
                    .put("value", put.value());
        } else if (record instanceof SecretRecord.Removed removed) {
            json.put("type", "removed").put("version", VERSION).put("path", removed.path());
        } else {
            throw new IllegalStateException("no form for " + record.getClass());
        }
        return bytes(json);
    }

    static SecretRecord decode(byte[] bytes) {
        JsonNode json = tree(bytes);
        String type = text(json, "type");
        return switch (type) {
            case "put" -> new SecretRecord.Put(text(json, "path"), text(json, "value"));
            case "removed" -> new SecretRecord.Removed(text(json, "path"));
            default ->
                throw new IllegalStateException("the log holds a record of the secrets of type '" + type
                        + "', which this version does not know; start the newer version that wrote it");
        };
    }

    static byte[] encodeAll(Map<String, String> values) {
        ObjectNode snapshot = Json.object().put("version", VERSION);
        ObjectNode secrets = snapshot.putObject("secrets");
        values.forEach(secrets::put);
        return bytes(snapshot);
    }

    static Map<String, String> decodeAll(byte[] bytes) {
        Map<String, String> values = new TreeMap<>();
        if (bytes.length > 0) {
            tree(bytes)
                    .path("secrets")
                    .properties()
                    .forEach(secret ->
                            values.put(secret.getKey(), secret.getValue().asText()));
        }
        return values;
    }

    private static JsonNode tree(byte[] bytes) {
        JsonNode json;
        try {
            json = Json.parse(bytes);
        } catch (JsonException e) {
            // without the cause, whose message could contain a part of the secret
            throw new IllegalStateException("a record of the secrets in the log is no JSON; the log is damaged");
        }
        int version = json.path("version").asInt(0);
        if (version < 1 || version > VERSION) {
            throw new IllegalStateException("the log holds a record of the secrets of version " + version
                    + "; this version reads 1 to " + VERSION + ". A newer one wrote it: use that one");
        }
        return json;
    }

    private static String text(JsonNode json, String field) {
        JsonNode value = json.path(field);
        if (!value.isTextual()) {
            throw new IllegalStateException(
                    "a record of the secrets in the log has no text '" + field + "'; the log is damaged");
        }
        return value.textValue();
    }

    private static byte[] bytes(ObjectNode json) {
        return json.toString().getBytes(StandardCharsets.UTF_8);
    }
}
