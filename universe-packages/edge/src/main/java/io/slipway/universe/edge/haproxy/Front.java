package io.slipway.universe.edge.haproxy;

import io.slipway.universe.edge.route.Route;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a load balancer has beside its routes.
 *
 * @param addresses where it listens; {@code *} for all IPv4 addresses, and {@link #ALL} for those of IPv6 too
 * @param certificates the names of their files; without any the port for HTTPS stays closed
 * @param certified the hosts in those certificates
 * @param thumbprint of the key of its ACME account; empty without one
 */
public record Front(
        List<String> addresses,
        int httpPort,
        int httpsPort,
        List<String> certificates,
        Set<String> certified,
        String thumbprint,
        Settings settings) {
    /** As an address. */
    public static final String ALL = "all";

    /** The first of its addresses. */
    public String address() {
        return addresses.get(0);
    }

    /** Whether it listens at each address of the machine, in one family or in both. */
    public boolean listensEverywhere() {
        return address().equals("*") || address().equals(ALL);
    }

    /** What follows {@code bind} for a port. A transparent socket still answers from an address that has moved on. */
    List<String> binds(int port) {
        Stream<String> own = addresses.stream().map(one -> (one.contains(":") ? "[" + one + "]" : one) + ":" + port);
        return (address().equals(ALL) ? Stream.of("*:" + port, "[::]:" + port + " v6only") : own)
                .map(bind -> settings.floats() ? bind + " transparent" : bind)
                .toList();
    }

    /** With these certificates and this thumbprint. */
    public Front with(List<String> files, Set<String> names, String ofAccount) {
        return new Front(addresses, httpPort, httpsPort, files, names, ofAccount, settings);
    }

    /** Whether a route's clients are sent to HTTPS. A password must not cross a network in plain text. */
    boolean wantsHttps(Route.Options options) {
        return options.toHttps() || (options.login().isPresent() && !settings.local());
    }

    /** Whether nobody can log in to a route: it only has a service port, and nothing in front ends TLS. */
    public boolean locksOut(Route route) {
        return route.options().login().isPresent()
                && !settings.local()
                && route.rules().isEmpty()
                && settings.proxies().trusted().isEmpty();
    }

    /** The rules of a route that asks for HTTPS whose hosts nothing serves that way. A trusted proxy may end TLS. */
    public List<Route.Rule> uncertified(Route route, List<Route> all) {
        return route.rules().stream()
                .filter(rule -> wantsHttps(route.options())
                        && settings.proxies().trusted().isEmpty())
                .filter(rule -> !certified.contains(rule.host()) && !certified.contains("*." + rule.domain()))
                .filter(rule -> !rule.isPassedBy(all))
                .toList();
    }

    /** Where clients are redirected to. */
    int publicHttpsPort() {
        return settings.proxies().trusted().isEmpty()
                ? httpsPort
                : settings.proxies().httpsPort();
    }
}
