package io.slipway.topology.network.plan;

import io.slipway.resources.PortRange;
import io.slipway.runtime.text.Cidr;
import java.util.List;

/**
 * An agent on the container network.
 *
 * @param port of its API
 * @param key its public key for WireGuard
 * @param taskPorts the ports that it offers to tasks, without the public ones
 */
public record Peer(String host, String address, int port, Cidr subnet, String key, List<PortRange> taskPorts) {
    /** Checks what becomes a part of scripts. */
    public Peer {
        address = Cidr.checked(address);
        if (!key.matches("[A-Za-z0-9+/]{43}=")) {
            throw new IllegalArgumentException("the key of " + host + " is not one of WireGuard");
        }
    }

    /** Returns whether it is a public agent, whose ports are for machines outside. */
    public boolean isPublic() {
        return taskPorts.isEmpty();
    }

    /** Returns the address of its end of the tunnel. */
    public String tunnel() {
        return subnet.address(0);
    }
}
