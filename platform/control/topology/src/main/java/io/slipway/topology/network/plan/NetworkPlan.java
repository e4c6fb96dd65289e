package io.slipway.topology.network.plan;

import io.slipway.json.JsonCodec;
import io.slipway.json.JsonForms;
import io.slipway.runtime.text.Cidr;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All that an agent needs beside its own tasks. It names no task, so it changes rarely.
 *
 * @param peers empty when no agent needs a tunnel
 * @param masters their addresses
 * @param masterPort that of the front door
 * @param proxies the ids that reach declared routes
 * @param monitors the ids that reach ports with metrics
 */
public record NetworkPlan(
        NetworkSettings settings,
        List<Peer> peers,
        List<String> masters,
        int masterPort,
        List<Party> parties,
        List<Share> shares,
        List<Integer> proxies,
        List<Integer> monitors) {
    /** That of a cluster without the network. */
    public static final NetworkPlan OFF =
            new NetworkPlan(NetworkSettings.OFF, List.of(), List.of(), 0, List.of(), List.of(), List.of(), List.of());
    /** Where agents ask for it. */
    public static final String PATH = "/slipway/v1/network/plan";
    /** Reads and writes the types of this package. */
    public static final JsonCodec JSON = new JsonCodec(
            JsonForms.text(Cidr.class, Cidr::parse),
            JsonForms.as(TeamMode.class, String.class, TeamMode::word, TeamMode::of));

    private static final int SSH = 22;
    private static final int DNS = 53;

    /** An answer of the leader. It has no plan if the agent has that version already. */
    public record Page(String version, Optional<NetworkPlan> plan) {}

    /** Checks what becomes a part of scripts. */
    public NetworkPlan {
        masters = masters.stream().map(Cidr::checked).toList();
    }

    /** Returns the agent with this host name. */
    public Optional<Peer> peer(String host) {
        return peers.stream().filter(peer -> peer.host().equals(host)).findFirst();
    }

    /** Returns the party to which a path or a top-level name belongs. */
    public Optional<Party> party(String path) {
        String name = path.replaceFirst("^/", "").split("/", 2)[0];
        return parties.stream().filter(party -> party.name().equals(name)).findFirst();
    }

    /** Returns the id of the team to which a path belongs; 0 without one. */
    public int teamOf(String path) {
        return party(path).filter(Party::team).map(Party::id).orElse(0);
    }

    /** Returns the party with this id. */
    public Optional<Party> party(int id) {
        return parties.stream().filter(party -> party.id() == id).findFirst();
    }

    /** Returns the name that a share needs in order to admit this sender. */
    public String guestName(int id) {
        return party(id).map(Party::name).orElse(id == Party.OPERATOR ? Share.ALL : Share.OUTSIDE);
    }

    /** Returns the ports of hosts that are never filtered and never use the tunnel. */
    public Set<Integer> controlPorts() {
        return Stream.concat(Stream.of(SSH, DNS, masterPort), peers.stream().map(Peer::port))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
