package io.slipway.agent.container.gateway;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The IPv4 network of a gateway and its containers. The first quarter has the engine, the second the gateway and the
 * containers, and the upper half the addresses that stand in for those of the cluster.
 */
public record Subnet(int base, int bits) {
    /** @throws IllegalArgumentException unless it is a network such as {@code 172.18.0.0/16} that is large enough */
    public static Subnet parse(String text) {
        if (!text.matches("[0-9]{1,3}(\\.[0-9]{1,3}){3}/([89]|1[0-9]|2[0-5])")) {
            throw new IllegalArgumentException("the engine's network is '" + text + "'; expected IPv4 with at least 128"
                    + " addresses. Change its default-address-pools");
        }
        String[] parts = text.split("/", -1);
        return new Subnet(number(parts[0]), Integer.parseInt(parts[1]));
    }

    static int number(String address) {
        return Stream.of(address.split("\\.", -1))
                .mapToInt(Integer::parseInt)
                .reduce(0, (high, low) -> high << 8 | low);
    }

    boolean contains(String address) {
        return (number(address) & -size()) == base;
    }

    /** The address of the engine's machine. */
    public String engine() {
        return address(1);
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
        return address(size() / 2 - 2);
    }

    /** From which the engine gives addresses to containers. */
    public Subnet containers() {
        return new Subnet(base + size() / 4, bits + 2);
    }

    Subnet standIns() {
        return new Subnet(base + size() / 2, bits + 1);
    }

    int size() {
        return 1 << (Integer.SIZE - bits);
    }

    String address(int index) {
        return text(base + index);
    }

    static String text(int address) {
        return IntStream.of(24, 16, 8, 0)
                .mapToObj(shift -> String.valueOf((address >>> shift) & 0xff))
                .collect(Collectors.joining("."));
    }

    @Override
    public String toString() {
        return address(0) + "/" + bits;
    }
}
