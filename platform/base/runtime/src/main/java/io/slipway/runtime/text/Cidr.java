package io.slipway.runtime.text;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** An IPv4 network or address. Its first address is an unsigned number. */
public record Cidr(long first, int bits) {
    private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
    private static final Pattern ADDRESS = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");
    private static final Pattern FORM = Pattern.compile(ADDRESS + "(/(3[0-2]|[12]?[0-9]))?");

    /**
     * Reads a network that is written with its first address, or one address.
     *
     * @throws IllegalArgumentException with a message for users
     */
    public static Cidr parse(String text) {
        Cidr given = read(text)
                .orElseThrow(() -> new IllegalArgumentException(
                        "'" + text + "' is not an IPv4 network; expected one such as 10.200.0.0/14"));
        if (!given.isAligned()) {
            throw new IllegalArgumentException("'" + text + "' is not the first address of its network; write "
                    + new Cidr(given.first - given.first % given.size(), given.bits));
        }
        return given;
    }

    /** Reads a network that is written with any of its addresses, or one address. */
    public static Optional<Cidr> read(String text) {
        return Optional.of(text).filter(FORM.asMatchPredicate()).map(Cidr::of);
    }

    /** The same for a text that is known to have that form. It may have leading zeros. */
    public static Cidr of(String text) {
        String[] parts = text.split("[./]", -1);
        long number = Stream.of(parts).limit(4).mapToLong(Long::parseLong).reduce(0, (high, low) -> (high << 8) | low);
        return new Cidr(number, parts.length > 4 ? Integer.parseInt(parts[4]) : 32);
    }

    /** Writes the address in the lowest 32 bits of a number. */
    public static String text(long number) {
        return ((number >> 24) & 255) + "." + ((number >> 16) & 255) + "." + ((number >> 8) & 255) + "."
                + (number & 255);
    }

    /** Returns whether a text is one IPv4 address. */
    public static boolean isAddress(String text) {
        return ADDRESS.matcher(text).matches();
    }

    /** Returns an address that may become a part of a script for the kernel. */
    public static String checked(String address) {
        if (!isAddress(address)) {
            throw new IllegalArgumentException("'" + address + "' is not an IPv4 address");
        }
        return address;
    }

    /** Returns the number of its addresses. */
    public long size() {
        return 1L << (32 - bits);
    }

    /** Returns whether it was written with its first address. */
    public boolean isAligned() {
        return first % size() == 0;
    }

    /** Returns whether a text is one of its addresses. */
    public boolean contains(String address) {
        return isAddress(address) && overlaps(of(address));
    }

    /** Returns whether both have an address in common. */
    public boolean overlaps(Cidr other) {
        return ((first ^ other.first) >> (32 - Math.min(bits, other.bits))) == 0;
    }

    /** Returns the address with this offset. */
    public String address(long offset) {
        return text(first + offset);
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
