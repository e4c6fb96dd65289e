package io.slipway.universe.framework;

import java.util.Map;

/** The variables of a program. Blank ones count as missing. */
public record Environment(Map<String, String> variables) {
    /** The value without spaces around it, or {@code fallback}. */
    public String text(String name, String fallback) {
        String value = variables.getOrDefault(name, "");
        return value.isBlank() ? fallback : value.strip();
    }
}
