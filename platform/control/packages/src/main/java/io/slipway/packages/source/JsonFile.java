package io.slipway.packages.source;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.runtime.text.JsonSource;
import io.slipway.runtime.text.SourceText;
import io.slipway.runtime.text.TextException;
import io.slipway.runtime.text.TextReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A JSON file of a package source, with the lines of its values.
 *
 * @param json its content; without fields if the file does not exist
 * @param parsed the lines; empty if the file does not exist
 */
record JsonFile(Path path, ObjectNode json, Optional<JsonSource> parsed) {
    private static final String SAVE = "correct the JSON";

    /** Reads a file. Adds a finding and returns an empty result if it is not a JSON object. */
    static Optional<JsonFile> read(Path path, List<Finding> findings) {
        if (Files.notExists(path)) {
            return Optional.of(new JsonFile(path, JsonNodeFactory.instance.objectNode(), Optional.empty()));
        }
        if (!Files.isRegularFile(path)) {
            findings.add(Finding.error(path, 0, "it is not a regular file", "replace it with a file"));
            return Optional.empty();
        }
        try {
            SourceText text = new TextReader().read(path);
            JsonSource parsed = JsonSource.parse(text);
            parsed.duplicates()
                    .forEach(duplicate -> findings.add(
                            Finding.warning(path, duplicate.line(), duplicate.inWords(), "remove one of the two")));
            if (Json.parse(text.text()) instanceof ObjectNode object) {
                return Optional.of(new JsonFile(path, object, Optional.of(parsed)));
            }
            findings.add(Finding.error(path, 1, "it must be a JSON object", "put the fields into { }"));
        } catch (TextException e) {
            findings.add(Finding.error(path, e.line(), e.withoutPlace(), SAVE));
        } catch (JsonException e) {
            findings.add(Finding.error(path, 0, String.valueOf(e.getMessage()), SAVE));
        }
        return Optional.empty();
    }

    boolean exists() {
        return parsed.isPresent();
    }

    /** The line of the value at a path such as {@code /assets/uris}, or of its nearest parent. */
    int line(String at) {
        return parsed.map(lines -> lines.line(at)).orElse(0);
    }
}
