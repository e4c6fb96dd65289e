package io.slipway.runtime.text;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Addresses and networks of IPv4 and IPv6 as text. Never asks a name server. */
public final class IpNetworks {
    private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])";
    private static final Pattern FOUR = Pattern.compile(OCTET + "(\\." + OCTET + "){3}(/(3[0-2]|[12]?[0-9]))?");
    private static final Pattern SIX =
            Pattern.compile("(\\p{XDigit}{0,4}(?::\\p{XDigit}{0,4}){2,8})(/(?:12[0-8]|1[01][0-9]|[1-9]?[0-9]))?");

    private IpNetworks() {}

    /** An address with or without a prefix length, in a form that other programs accept; empty if it is none. */
    public static Optional<String> plain(String text) {
        Matcher six = SIX.matcher(text);
        if (!six.matches()) {
            return Optional.of(text).filter(FOUR.asMatchPredicate());
        }
        try {
            return InetAddress.getByName("[" + six.group(1) + "]") instanceof Inet6Address address
                    ? Optional.of(address.getHostAddress() + Objects.requireNonNullElse(six.group(2), ""))
                    : Optional.empty();
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }
}
