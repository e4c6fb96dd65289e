package io.slipway.compose.file;

import io.slipway.client.json.JsonValues;
import io.slipway.yaml.Yaml;
import io.slipway.yaml.YamlJson;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Puts a file over an earlier one, or a service over the one that it extends. Both are in the long syntax. */
final class Merge {
    static final String RESET = "!reset";
    static final String OVERRIDE = "!override";

    private static final Set<String> REPLACED = Set.of("command", "entrypoint", "test");

    private Merge() {}

    static Yaml of(Yaml base, Yaml over) {
        return merge("", base, over);
    }

    private static Yaml merge(String name, Yaml base, Yaml over) {
        if (over.isNull()) {
            return base.isMap() || (base.isList() && !REPLACED.contains(name)) ? base : over;
        }
        boolean adds = base.kind() == over.kind() && !over.tag().equals(OVERRIDE);
        if (over.isMap()) {
            Map<String, Yaml> fields = new LinkedHashMap<>(adds ? base.fields() : Map.of());
            over.fields().forEach((field, value) -> {
                if (value.tag().equals(RESET)) {
                    fields.remove(field);
                } else {
                    fields.put(field, merge(field, fields.getOrDefault(field, Yaml.nothing(value.place())), value));
                }
            });
            return (adds ? base : over).withFields(fields);
        }
        if (!over.isList() || REPLACED.contains(name) || !(adds || name.equals("volumes") || name.equals("ports"))) {
            return over;
        }
        Map<String, Yaml> items = new LinkedHashMap<>();
        Stream.concat(adds ? base.items().stream() : Stream.empty(), over.items().stream())
                .forEach(item -> items.put(identity(item), item));
        return over.withItems(items.values());
    }

    /** Mounts are the same if their targets are, and ports if both of their ends are. */
    private static String identity(Yaml item) {
        return item.isMap() && item.has("target")
                ? Stream.of("target", "published", "protocol", "host_ip")
                        .map(name -> item.get(name).text())
                        .toList()
                        .toString()
                : JsonValues.of(YamlJson.value(item, Set.of())).toString();
    }
}
