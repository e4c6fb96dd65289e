package io.slipway.universe.edge.haproxy;

import java.util.List;

/**
 * What a load balancer has beside its routes.
 *
 * @param address where it listens; {@code *} for all IPv4 addresses
 * @param certificates the names of their files; without any the port for HTTPS stays closed
 * @param thumbprint of the key of its ACME account; empty without one
 */
public record Front(
        String address, int httpPort, int httpsPort, List<String> certificates, String thumbprint, Settings settings) {
    /** With these certificates and this thumbprint. */
    public Front with(List<String> files, String ofAccount) {
        return new Front(address, httpPort, httpsPort, files, ofAccount, settings);
    }

    /** Where clients are redirected to. */
    int publicHttpsPort() {
        return settings.proxies().trusted().isEmpty()
                ? httpsPort
                : settings.proxies().httpsPort();
    }
}
