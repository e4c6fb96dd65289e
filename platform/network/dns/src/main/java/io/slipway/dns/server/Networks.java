package io.slipway.dns.server;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.xbill.DNS.Address;

/** Kinds of addresses. */
final class Networks {
    private static final List<Network> PRIVATE =
            parse(List.of("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "fc00::/7"));

    private Networks() {}

    record Network(BigInteger prefix, int bytes, int hostBits) {
        boolean contains(InetAddress address) {
            byte[] other = address.getAddress();
            return other.length == bytes
                    && new BigInteger(1, other).shiftRight(hostBits).equals(prefix);
        }
    }

    /** @throws IllegalArgumentException unless each is an address, with or without {@code /bits} */
    static List<Network> parse(List<String> texts) {
        return texts.stream()
                .map(text -> {
                    String[] parts = text.split("/", 2);
                    byte[] bytes = address(parts[0]).getAddress();
                    int hostBits =
                            parts.length == 1 ? 0 : Math.max(0, bytes.length * Byte.SIZE - Integer.parseInt(parts[1]));
                    return new Network(new BigInteger(1, bytes).shiftRight(hostBits), bytes.length, hostBits);
                })
                .toList();
    }

    /** Never asks a resolver. */
    static InetAddress address(String text) {
        try {
            return Address.getByAddress(text);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("'" + text + "' is not an IP address", e);
        }
    }

    static boolean isLocal(InetAddress address) {
        return address.isLoopbackAddress() || address.isLinkLocalAddress() || address.isAnyLocalAddress();
    }

    static boolean isPrivate(InetAddress address) {
        return isLocal(address) || PRIVATE.stream().anyMatch(network -> network.contains(address));
    }
}
