package io.slipway.universe.edge.route;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * All routes of a load balancer at one time.
 *
 * @param faults what is left out, by its sentence
 * @param owners the service of each port, and of each host with its path
 * @param contested those of {@code owners} that another service wants too
 * @param served the tasks that have been ready
 * @param refused the versions that are left out because of their labels
 * @param apps the ids of the apps behind each route, by its name
 */
public record Routes(
        List<Route> all,
        Map<String, Fault> faults,
        Map<String, String> owners,
        Map<String, String> contested,
        Set<String> served,
        List<Refused> refused,
        Map<String, Set<String>> apps) {
    /** A version of an app, and what is wrong with its labels. */
    public record Refused(String app, String configuredAt, String reason) {}

    /** The sentences of the faults. */
    public List<String> problems() {
        return faults.keySet().stream().sorted().toList();
    }

    /** Before the first apps are known. */
    public static Routes first(Map<String, String> owners) {
        return new Routes(List.of(), Map.of(), owners, owners, Set.of(), List.of(), Map.of());
    }
}
