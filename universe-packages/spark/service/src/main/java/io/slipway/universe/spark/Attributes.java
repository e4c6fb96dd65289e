package io.slipway.universe.spark;

import java.util.LinkedHashMap;
import java.util.Map;

/** Reads the attributes that agents must have: {@code zone:a;disk:ssd}, or {@code gpu} for any value. */
final class Attributes {
    static final String DRIVER = "spark.slipway.driver.attributes";
    static final String EXECUTOR = "spark.slipway.executor.attributes";

    private Attributes() {}

    /** @throws IllegalArgumentException if an attribute has no name */
    static Map<String, String> parse(Map<String, String> properties, String name) {
        Map<String, String> attributes = new LinkedHashMap<>();
        String text = properties.getOrDefault(name, "");
        for (String one : text.split(";")) {
            String[] parts = one.strip().split(":", 2);
            if (one.isBlank()) {
                continue;
            }
            if (parts[0].isBlank()) {
                throw new IllegalArgumentException(
                        name + " is '" + text + "', expected attributes of agents such as zone:a;disk:ssd");
            }
            attributes.put(parts[0].strip(), parts.length == 1 ? "" : parts[1].strip());
        }
        return attributes;
    }
}
