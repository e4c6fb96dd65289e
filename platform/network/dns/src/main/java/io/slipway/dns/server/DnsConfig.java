package io.slipway.dns.server;

import java.util.List;

/**
 * The settings of a server.
 *
 * @param addresses where it may listen, the preferred one first
 * @param port the preferred one; 0 for any
 * @param upstream the servers for other names, each {@code address} or {@code address#port}; empty for this machine's
 * @param clients networks that may ask for any name, as the cluster's machines may
 * @param trusted domains whose names may have any address
 */
public record DnsConfig(
        List<String> addresses,
        int port,
        List<String> upstream,
        List<String> clients,
        Rebinding rebinding,
        List<String> trusted) {
    /** Copies the lists. */
    public DnsConfig {
        addresses = List.copyOf(addresses);
        upstream = List.copyOf(upstream);
        clients = List.copyOf(clients);
        trusted = List.copyOf(trusted);
    }

    /** The addresses that foreign names must not have, because web pages could then reach them. */
    public enum Rebinding {
        /** None. */
        OFF,
        /** Loopback and link-local ones, such as that of a cloud's metadata. */
        LOCAL,
        /** Also those of private networks. */
        PRIVATE
    }
}
