package io.slipway.agent.container;

import io.slipway.runtime.text.ClusterDomains;
import io.slipway.runtime.text.ShortNames;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The {@link ShortNames short names} as one task sees them.
 *
 * @param domain that it searches
 * @param own the names of its own app or pod
 * @param ndots it tries a name with fewer dots in its domain first
 */
public record GroupNames(String domain, List<String> own, int ndots) {
    /** Has the domains that the C library searches, in place of those in its file. */
    public static final String SEARCH_VARIABLE = "LOCALDOMAIN";

    /** From the variables of a task; empty if it is in no group. */
    public static Optional<GroupNames> of(Map<String, String> variables) {
        String id = variables.getOrDefault("MARATHON_APP_ID", "");
        String group = ShortNames.groupOfTask(variables);
        String given = variables.getOrDefault(ShortNames.NDOTS_VARIABLE, "");
        int ndots = given.matches("[0-9]{1,2}") ? Integer.parseInt(given) : 1;
        boolean member = group.equals(ShortNames.groupOf(id)) && !variables.containsKey("SLIPWAY_JOB_ID");
        List<String> own = ShortNames.of(id, variables.get("MARATHON_APP_LABEL_" + ShortNames.LABEL)).stream()
                .filter(name -> member && ShortNames.isValid(name))
                .toList();
        return ShortNames.domain(group).map(domain -> new GroupNames(domain + "." + ClusterDomains.VIPS, own, ndots));
    }

    /** Its domain, and then those that this machine searches. Blocks. */
    public List<String> searched() throws IOException {
        return Stream.concat(Stream.of(domain), ResolverFile.values("search|domain").stream())
                .distinct()
                .toList();
    }
}
