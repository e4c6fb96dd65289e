package io.slipway.deploy.apply.kinds;

import io.slipway.client.json.Json;
import io.slipway.definitions.translation.FieldPath;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The options of a package as single values, by their paths. A list is a single value. Pure. */
final class OptionLeaves {
    private OptionLeaves() {}

    static Map<List<String>, Json> of(Json options) {
        Map<List<String>, Json> leaves = new LinkedHashMap<>();
        options.fields().forEach((name, value) -> {
            if (value.isObject()) {
                of(value)
                        .forEach((path, leaf) -> leaves.put(
                                Stream.concat(Stream.of(name), path.stream()).toList(), leaf));
            } else {
                leaves.put(List.of(name), value);
            }
        });
        return leaves;
    }

    static Json tree(Map<List<String>, Json> leaves) {
        Json tree = Json.object();
        for (Map.Entry<List<String>, Json> leaf : leaves.entrySet()) {
            tree = new FieldPath(List.copyOf(leaf.getKey())).set(tree, leaf.getValue());
        }
        return tree;
    }

    /** The default of an option in the schema of a package; may be missing. */
    static Json usual(Json schema, List<String> path) {
        Json at = schema;
        for (String name : path) {
            at = at.at("properties", name);
        }
        return at.get("default");
    }

    static String name(List<String> path) {
        return String.join(".", path);
    }
}
