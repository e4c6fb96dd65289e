package io.slipway.agent.container.gateway;

/**
 * A way from a virtual IP to one container on the gateway's network, which the kernel carries.
 *
 * @param from with the port 0, all ports of both protocols
 * @param port the container's; 0 keeps the one that the client asked for
 */
public record Forward(Destination from, String container, int port) {
    /** The open TCP connections of a forward, and all connections since it was added. */
    public record Count(long open, long total) {}

    static Forward parse(String text) {
        String[] parts = text.split(">", -1);
        return new Forward(Destination.parse(parts[0]), parts[1], Integer.parseInt(parts[2]));
    }

    Forward at(String address) {
        return new Forward(from.at(address), container, port);
    }

    @Override
    public String toString() {
        return from + ">" + container + ">" + port;
    }
}
