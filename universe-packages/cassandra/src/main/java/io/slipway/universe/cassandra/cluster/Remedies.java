package io.slipway.universe.cassandra.cluster;

import io.slipway.client.ServiceReports;
import io.slipway.client.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What threatens the rows of a service, and the plan that the leader is to start against it. Pure.
 *
 * @param service its name in commands
 * @param following the keyspaces whose replicas follow the nodes
 */
record Remedies(String service, boolean repairDue, int nodes, List<Replicas> keyspaces, Set<String> following) {
    /** Whether a plan is needed that nobody has to choose. */
    boolean needPlan() {
        return repairDue || !growing().isEmpty();
    }

    private List<String> growing() {
        return keyspaces.stream()
                .filter(one -> following.contains(one.keyspace()) && one.isShort(nodes))
                .map(Replicas::keyspace)
                .toList();
    }

    /** @param settled whether all nodes have joined and serve, so that a plan can run */
    Json report(boolean settled) {
        List<String> warnings = new ArrayList<>();
        if (repairDue) {
            warnings.add("reads can miss acknowledged rows until the plan 'repair' has run, which starts when all"
                    + " nodes serve");
        }
        List<String> single = keyspaces.stream()
                .filter(one -> one.count() == 1 && nodes > 1)
                .map(Replicas::keyspace)
                .toList();
        if (!single.isEmpty()) {
            warnings.add("each node has the only copy of some rows; run 'slipway service " + service
                    + " plan start add-replicas -p keyspace=" + String.join(",", single) + "'");
        }
        if (!settled || !needPlan()) {
            return ServiceReports.Warnings.of(warnings).json();
        }
        var plan = repairDue
                ? new ServiceReports.DuePlan("repair", Map.of())
                : new ServiceReports.DuePlan("add-replicas", Map.of("keyspace", String.join(",", growing())));
        return new ServiceReports.Warnings(false, warnings, Optional.empty(), Optional.of(plan)).json();
    }
}
