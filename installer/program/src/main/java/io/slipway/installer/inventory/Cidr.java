package io.slipway.installer.inventory;

import java.util.Optional;
import java.util.stream.Stream;

/** A network of IPv4 addresses. Pure. */
public record Cidr(long address, int prefix) {
    private static final int BITS = 32;

    /** Reads a network such as {@code 10.0.0.0/8}, or a single address. */
    public static Optional<Cidr> parse(String text) {
        String[] parts = text.split("/", 2);
        if (!Addresses.isIpv4(parts[0]) || (parts.length == 2 && !parts[1].matches("3[0-2]|[12]?[0-9]"))) {
            return Optional.empty();
        }
        long address =
                Stream.of(parts[0].split("\\.")).mapToLong(Long::parseLong).reduce(0, (high, low) -> high * 256 + low);
        return Optional.of(new Cidr(address, parts.length == 2 ? Integer.parseInt(parts[1]) : BITS));
    }

    /** Whether the two have an address in common. */
    public boolean overlaps(Cidr other) {
        return ((address ^ other.address) >> (BITS - Math.min(prefix, other.prefix))) == 0;
    }

    /** Whether it is written with its first address. */
    boolean isAligned() {
        return address % (1L << (BITS - prefix)) == 0;
    }
}
