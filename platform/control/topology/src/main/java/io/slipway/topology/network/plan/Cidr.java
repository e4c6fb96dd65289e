package io.slipway.topology.network.plan;

import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** An IPv4 network. Its first address is an unsigned number. */
public record Cidr(long first, int bits) {
    private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
    private static final Pattern ADDRESS = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");
    private static final Pattern FORM = Pattern.compile(ADDRESS + "(/(3[0-2]|[12]?[0-9]))?");

    /**
     * Reads a network, or one address.
     *
     * @throws IllegalArgumentException with a message for users
     */
    public static Cidr parse(String text) {
        if (!FORM.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not an IPv4 network; expected one such as 10.200.0.0/14");
        }
        String[] parts = text.split("[./]", -1);
        long number = Stream.of(parts).limit(4).mapToLong(Long::parseLong).reduce(0, (high, low) -> (high << 8) | low);
        Cidr given = new Cidr(number, parts.length > 4 ? Integer.parseInt(parts[4]) : 32);
        if (number % given.size() != 0) {
            throw new IllegalArgumentException("'" + text + "' is not the first address of its network; write "
                    + new Cidr(number - number % given.size(), given.bits));
        }
        return given;
    }

    /** Returns whether a text is one IPv4 address. */
    public static boolean isAddress(String text) {
        return ADDRESS.matcher(text).matches();
    }

    /** Returns an address that may become a part of a script for the kernel. */
    static String checked(String address) {
        if (!isAddress(address)) {
            throw new IllegalArgumentException("'" + address + "' is not an IPv4 address");
        }
        return address;
    }

    private long size() {
        return 1L << (32 - bits);
    }

    /** Returns whether a text is one of its addresses. */
    public boolean contains(String address) {
        return isAddress(address) && overlaps(parse(address));
    }

    /** Returns whether both have an address in common. */
    public boolean overlaps(Cidr other) {
        return first < other.first + other.size() && other.first < first + size();
    }

    /** Returns the address with this offset. */
    public String address(int offset) {
        long number = first + offset;
        return (number >> 24) + "." + ((number >> 16) & 255) + "." + ((number >> 8) & 255) + "." + (number & 255);
    }

    /** Returns its parts of 256 addresses, in order. */
    public Stream<Cidr> subnets() {
        return LongStream.range(0, size() >> 8).mapToObj(i -> new Cidr(first + (i << 8), 24));
    }

    @Override
    public String toString() {
        return address(0) + "/" + bits;
    }
}
