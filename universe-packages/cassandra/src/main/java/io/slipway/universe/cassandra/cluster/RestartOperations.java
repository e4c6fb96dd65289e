package io.slipway.universe.cassandra.cluster;

import io.slipway.universe.cassandra.beans.SingleReplicas;
import io.slipway.universe.cassandra.beans.StorageService;
import io.slipway.universe.discovery.operation.NodeOperation;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The operations {@code may-stop} and {@code in-sync}, which plans run before and after each restart, and {@code
 * may-replace}, which comes before the replacement of a node. They fail while there is an obstacle, and are
 * repeated.
 *
 * @param self this node, as {@code address:storage port}
 * @param data its data folder
 */
public record RestartOperations(StorageService storage, Peers peers, String self, File data) {
    /** All, by name. */
    public Map<String, NodeOperation> all() {
        return Map.of(
                "may-stop", (parameters, progress) -> mayStop(),
                "in-sync", (parameters, progress) -> inSync(),
                "may-replace", (parameters, progress) -> mayReplace());
    }

    private String mayStop() {
        require(RestartGate.stopObstacles(RestartGate.View.of(storage)));
        return "all other nodes serve";
    }

    private String inSync() throws InterruptedException {
        Duration uptime = Duration.ofMillis(ManagementFactory.getRuntimeMXBean().getUptime());
        require(RestartGate.returnObstacles(
                self, NodeReport.of(storage, data), storage.servesClients(), peers.reports(), uptime));
        return "all nodes see this node as up";
    }

    /** Whether the data of another node has copies on others. */
    private String mayReplace() {
        require(SingleReplicas.obstacles(storage.replication()));
        require(RepairMark.in(data.toPath()).listed().stream()
                .map(keyspace -> "the new replicas of the keyspace " + keyspace + " are empty until the plan 'repair'"
                        + " has run")
                .toList());
        return "all keyspaces have several replicas";
    }

    private static void require(List<String> obstacles) {
        if (!obstacles.isEmpty()) {
            throw new IllegalStateException(String.join("; ", obstacles));
        }
    }
}
