package io.slipway.installer.inventory;

import io.slipway.runtime.text.Cidr;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Validates host names and addresses. */
public final class Addresses {
    private static final String LABEL = "[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?";
    private static final Pattern NAME = Pattern.compile("(?=.{1,253}$)" + LABEL + "(\\." + LABEL + ")*");
    private static final Pattern NUMBERS = Pattern.compile("[0-9]+(\\.[0-9-]+)+");
    private static final Pattern RANGE = Pattern.compile(".*[\\[{*].*|[0-9.]+[-/][0-9.]+");
    private static final Pattern PORT = Pattern.compile("([^:]+):([0-9]{1,5})");
    private static final Pattern USER = Pattern.compile("([A-Za-z_][A-Za-z0-9_.-]*)@([^@]+)");
    private static final Pattern ZEROS = Pattern.compile("(^|\\.)0[0-9]");
    private static final Pattern IPV6 = Pattern.compile("[0-9A-Fa-f]{0,4}(:[0-9A-Fa-f]{0,4}){2,7}");

    private Addresses() {}

    /** Whether this is a host name or an IPv4 address. */
    static boolean isHost(String text) {
        return Cidr.isAddress(text)
                || (NAME.matcher(text).matches() && !NUMBERS.matcher(text).matches());
    }

    /** For a text that is not {@link #isHost}: the probable mistake and how to correct it. */
    static String hint(String text) {
        Matcher port = PORT.matcher(text);
        if (port.matches() && isHost(port.group(1))) {
            return "; for another SSH port write {address: " + port.group(1) + ", ssh-port: " + port.group(2) + "}";
        }
        Matcher user = USER.matcher(text);
        if (user.matches() && isHost(user.group(2))) {
            return "; for another user write {address: " + user.group(2) + ", ssh-user: " + user.group(1) + "}";
        }
        if (ZEROS.matcher(text).find() && Cidr.isAddress(text.replaceAll("(^|\\.)0+(?=[0-9])", "$1"))) {
            return "; remove the leading zeros, which programs interpret differently";
        }
        if (text.matches("\\S+([\\s;]+\\S+)+")) {
            return "; separate several values with commas";
        }
        return RANGE.matcher(text).matches() ? "; ranges are not supported: list every host" : "";
    }

    /** Whether this is an IP address. */
    static boolean isIp(String text) {
        return Cidr.isAddress(text) || isIpv6(text);
    }

    /** Whether this is an IPv6 address. */
    static boolean isIpv6(String text) {
        return IPV6.matcher(text).matches();
    }

    /** Whether it is an IPv4 address outside the ranges for private networks, loopback, links and tests. */
    public static boolean isPublic(String text) {
        return Cidr.isAddress(text)
                && Stream.of(
                                "10.0.0.0/8",
                                "100.64.0.0/10",
                                "127.0.0.0/8",
                                "169.254.0.0/16",
                                "172.16.0.0/12",
                                "192.168.0.0/16",
                                "198.18.0.0/15")
                        .noneMatch(range -> Cidr.of(range).contains(text));
    }
}
