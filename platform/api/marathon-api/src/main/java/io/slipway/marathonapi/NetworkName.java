package io.slipway.marathonapi;

import io.slipway.runtime.text.DnsLabels;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A name by which clients reach tasks, in the spelling that decides where their requests go. Written as {@code
 * host:shop.example.com}.
 */
public record NetworkName(Kind kind, String value) implements Comparable<NetworkName> {
    /** The maximum length of a name in DNS, and of one that is reserved. */
    public static final int LENGTH_MAX = 253;

    private static final String DOMAIN = "[a-z0-9_-]+(\\.[a-z0-9_-]+)*";

    /** What resolves a name. */
    public enum Kind {
        /** A virtual host of the load balancers, with all its paths. */
        HOST("host", "\\*|(\\*\\.)?" + DOMAIN, "shop.example.com or *.shop.example.com, without port and path"),
        /** A service port of the load balancers. */
        PORT("service port", "[1-9][0-9]{0,4}", "5432"),
        /** The name or address of a virtual IP, with all its ports. */
        VIP("VIP", "[a-z0-9_./-]*[a-z0-9]/?", "/cart or 203.0.113.7, without a port"),
        /** A name below {@code /service/} at the front door, with all names below it. */
        SERVICE("service name", "/?[^\\s/*]+(/[^\\s/*]+)*/?", "jenkins or tools/wiki"),
        /** What stands before {@code .marathon.mesos}. */
        DNS("DNS name", DOMAIN, "cart-shop");

        private final String noun;
        private final Pattern form;
        private final String example;

        Kind(String noun, String form, String example) {
            this.noun = noun;
            this.form = Pattern.compile(form, Pattern.CASE_INSENSITIVE);
            this.example = example;
        }

        /** The name in APIs, records and options. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The name that a text in a definition leads to. */
    public static NetworkName of(Kind kind, String text) {
        return new NetworkName(
                kind,
                switch (kind) {
                    case HOST -> text.toLowerCase(Locale.ROOT).replaceFirst("\\.?([:/].*)?$", "");
                    case PORT -> text.replaceFirst("^0+", "");
                    case VIP -> DnsLabels.dotted(text);
                    case SERVICE -> String.join("/", PathId.parse(text).segments());
                    case DNS -> text.toLowerCase(Locale.ROOT);
                });
    }

    /** @throws IllegalArgumentException says what is expected */
    public static NetworkName parse(String text) {
        for (Kind kind : Kind.values()) {
            if (text.startsWith(kind.word() + ":")) {
                String value = text.substring(kind.word().length() + 1);
                if (value.length() > LENGTH_MAX
                        || !kind.form.matcher(value).matches()
                        || (kind == Kind.PORT && Integer.parseInt(value) > Character.MAX_VALUE)) {
                    throw new IllegalArgumentException(
                            "'" + value + "' is not a " + kind.noun + "; expected one such as " + kind.example);
                }
                return of(kind, value);
            }
        }
        throw new IllegalArgumentException(
                "name '" + text + "': expected host:, port:, vip:, service: or dns: at its beginning");
    }

    /** Whether the other name is this one, a host that this wildcard matches, or a service name below this one. */
    public boolean covers(NetworkName other) {
        return kind == other.kind
                && (value.equals(other.value)
                        || (kind == Kind.HOST && value.startsWith("*") && other.value.endsWith(value.substring(1)))
                        || (kind == Kind.SERVICE && other.value.startsWith(value + "/")));
    }

    /** Whether it stands for many hosts. */
    public boolean isWildcard() {
        return kind == Kind.HOST && value.startsWith("*.");
    }

    /** The wildcard by which load balancers serve this host while no app names it. */
    public NetworkName wildcard() {
        return new NetworkName(kind, value.replaceFirst("^[^.]*", "*"));
    }

    /** Whether one can get requests for the other. Of two service names the front door uses the shorter one. */
    public boolean collidesWith(NetworkName other) {
        return kind == Kind.SERVICE ? covers(other) || other.covers(this) : equals(other);
    }

    /** For messages: {@code the host 'shop.example.com'}. */
    public String inWords() {
        return "the " + kind.noun + " '" + value + "'";
    }

    @Override
    public int compareTo(NetworkName other) {
        return kind == other.kind ? value.compareTo(other.value) : kind.compareTo(other.kind);
    }

    @Override
    public String toString() {
        return kind.word() + ":" + value;
    }
}
