package io.slipway.agent.container.gateway;

import io.slipway.runtime.text.Cidr;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;

/**
 * The IPv4 network of a gateway and its containers. The first quarter has the engine, the second the gateway and the
 * containers, and the upper half the addresses that stand in for those of the cluster.
 */
public record Subnet(Cidr range) {
    /** @throws IllegalArgumentException unless it is a network such as {@code 172.18.0.0/16} that is large enough */
    public static Subnet parse(String text) {
        if (!text.matches("[0-9]{1,3}(\\.[0-9]{1,3}){3}/([89]|1[0-9]|2[0-5])")) {
            throw new IllegalArgumentException("the engine's network is '" + text + "'; expected IPv4 with at least 128"
                    + " addresses. Change its default-address-pools");
        }
        return new Subnet(Cidr.of(text));
    }

    /** The address of the engine's machine. */
    public String engine() {
        return range.address(1);
    }

    /** Not so if the engine runs in a virtual machine, or without root. Blocks. */
    public boolean isOnThisMachine() {
        try {
            return NetworkInterface.getByInetAddress(InetAddress.getByName(engine())) != null;
        } catch (IOException e) {
            return false;
        }
    }

    /** The address of the gateway's name server: the last for containers, as Podman refuses any outside their range. */
    public String gateway() {
        return range.address(range.size() / 2 - 2);
    }

    /** From which the engine gives addresses to containers. */
    public Cidr containers() {
        return new Cidr(range.first() + range.size() / 4, range.bits() + 2);
    }

    Cidr standIns() {
        return new Cidr(range.first() + range.size() / 2, range.bits() + 1);
    }

    @Override
    public String toString() {
        return range.toString();
    }
}
