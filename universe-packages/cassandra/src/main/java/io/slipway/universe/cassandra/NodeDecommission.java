package io.slipway.universe.cassandra;

import io.slipway.client.ClientException;
import io.slipway.universe.cassandra.beans.Tables;
import io.slipway.universe.cassandra.cluster.KeyspaceReplicas;
import io.slipway.universe.cassandra.cluster.LeaveGate;
import io.slipway.universe.cassandra.cluster.NodeReport;
import io.slipway.universe.cassandra.cluster.Peers;
import io.slipway.universe.cassandra.cluster.RepairMark;
import io.slipway.universe.cassandra.maintenance.Maintenance;
import io.slipway.universe.discovery.DiscoveryException;
import io.slipway.universe.discovery.shutdown.Decommissioner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decommissions a Cassandra node: streams its data to the others, if they have room for it, and marks the local copy as
 * obsolete.
 */
record NodeDecommission(CassandraMBeans cassandra, Peers peers, Path data) implements Decommissioner {
    @Override
    public Optional<String> decommission() {
        try {
            String mode = cassandra.storage().mode();
            if (mode.equals("STARTING") || mode.equals("JOINING")) {
                return Optional.empty(); // it has no data yet that the others lack
            }
            if (!mode.equals("DECOMMISSIONED")) {
                Map<Integer, NodeReport> others = peers.reports();
                List<String> obstacles = LeaveGate.obstacles(cassandra.storage().dataBytes(), others);
                if (!obstacles.isEmpty()) {
                    return Optional.of(String.join("; ", obstacles));
                }
                if (!others.isEmpty()
                        && new KeyspaceReplicas(cassandra.storage(), RepairMark.in(data)).anyIsOnEveryNode()) {
                    new Maintenance(
                                    cassandra.storage(),
                                    new Tables(cassandra.storage().beans()),
                                    data.toFile()::getUsableSpace)
                            .repairOwnRanges((done, total, unit) -> {});
                }
                cassandra.decommission();
            }
            DataMarkers.left(data);
            return Optional.empty();
        } catch (IllegalStateException | IOException | DiscoveryException | ClientException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("interrupted");
        }
    }
}
