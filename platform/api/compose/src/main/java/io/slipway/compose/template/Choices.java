package io.slipway.compose.template;

import java.util.Map;
import java.util.Optional;

/**
 * What a user has chosen for one installation of a template.
 *
 * @param env the values of variables
 * @param secrets the paths of secrets, by the names of variables
 * @param hosts by the names of {@link Address}es
 * @param memory limits in MiB, by the names of services
 * @param volumes sizes in MiB, by their names
 * @param ports what to publish in the place of the ports that the template names; 0 for nothing
 * @param login the path of the secret with the users for which edge asks
 */
public record Choices(
        Map<String, String> env,
        Map<String, String> secrets,
        Map<String, String> hosts,
        Map<String, Integer> memory,
        Map<String, Integer> volumes,
        Map<String, Integer> ports,
        Optional<String> login) {
    /** Leaves all to the template. */
    public static final Choices NONE =
            new Choices(Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), Optional.empty());
}
