package io.slipway.universe.cassandra;

import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Pause;
import io.slipway.universe.cassandra.beans.StorageService;
import io.slipway.universe.cassandra.cluster.CleanupMark;
import io.slipway.universe.cassandra.cluster.CleanupTurn;
import io.slipway.universe.cassandra.cluster.KeyspaceReplicas;
import io.slipway.universe.cassandra.cluster.Peers;
import io.slipway.universe.cassandra.cluster.RepairMark;
import io.slipway.universe.cassandra.cluster.RepairNeed;
import io.slipway.universe.cassandra.cluster.RestartGate;
import io.slipway.universe.discovery.AppState;
import io.slipway.universe.discovery.DiscoveryException;
import io.slipway.universe.discovery.operation.NodeOperation;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a node does by itself once it has joined: it cleans up after others have joined or left, notices when a repair
 * is needed, and warns every day of nodes that automatic repair does not reach. Runs on one thread.
 *
 * @param cleanup the operation for all keyspaces
 * @param data the persistent data folder
 */
record Housekeeping(
        StorageService storage, Peers peers, NodeOperation cleanup, RepairNeed need, Path data, PrintStream log) {
    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final long CHECKS_PER_DAY = Duration.ofDays(1).dividedBy(INTERVAL);

    /** Never returns, unless the thread is interrupted. */
    void run() {
        CleanupMark.in(data).begin(storage.members().values());
        RepairStatus repairs = new RepairStatus(storage, data, Clock.system());
        for (long check = 1; !Thread.currentThread().isInterrupted(); check++) {
            Pause.unlessInterrupted(INTERVAL);
            try {
                lookForMissedRows();
                cleanUpIfDue();
                dropReplicasWithoutNodes();
                if (AutoRepair.isOn() && check % CHECKS_PER_DAY == 0) {
                    repairs.warn(log);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException e) {
                log.println("WARN the regular check of this node failed and will be repeated: " + e.getMessage());
            }
        }
    }

    private void lookForMissedRows() throws InterruptedException {
        Set<String> members = storage.members().keySet();
        List<String> down =
                storage.unreachable().stream().filter(members::contains).toList();
        need.down(down, Clock.system().now());
        try {
            if (down.isEmpty()) {
                need.reported(members.size() == 1 ? List.of() : peers.reports().values());
            }
        } catch (DiscoveryException e) {
            // A node is starting. What the others said last stays in force.
        }
    }

    private void dropReplicasWithoutNodes() {
        int members = storage.members().size();
        if (members < 3
                && storage.changing().isEmpty()
                && peers.app().get().map(AppState::target).orElse(0) == members) {
            new KeyspaceReplicas(storage, RepairMark.in(data)).shrinkTo(members);
        }
    }

    private void cleanUpIfDue() throws InterruptedException {
        CleanupMark mark = CleanupMark.in(data);
        Collection<String> members = List.copyOf(storage.members().values());
        if (!mark.isDue(members)) {
            return;
        }
        int target = peers.app().get().map(AppState::target).orElse(Integer.MAX_VALUE);
        if (CleanupTurn.isNow(peers.index(), RestartGate.View.of(storage), target, peers.reports())) {
            log.println("nodes have joined: deleting the rows that moved to them");
            log.println(cleanup.run(Map.of(), (done, total, unit) -> {}));
            mark.save(members);
        }
    }
}
