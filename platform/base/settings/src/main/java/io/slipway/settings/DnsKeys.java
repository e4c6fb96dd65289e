package io.slipway.settings;

import io.slipway.runtime.config.Setting;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The settings of the DNS server of masters and agents. */
public final class DnsKeys {
    private static final int PORT_MAX = 65_535;
    private static final String V4 = "(?:(?:25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])(?:\\.(?=[0-9])|$)){4}";
    private static final Pattern SERVER = Pattern.compile("([^#]+)(?:#([1-9][0-9]{0,4}))?");
    static final Pattern NETWORK = Pattern.compile("([^/]+)(?:/([0-9]{1,3}))?");

    public static final Setting<Optional<Boolean>> ON = Setting.flag(
                    "dns",
                    "Whether this process serves the cluster's names over DNS, which has no login."
                            + " By default it does, unless `tls-folder` is set.")
            .optional();

    public static final Setting<Integer> PORT = Setting.number(
                    "dns-port",
                    0,
                    PORT_MAX,
                    "Port for DNS. If it is in use or not permitted, 61053 or any other is taken; the log says which.")
            .or("53");

    public static final Setting<List<String>> UPSTREAM = Setting.of(
                    "dns-upstream",
                    "an IP address, with a port as 10.0.0.2#5353",
                    text -> address(text, SERVER, PORT_MAX, PORT_MAX),
                    "Servers for names outside the cluster. Default: those of this machine.")
            .or("")
            .list();

    public static final Setting<List<String>> CLIENTS = Setting.of(
                    "dns-clients",
                    "a network such as 203.0.113.0/24",
                    text -> address(text, NETWORK, 32, 128),
                    "Networks that may look up any name, as nodes and containers may. Other private networks only get"
                            + " the cluster's names.")
            .or("")
            .list();

    public static final Setting<Rebinding> REBINDING = Setting.choice(
                    "dns-rebinding",
                    Rebinding.class,
                    "Addresses that names outside the cluster must not have."
                            + " local: loopback and link-local; private: also those of private networks.")
            .or("local");

    public static final Setting<List<String>> TRUSTED = Setting.of(
                    "dns-trusted-domains",
                    "a domain such as corp.example",
                    text -> Setting.require(text, text.matches("[A-Za-z0-9_-]+(\\.[A-Za-z0-9_-]+)*\\.?")),
                    "Domains to which `dns-rebinding` does not apply, beside the search domains of this machine.")
            .or("internal,localhost")
            .list();

    /** Only for agents. */
    public static final Setting<List<String>> CONTAINERS = Setting.of(
                    "container-dns",
                    "an IP address",
                    text -> Setting.require(text, isAddress(text)),
                    "Name servers for containers with a network of their own. Default: those that the engine chooses.")
            .or("")
            .list();

    /** What {@link #REBINDING} protects. */
    public enum Rebinding {
        /** Nothing. */
        OFF,
        /** This machine and its link. */
        LOCAL,
        /** Also private networks. */
        PRIVATE
    }

    private DnsKeys() {}

    /** An address, and perhaps a number up to the limit for its family. */
    static String address(String text, Pattern form, int maxV4, int maxV6) {
        Matcher parts = form.matcher(text);
        return Setting.require(
                text,
                parts.matches()
                        && isAddress(parts.group(1))
                        && (parts.group(2) == null
                                || Integer.parseInt(parts.group(2)) <= (text.contains(":") ? maxV6 : maxV4)));
    }

    static boolean isAddress(String text) {
        if (!text.matches("[0-9a-fA-F.]*:[0-9a-fA-F:.]*")) {
            return text.matches(V4);
        }
        try {
            return new URI("dns://[" + text + "]").getHost() != null;
        } catch (URISyntaxException e) {
            return false;
        }
    }
}
