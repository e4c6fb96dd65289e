package io.slipway.universe.edge.route;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * All routes of a load balancer at one time.
 *
 * @param problems one sentence for each thing that is left out
 * @param owners the service of each port, and of each host with its path
 * @param contested those of {@code owners} that another service wants too
 * @param served the tasks that have been ready
 * @param refused the versions that are left out because of their labels
 */
public record Routes(
        List<Route> all,
        List<String> problems,
        Map<String, String> owners,
        Map<String, String> contested,
        Set<String> served,
        List<Refused> refused) {
    /** A version of an app, and what is wrong with its labels. */
    public record Refused(String app, String configuredAt, String reason) {}

    /** Before the first apps are known. */
    public static Routes first(Map<String, String> owners) {
        return new Routes(List.of(), List.of(), owners, owners, Set.of(), List.of());
    }
}
