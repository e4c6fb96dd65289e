package io.slipway.topology.network.plan;

import io.slipway.runtime.format.Since;
import io.slipway.runtime.text.Cidr;
import java.util.List;
import java.util.Optional;

/**
 * What an admin has chosen.
 *
 * @param containers whether new containers get an address
 * @param mtu of the network between the hosts
 * @param trusted machines that count as nodes, such as a load balancer
 * @param outside empty until an admin has chosen
 */
public record NetworkSettings(
        boolean containers,
        TeamMode teams,
        Cidr range,
        int mtu,
        boolean wireguard,
        List<Cidr> trusted,

        @Since(level = 5, feature = "closing or opening ports to machines outside")
        Optional<Outside> outside) {
    /** Those of a cluster that has never had the network. */
    public static final NetworkSettings OFF = new NetworkSettings(
            false, TeamMode.OPEN, Cidr.parse("10.200.0.0/14"), 1500, false, List.of(), Optional.empty());

    private static final int VXLAN_BYTES = 50;
    private static final int WIREGUARD_BYTES = 60;

    /** Returns the largest packet that carries the tunnel. */
    public int outerMtu() {
        return wireguard ? mtu - WIREGUARD_BYTES : mtu;
    }

    /** Returns the largest packet of a container. */
    public int innerMtu() {
        return outerMtu() - VXLAN_BYTES;
    }

    /** Returns a copy with other switches. */
    public NetworkSettings with(boolean on, TeamMode mode) {
        return new NetworkSettings(on, mode, range, mtu, wireguard, trusted, outside);
    }

    /** Returns a copy with another choice for machines outside. */
    public NetworkSettings with(Optional<Outside> other) {
        return new NetworkSettings(containers, teams, range, mtu, wireguard, trusted, other);
    }

    /** Returns what holds for machines outside. Without the network, agents have no filter. */
    public Outside ports() {
        Outside chosen = outside.orElse(Outside.WATCHED);
        return containers ? chosen : new Outside(TeamMode.OPEN, chosen.open());
    }
}
