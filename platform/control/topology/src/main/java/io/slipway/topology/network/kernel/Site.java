package io.slipway.topology.network.kernel;

import io.slipway.topology.network.plan.NetworkPlan;
import io.slipway.topology.network.plan.Peer;
import io.slipway.topology.network.plan.TeamMode;
import java.util.List;
import java.util.Map;

/**
 * All that decides the state of an agent's kernel.
 *
 * @param engineCgroups the parents of containers with their inodes; empty if the filter cannot match cgroups
 */
public record Site(NetworkPlan plan, Peer self, List<Resident> residents, Map<String, Long> engineCgroups) {
    /** Returns the other agents. */
    List<Peer> others() {
        return plan.peers().stream()
                .filter(peer -> !peer.address().equals(self.address()))
                .toList();
    }

    TeamMode mode() {
        return plan.settings().teams();
    }

    /** Returns what happens to machines outside at the ports of this agent's tasks. */
    TeamMode ports() {
        return self.isPublic() ? TeamMode.OPEN : plan.settings().ports().mode();
    }

    /** Returns whether any task has a network of its own. */
    public boolean hasContainers() {
        return residents.stream().anyMatch(one -> !one.address().isEmpty());
    }
}
