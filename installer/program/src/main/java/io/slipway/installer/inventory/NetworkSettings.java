package io.slipway.installer.inventory;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Some or all settings of the container network: those of {@code cluster.yaml}, of a cluster, or of a change. Pure.
 *
 * @param mtu of the hosts' network
 * @param ports what happens to a connection from outside the cluster to a task
 * @param openPorts those that are open to the outside on all agents, such as 8443 or 9000-9010
 */
public record NetworkSettings(
        Optional<Boolean> on,
        Optional<String> range,
        Optional<Integer> mtu,
        Optional<Boolean> wireguard,
        Optional<Teams> teams,
        Optional<Teams> ports,
        Optional<List<String>> openPorts) {
    /** No setting. */
    public static final NetworkSettings NONE = new NetworkSettings(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());

    /** The UDP port of the tunnel between agents. */
    public static final int VXLAN_PORT = 4799;

    /** The UDP port that replaces it with WireGuard. */
    public static final int WIREGUARD_PORT = 4798;

    /** The lowest MTU of the hosts' network that the tunnel accepts. */
    public static final int LEAST_MTU = 1280;

    /** What happens to a connection from one team to another, or from outside to a task. */
    public enum Teams {
        /** It is allowed. */
        OPEN,
        /** It is allowed and reported. */
        REPORT,
        /** It is refused. */
        CLOSED;

        /** Reads a {@link #text}. */
        public static Teams of(String text) {
            return valueOf(text.toUpperCase(Locale.ROOT));
        }

        /** The word in {@code cluster.yaml} and in the API. */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Whether they switch the network on. */
    public boolean isOn() {
        return on.orElse(false);
    }

    /** Whether they encrypt the tunnel. */
    public boolean usesWireguard() {
        return wireguard.orElse(false);
    }

    /** Whether they report or refuse connections between teams. */
    public boolean separatesTeams() {
        return teams.filter(value -> value != Teams.OPEN).isPresent();
    }

    /** The same with the network on or off. */
    public NetworkSettings switched(boolean value) {
        return new NetworkSettings(Optional.of(value), range, mtu, wireguard, teams, ports, openPorts);
    }

    /** The same with another setting for teams, or without one. */
    public NetworkSettings withTeams(Optional<Teams> value) {
        return new NetworkSettings(on, range, mtu, wireguard, value, ports, openPorts);
    }

    /** The same with another setting for ports, or without one. */
    public NetworkSettings withPorts(Optional<Teams> value) {
        return new NetworkSettings(on, range, mtu, wireguard, teams, value, openPorts);
    }

    /** The same with another tunnel. */
    public NetworkSettings withTunnel(
            Optional<String> otherRange, Optional<Integer> otherMtu, Optional<Boolean> encrypted) {
        return new NetworkSettings(on, otherRange, otherMtu, encrypted, teams, ports, openPorts);
    }

    /** Only those that say who may connect. */
    public NetworkSettings filter() {
        return without(new NetworkSettings(on, range, mtu, wireguard, NONE.teams, NONE.ports, NONE.openPorts));
    }

    /** These settings, and of the others those that are missing here. */
    public NetworkSettings or(NetworkSettings other) {
        return new NetworkSettings(
                on.or(other::on),
                range.or(other::range),
                mtu.or(other::mtu),
                wireguard.or(other::wireguard),
                teams.or(other::teams),
                ports.or(other::ports),
                openPorts.or(other::openPorts));
    }

    /** Those of these settings that differ from the others. */
    public NetworkSettings without(NetworkSettings other) {
        return new NetworkSettings(
                unless(on, other.on),
                unless(range, other.range),
                unless(mtu, other.mtu),
                unless(wireguard, other.wireguard),
                unless(teams, other.teams),
                unless(ports, other.ports),
                unless(openPorts, other.openPorts));
    }

    private static <T> Optional<T> unless(Optional<T> value, Optional<T> same) {
        return value.equals(same) ? Optional.empty() : value;
    }

    /** The settings as lines of {@code cluster.yaml}. */
    public List<String> lines() {
        return Stream.of(
                        line(Key.NETWORK, on),
                        line(Key.NETWORK_RANGE, range),
                        line(Key.NETWORK_MTU, mtu),
                        line(Key.NETWORK_WIREGUARD, wireguard),
                        line(Key.NETWORK_TEAMS, teams.map(Teams::text)),
                        line(Key.NETWORK_PORTS, ports.map(Teams::text)),
                        line(Key.OPEN_PORTS, openPorts))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<String> line(Key key, Optional<?> value) {
        return value.map(one -> key.text() + ": " + one);
    }
}
