package io.slipway.universe.cassandra.cluster;

import io.slipway.universe.cassandra.beans.Cql;
import io.slipway.universe.cassandra.beans.StorageService;
import io.slipway.universe.cassandra.beans.Tables;
import io.slipway.universe.cassandra.maintenance.Parameters;
import io.slipway.universe.discovery.operation.NodeOperation;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Changes the replicas of keyspaces with the number of nodes. The plan {@code add-replicas} adds one at a time and
 * repairs after each, so that every quorum includes a replica that has the rows.
 */
public record KeyspaceReplicas(StorageService storage, RepairMark mark) {
    /** A table with this comment asks that its keyspace has a replica for each node, up to three. */
    private static final String FOLLOWS = "replicas follow the nodes";

    /** The operations by name. */
    public Map<String, NodeOperation> all() {
        return Map.of(
                "second-replica", (values, progress) -> raiseTo(2, values),
                "third-replica", (values, progress) -> raiseTo(3, values));
    }

    private String raiseTo(int count, Map<String, String> values) {
        List<String> named = new Parameters("add-replicas", values, "keyspace").keyspaces(keyspaces());
        List<String> obstacles = RestartGate.stopObstacles(RestartGate.View.of(storage));
        if (!obstacles.isEmpty()) {
            throw new IllegalStateException(String.join("; ", obstacles));
        }
        if (storage.members().size() < count) {
            return "there are fewer than " + count + " nodes";
        }
        mark.add(named);
        for (Replicas one : replicas()) {
            if (named.contains(one.keyspace()) && one.count() == count - 1) {
                List<Map<String, String>> unused = Cql.run(one.change(count));
            }
        }
        return String.join(", ", named) + ": at least " + count + " replicas";
    }

    /** Takes the replicas for which there are no nodes any more from the keyspaces that follow the nodes. */
    public void shrinkTo(int nodes) {
        Set<String> following = following();
        for (Replicas one : replicas()) {
            if (following.contains(one.keyspace()) && one.count() > nodes) {
                List<Map<String, String>> unused = Cql.run(one.change(nodes));
            }
        }
    }

    /** Whether a keyspace has as many replicas as there are nodes, so that a leaving node sends its rows to nobody. */
    public boolean anyIsOnEveryNode() {
        int nodes = storage.members().size();
        return replicas().stream().anyMatch(one -> one.count() >= nodes);
    }

    List<Replicas> replicas() {
        Map<String, String> described = storage.replication();
        return keyspaces().stream()
                .flatMap(name -> Replicas.of(name, described.getOrDefault(name, "")).stream())
                .toList();
    }

    Set<String> following() {
        return Cql.run(
                        "SELECT keyspace_name FROM system_schema.tables WHERE comment = '" + FOLLOWS
                                + "' ALLOW FILTERING",
                        "keyspace_name")
                .stream()
                .map(row -> String.valueOf(row.get("keyspace_name")))
                .collect(Collectors.toSet());
    }

    private List<String> keyspaces() {
        return new Tables(storage.beans()).clientKeyspaces();
    }
}
