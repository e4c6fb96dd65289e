package io.slipway.universe.edge.haproxy;

import io.slipway.universe.edge.route.Route;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a load balancer has beside its routes.
 *
 * @param address where it listens; {@code *} for all IPv4 addresses, and {@link #ALL} for those of IPv6 too
 * @param certificates the names of their files; without any the port for HTTPS stays closed
 * @param certified the hosts in those certificates
 * @param thumbprint of the key of its ACME account; empty without one
 */
public record Front(
        String address,
        int httpPort,
        int httpsPort,
        List<String> certificates,
        Set<String> certified,
        String thumbprint,
        Settings settings) {
    /** As an address. */
    public static final String ALL = "all";

    /** Whether it listens at each address of the machine, in one family or in both. */
    public boolean listensEverywhere() {
        return address.equals("*") || address.equals(ALL);
    }

    /** What follows {@code bind} for a port. A transparent socket still answers from an address that has moved on. */
    List<String> binds(int port) {
        String own = (address.contains(":") ? "[" + address + "]" : address) + ":" + port;
        return (address.equals(ALL) ? Stream.of("*:" + port, "[::]:" + port + " v6only") : Stream.of(own))
                .map(bind -> settings.floats() ? bind + " transparent" : bind)
                .toList();
    }

    /** With these certificates and this thumbprint. */
    public Front with(List<String> files, Set<String> names, String ofAccount) {
        return new Front(address, httpPort, httpsPort, files, names, ofAccount, settings);
    }

    /** The rules of a route that asks for HTTPS whose hosts nothing serves that way. A trusted proxy may end TLS. */
    public List<Route.Rule> uncertified(Route route, List<Route> all) {
        return route.rules().stream()
                .filter(rule -> route.options().toHttps()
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
