package io.slipway.agent.container.gateway;

import java.net.InetSocketAddress;

/** A port at an IPv4 address. */
public record Destination(String address, int port, boolean udp) {
    static Destination parse(String text) {
        String[] parts = text.split("[:/]", -1);
        return new Destination(parts[0], Integer.parseInt(parts[1]), parts[2].equals("udp"));
    }

    Destination at(String other) {
        return new Destination(other, port, udp);
    }

    Destination allPorts() {
        return new Destination(address, 0, false);
    }

    /** Without the protocol. */
    public InetSocketAddress socket() {
        return new InetSocketAddress(address, port);
    }

    @Override
    public String toString() {
        return address + ":" + port + (udp ? "/udp" : "/tcp");
    }
}
