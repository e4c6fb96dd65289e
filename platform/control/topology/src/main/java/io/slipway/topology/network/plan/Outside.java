package io.slipway.topology.network.plan;

import io.slipway.resources.PortRange;
import java.util.List;

/**
 * What machines outside the cluster reach of its tasks.
 *
 * @param mode what happens to their connections to ports that nobody has opened
 * @param open the ports of hosts that an admin has opened on all agents
 */
public record Outside(TeamMode mode, List<PortRange> open) {
    /** Until an admin chooses, agents list whom closing the ports would cut off. */
    public static final Outside WATCHED = new Outside(TeamMode.REPORT, List.of());

    /** Returns whether an admin has opened this port. */
    public boolean opens(int port) {
        return open.stream().anyMatch(range -> range.contains(port));
    }
}
