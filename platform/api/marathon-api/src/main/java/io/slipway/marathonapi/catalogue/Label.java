package io.slipway.marathonapi.catalogue;

import java.util.regex.Pattern;

/**
 * A label that Slipway or edge reads.
 *
 * @param name with 0 for the index of any port, and a star for any ending
 * @param form a regular expression for the values that are understood
 * @param expected the same in words
 * @param ofPort whether ports have it, instead of apps, pods and jobs
 * @param forUsers false for one that Slipway sets or ignores
 */
public record Label(String name, String form, String expected, String meaning, boolean ofPort, boolean forUsers) {
    boolean isNamed(String other) {
        return name.endsWith("*") ? other.startsWith(name.substring(0, name.length() - 1)) : name.equals(other);
    }

    /** Whether this value is understood. */
    public boolean accepts(String value) {
        return Pattern.compile(form, Pattern.DOTALL).matcher(value).matches();
    }
}
