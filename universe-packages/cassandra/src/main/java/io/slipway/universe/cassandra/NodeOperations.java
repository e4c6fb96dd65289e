package io.slipway.universe.cassandra;

import io.slipway.runtime.time.Clock;
import io.slipway.universe.cassandra.backup.BackupOperations;
import io.slipway.universe.cassandra.beans.StorageService;
import io.slipway.universe.cassandra.beans.Tables;
import io.slipway.universe.cassandra.cluster.KeyspaceReplicas;
import io.slipway.universe.cassandra.cluster.Peers;
import io.slipway.universe.cassandra.cluster.RepairMark;
import io.slipway.universe.cassandra.cluster.RepairNeed;
import io.slipway.universe.cassandra.cluster.RestartOperations;
import io.slipway.universe.cassandra.cluster.Warnings;
import io.slipway.universe.cassandra.maintenance.Maintenance;
import io.slipway.universe.discovery.operation.NodeOperation;
import io.slipway.universe.discovery.operation.OnceServing;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * Everything that plans can run on this node.
 *
 * @param data the persistent data folder
 */
record NodeOperations(StorageService storage, Peers peers, CqlProbe probe, Path data, RepairNeed need) {
    Map<String, NodeOperation> all(NodeSettings node, Map<String, String> environment) {
        String self = Membership.address(node.host()) + ":" + node.storagePort();
        Map<String, NodeOperation> all = new TreeMap<>();
        Tables tables = new Tables(storage.beans());
        Maintenance maintenance = new Maintenance(storage, tables, data.toFile()::getUsableSpace);
        all.putAll(maintenance.all());
        all.putAll(new BackupOperations(
                        new LocalDatabase(storage, tables, maintenance, Clock.system()),
                        new BackupSettings(environment, node.appId(), data),
                        node.appId(),
                        peers,
                        data)
                .all());
        RepairStatus repairs = new RepairStatus(storage, data, Clock.system());
        all.put("repair-status", (parameters, progress) -> repairs.run(parameters));
        KeyspaceReplicas replicas = new KeyspaceReplicas(storage, RepairMark.in(data));
        all.putAll(replicas.all());
        all.computeIfPresent("repair", (name, repair) -> need.endedBy(repair));
        all.replaceAll((name, operation) -> new OnceServing(() -> probe.get().isEmpty(), operation));
        all.put("show-warnings", (parameters, progress) -> new Warnings(node.appId(), replicas, peers, need).report());
        all.putAll(new RestartOperations(storage, peers, self, data.toFile()).all());
        return all;
    }
}
