package io.slipway.universe.edge;

import io.slipway.runtime.text.IpNetworks;
import io.slipway.universe.edge.floating.FloatingAddress;
import io.slipway.universe.edge.haproxy.Front;
import io.slipway.universe.edge.haproxy.Settings;
import io.slipway.universe.edge.tls.Acme;
import io.slipway.universe.edge.tls.Lego;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The options of the package and the facts about this task, from its variables. The schema has checked their form. */
final class Environment {
    /** Of the task's grace, what is kept for its own end. */
    private static final Duration RESERVE = Duration.ofSeconds(3);

    private Environment() {}

    static String get(String name, String otherwise) {
        String value = System.getenv().getOrDefault(name, "");
        return value.isBlank() ? otherwise : value.strip();
    }

    private static List<String> list(String name) {
        return Stream.of(get(name, "").toLowerCase(Locale.ROOT).split("[, ]"))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    static String app() {
        return get("MARATHON_APP_ID", "/edge");
    }

    static String task() {
        return get("MESOS_TASK_ID", "");
    }

    static String password() {
        return get("EDGE_STATUS_PASSWORD", "");
    }

    /** How long the program may take to stop. */
    static Duration stopLimit() {
        return Duration.ofSeconds(Long.parseLong(get("EDGE_STOP_SECONDS", "23")))
                .minus(RESERVE);
    }

    static Front front() {
        List<String> addresses = Settings.addresses(Environment::get);
        return new Front(
                addresses.contains(Front.ALL) && !hasIpv6() ? List.of("*") : addresses,
                Integer.parseInt(get("EDGE_HTTP_PORT", "80")),
                Integer.parseInt(get("EDGE_HTTPS_PORT", "443")),
                List.of(),
                Set.of(),
                "",
                Settings.read(Environment::get));
    }

    private static boolean hasIpv6() {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress("::", 0));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    static Acme.Settings acme() {
        return new Acme.Settings(get("EDGE_ACME_DIRECTORY", ""), get("EDGE_ACME_EMAIL", ""));
    }

    static Lego.Settings dns() {
        return new Lego.Settings(
                get("EDGE_DNS_PROVIDER", ""),
                list("EDGE_DNS_DOMAINS"),
                list("EDGE_DNS_RESOLVERS"),
                Boolean.parseBoolean(get("EDGE_DNS_ASK_AUTHORITIES", "true")),
                get("EDGE_ACME_CA", ""));
    }

    /**
     * Empty without a floating address.
     *
     * @throws IOException if the options do not fit together
     */
    static Optional<FloatingAddress.Setting> floating(Front front) throws IOException {
        String four = get("EDGE_FLOATING_ADDRESS", "");
        String six = get("EDGE_FLOATING_ADDRESS6", "");
        if (four.isEmpty() && six.isEmpty()) {
            return Optional.empty();
        } else if (four.isEmpty()) {
            throw new IOException("the option floating.address6 needs floating.address");
        } else if (six.isEmpty() ? !front.listensEverywhere() : !front.address().equals(Front.ALL)) {
            throw new IOException("edge does not listen at it; set the option listen.address=all");
        }
        List<String> addresses = new ArrayList<>(List.of(four));
        if (!six.isEmpty()) {
            addresses.add(IpNetworks.plain(six)
                    .orElseThrow(
                            () -> new IOException("floating.address6 is '" + six + "'; expected an IPv6 address")));
        }
        return Optional.of(
                new FloatingAddress.Setting(addresses, get("EDGE_FLOATING_INTERFACE", ""), password(), stopLimit()));
    }
}
