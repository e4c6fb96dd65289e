package io.slipway.packages.source;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.runtime.words.Suggestions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds variables of a template that are neither options nor resources, and so are always empty. Pure. */
final class Variables {
    private static final Pattern TAG = Pattern.compile("\\{\\{\\{?\\s*([#^&]?)\\s*([A-Za-z0-9_.-]+)\\s*}}");
    private static final String AS_JSON = "asJson";

    private Variables() {}

    static List<Finding> unknown(String template, Path file, JsonNode config, JsonNode resource) {
        Set<String> known = new LinkedHashSet<>(
                List.of("resource", AS_JSON, "slipway.name", "slipway.domain", "slipway.service-domain"));
        Set<String> open = new LinkedHashSet<>();
        schema(config, "", known, open);
        values(resource, "resource.", known);
        List<Finding> findings = new ArrayList<>();
        String[] lines = template.split("\n", -1);
        for (int i = 0; i < lines.length; i++) {
            Matcher tag = TAG.matcher(lines[i]);
            while (tag.find()) {
                String name = tag.group(2);
                if (!isKnown(name, known, open)) {
                    findings.add(Finding.warning(
                            file,
                            i + 1,
                            "'" + name + "' is neither an option in config.json nor in resource.json, so it is empty",
                            Suggestions.nearest(name, known)
                                    .map(near -> "write '" + near + "'")
                                    .orElse("add the option, or remove it from the template")));
                }
            }
        }
        return findings;
    }

    /** Inside of a section, names are relative to it. Names below objects without a fixed schema are not checked. */
    private static boolean isKnown(String name, Set<String> known, Set<String> open) {
        return name.equals(".")
                || known.contains(name)
                || known.stream().anyMatch(one -> one.endsWith("." + name))
                || open.stream().anyMatch(one -> one.isEmpty() || name.startsWith(one + "."));
    }

    private static void schema(JsonNode schema, String prefix, Set<String> known, Set<String> open) {
        schema.path("properties").properties().forEach(property -> {
            String name = prefix + property.getKey();
            JsonNode inner = property.getValue();
            known.add(name);
            boolean list = inner.path("type").asText().equals("array");
            if (list && inner.at("/items/properties").isEmpty()) {
                open.add(inner.at("/items/type").asText().equals("object") ? "" : name);
            } else if (list) {
                schema(inner.path("items"), name + ".", known, open);
            } else if (inner.path("type").asText().equals("object")
                    && inner.path("properties").isEmpty()) {
                open.add(name);
            }
            schema(inner, name + ".", known, open);
        });
    }

    private static void values(JsonNode value, String prefix, Set<String> known) {
        value.properties().forEach(field -> {
            known.add(prefix + field.getKey());
            values(field.getValue(), prefix + field.getKey() + ".", known);
        });
    }
}
