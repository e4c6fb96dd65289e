package io.slipway.vips.table;

import io.slipway.runtime.text.ClusterDomains;
import io.slipway.runtime.text.ShortNames;
import java.util.List;

/**
 * An address, a protocol and a port that lead to the tasks of one service.
 *
 * @param name in {@link #ZONE}, without it; empty if the label has an address
 * @param protocol {@code tcp} or {@code udp}
 * @param owner the service
 */
public record Vip(String name, String address, String protocol, int port, String owner, List<Backend> backends) {
    /** The zone of their names. */
    public static final String ZONE = ClusterDomains.VIPS;

    /** The protocol of one with the port 0, which leads to all ports of containers. One with a port comes first. */
    public static final String ANY = "any";

    /** How the addresses of names begin. */
    static final String NAMED = "11.";

    /** Copies the list. */
    public Vip {
        backends = List.copyOf(backends);
    }

    /** What clients connect to. */
    public String place() {
        return (name.isEmpty() ? address : name + "." + ZONE) + ":" + (isWhole() ? "*" : String.valueOf(port));
    }

    /** Identifies it in a {@link VipTable}. */
    public String key() {
        return place() + "/" + protocol;
    }

    /** Whether its name is a short name in a group. */
    public boolean isShortName() {
        return name.endsWith(ShortNames.SUFFIX);
    }

    /** Returns whether it has all ports and protocols. */
    public boolean isWhole() {
        return protocol.equals(ANY);
    }

    /** Whether its protocol is UDP. */
    public boolean isUdp() {
        return protocol.equals("udp");
    }

    /** Where a proxy listens for it: for a name, on loopback. */
    public String localAddress() {
        return name.isEmpty() ? address : "127." + address.substring(NAMED.length());
    }

    /**
     * The backends that get new connections. Those that are about to stop are better than none. A short name then leads
     * to whatever runs, as under Compose.
     */
    public List<Backend> serving() {
        List<Backend> ready = in(Backend.State.READY);
        List<Backend> chosen = ready.isEmpty() ? in(Backend.State.STOPPING) : ready;
        return chosen.isEmpty() && isShortName()
                ? backends.stream()
                        .filter(one -> one.state() != Backend.State.STANDBY && one.gate() == 0)
                        .toList()
                : chosen;
    }

    private List<Backend> in(Backend.State state) {
        return backends.stream().filter(backend -> backend.state() == state).toList();
    }

    Vip with(List<Backend> others) {
        return new Vip(name, address, protocol, port, owner, others);
    }
}
