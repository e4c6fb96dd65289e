package io.slipway.compose.template;

import java.util.Map;

/**
 * What a user has chosen for one installation of a template.
 *
 * @param env the values of variables
 * @param secrets the paths of secrets, by the names of variables
 * @param hosts by the names of {@link Address}es
 * @param memory limits in MiB, by the names of services
 * @param volumes sizes in MiB, by their names
 */
public record Choices(
        Map<String, String> env,
        Map<String, String> secrets,
        Map<String, String> hosts,
        Map<String, Integer> memory,
        Map<String, Integer> volumes) {
    /** Leaves all to the template. */
    public static final Choices NONE = new Choices(Map.of(), Map.of(), Map.of(), Map.of(), Map.of());
}
