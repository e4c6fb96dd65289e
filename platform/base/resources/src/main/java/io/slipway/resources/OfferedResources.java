package io.slipway.resources;

import java.util.Set;
import java.util.stream.Collectors;

/**
 * The resources that a configuration gives an agent to offer.
 *
 * @param given what it says
 * @param named the names in it, also of resources whose amount is 0; further disks do not count
 */
public record OfferedResources(Resources given, Set<String> named) {
    /** Copies the names. */
    public OfferedResources {
        named = Set.copyOf(named);
    }

    /**
     * Parses text such as {@code cpus:4;mem:8192}.
     *
     * @throws IllegalArgumentException with the invalid part and what was expected
     */
    public static OfferedResources parse(String text) {
        return new OfferedResources(
                Resources.parse(text),
                ResourceText.entries(text).stream()
                        .filter(resource -> resource.traits().disk() == null)
                        .map(Resource::name)
                        .collect(Collectors.toSet()));
    }

    /**
     * These resources, and those of the machine that the configuration does not name.
     *
     * @see <a href="https://mesos.apache.org/documentation/latest/attributes-resources/">Mesos: the same rule</a>
     */
    public Resources on(Resources machine) {
        return given.plus(machine.filter(resource -> !named.contains(resource.name())));
    }

    @Override
    public String toString() {
        return given.toString();
    }
}
