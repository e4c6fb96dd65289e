package io.slipway.runtime.web;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The hosts that are accessed without a proxy, with the syntax of {@code no_proxy} in curl and Go: names including
 * their subdomains, addresses, networks such as {@code 10.0.0.0/8} for hosts given by address, and {@code *}.
 * Immutable.
 */
final class NoProxy {
    private static final Pattern LITERAL = Pattern.compile("[0-9.]+|\\[?[0-9a-f:]*:[0-9a-f:.]*]?");

    private final List<String> parts;

    NoProxy(String list) {
        this.parts = Arrays.stream(list.toLowerCase(Locale.ROOT).split("[,\\s]+"))
                .filter(part -> !part.isEmpty())
                .toList();
    }

    boolean names(String host) {
        return parts.stream().anyMatch(part -> part.equals("*") || fits(part, host));
    }

    private static boolean fits(String part, String host) {
        int slash = part.indexOf('/');
        if (slash > 0) {
            return LITERAL.matcher(host).matches()
                    && LITERAL.matcher(part.substring(0, slash)).matches()
                    && inNetwork(part.substring(0, slash), part.substring(slash + 1), host);
        }
        String name = part.startsWith("*.") ? part.substring(1) : part;
        return ("." + host).endsWith(name.startsWith(".") ? name : "." + name);
    }

    /** Parses addresses without a DNS lookup. */
    private static boolean inNetwork(String network, String length, String host) {
        try {
            byte[] base = InetAddress.getByName(network).getAddress();
            byte[] address = InetAddress.getByName(host).getAddress();
            int bits = Integer.parseInt(length);
            if (base.length != address.length || bits < 0 || bits > base.length * 8) {
                return false;
            }
            for (int bit = 0; bit < bits; bit++) {
                int mask = 0x80 >> (bit % 8);
                if ((base[bit / 8] & mask) != (address[bit / 8] & mask)) {
                    return false;
                }
            }
            return true;
        } catch (UnknownHostException | NumberFormatException e) {
            return false;
        }
    }
}
