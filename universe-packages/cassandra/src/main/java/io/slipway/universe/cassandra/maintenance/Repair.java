package io.slipway.universe.cassandra.maintenance;

import io.slipway.runtime.time.Retry;
import io.slipway.universe.cassandra.beans.CassandraException;
import io.slipway.universe.cassandra.beans.MBeans;
import io.slipway.universe.cassandra.beans.StorageService;
import io.slipway.universe.discovery.operation.NodeOperation;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Repairs ranges of this node.
 *
 * @param firstRanges only those of which it is the first replica; run on every node, this repairs each row once
 */
record Repair(MBeans beans, boolean firstRanges) {
    String run(List<String> keyspaces, NodeOperation.Progress progress) throws InterruptedException {
        Map<String, String> options = Map.of(
                "primaryRange", Boolean.toString(firstRanges),
                "incremental", "false",
                "parallelism", "parallel",
                "ignoreUnreplicatedKeyspaces", "true");
        int done = 0;
        for (String keyspace : keyspaces) {
            progress.report(done, keyspaces.size(), "keyspaces");
            // 0: there is nothing to repair, such as with one replica.
            int command = (Integer) beans.call(StorageService.NAME, "repairAsync", keyspace, options);
            if (command != 0) {
                await(keyspace, command);
            }
            done++;
        }
        progress.report(done, done, "keyspaces");
        return "repaired " + (done == 1 ? keyspaces.get(0) : done + " keyspaces");
    }

    private void await(String keyspace, int command) throws InterruptedException {
        try {
            Retry.every(Duration.ofSeconds(1)).await(() -> {
                // Notifications can be lost, the status cannot.
                Object answer = beans.call(StorageService.NAME, "getParentRepairStatus", command);
                List<?> status = answer instanceof List<?> list ? list : List.of();
                String state = status.isEmpty() ? "" : String.valueOf(status.get(0));
                if (state.equals("FAILED")) {
                    throw new CassandraException(
                            "the repair of " + keyspace + " failed: " + status.subList(1, status.size())
                                    + "; see the log of this node, and run it again when all nodes serve",
                            null);
                }
                return state.equals("COMPLETED");
            });
        } catch (InterruptedException e) {
            Object unused = beans.call(StorageService.NAME, "forceTerminateAllRepairSessions");
            throw e;
        }
    }
}
