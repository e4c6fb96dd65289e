package io.slipway.marathonapi.catalogue;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A label that Slipway or edge reads.
 *
 * @param name with 0 for the index of any port, and a star for any ending
 * @param form a regular expression for the values that are understood
 * @param expected the same in words
 * @param usual its default; empty for none
 * @param ofPort whether ports have it, instead of apps, pods and jobs
 * @param forUsers false for one that Slipway sets or ignores
 */
public record Label(
        String name, Pattern form, String expected, String meaning, String usual, boolean ofPort, boolean forUsers) {
    boolean isNamed(String other) {
        return name.endsWith("*") ? other.startsWith(name.substring(0, name.length() - 1)) : name.equals(other);
    }

    /** Whether this value is understood. */
    public boolean accepts(String value) {
        return form.matcher(value).matches();
    }

    /** Its value in these labels; empty if it is missing or not understood. */
    public Optional<String> given(Map<String, String> labels) {
        return Optional.ofNullable(labels.get(name)).filter(this::accepts);
    }

    /** Its value in these labels, or else its default. */
    public String in(Map<String, String> labels) {
        return given(labels).orElse(usual);
    }

    /** Whether that value is {@code true}. */
    public boolean isOn(Map<String, String> labels) {
        return Boolean.parseBoolean(in(labels));
    }
}
