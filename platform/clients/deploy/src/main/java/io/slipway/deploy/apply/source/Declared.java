package io.slipway.deploy.apply.source;

import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.runtime.files.Sha256;
import java.nio.file.Path;
import java.util.List;

/**
 * An object as the files describe it.
 *
 * @param json its fields, translated and without units
 * @param at the path of its beginning in the file
 */
public record Declared(ObjectType type, String id, Json json, SourceFile file, String at) {
    /** Tells it from all other objects, such as {@code app /shop/web}. */
    public String key() {
        return type.key(id);
    }

    /** Whether it has one of these types. */
    public boolean is(ObjectType... types) {
        return List.of(types).contains(type);
    }

    /** Changes with its description. */
    public String digest() {
        return digest(json.toString());
    }

    /** A hash that is short enough to be kept for each object. */
    public static String digest(String text) {
        return Sha256.of(text).substring(0, 24);
    }

    /** Whether the folder only refers to it. Such an object belongs to no folder, and may be anywhere. */
    public boolean isForeign() {
        return type == ObjectType.SECRET && json.get("existing").flag(false);
    }

    /** A text with its file and line. */
    public String placed(String text) {
        return file.definition().places().apply(at) + ": " + key() + ": " + text;
    }

    /** An error in it. */
    public DeployException wrong(String text) {
        return DeployException.invalid(placed(text));
    }

    /** A path that it names, which is relative to its file. */
    public Path beside(String name) {
        return file.path().resolveSibling(name).normalize();
    }
}
