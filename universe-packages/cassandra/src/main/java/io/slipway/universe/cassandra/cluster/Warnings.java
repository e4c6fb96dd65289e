package io.slipway.universe.cassandra.cluster;

import io.slipway.universe.discovery.AppState;
import io.slipway.universe.discovery.DiscoveryException;
import java.util.Set;

/**
 * The report {@code show-warnings}.
 *
 * @param app the id of this node's app
 */
public record Warnings(String app, KeyspaceReplicas keyspaces, Peers peers, RepairNeed need) {
    /** It asks the other nodes only before it names a plan. */
    public String report() throws InterruptedException {
        boolean settled = remedies().needPlan() && isSettled();
        return remedies().report(settled).toString();
    }

    private Remedies remedies() {
        int nodes = keyspaces.storage().members().size();
        return new Remedies(
                app.replaceFirst("^/", ""),
                need.isDue(),
                nodes,
                keyspaces.replicas(),
                nodes == 1 ? Set.of() : keyspaces.following());
    }

    private boolean isSettled() throws InterruptedException {
        RestartGate.View view = RestartGate.View.of(keyspaces.storage());
        try {
            need.reported(peers.reports().values());
            return RestartGate.stopObstacles(view).isEmpty()
                    && peers.app().get().map(AppState::target).orElse(0) == view.members();
        } catch (DiscoveryException e) {
            return false; // a node is starting
        }
    }
}
