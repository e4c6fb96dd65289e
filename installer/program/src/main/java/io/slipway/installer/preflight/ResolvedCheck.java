package io.slipway.installer.preflight;

import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import java.util.List;

/**
 * With {@code dns: true} the cluster's servers become the global ones of systemd-resolved. They offer neither TLS nor
 * DNSSEC, so a host that insists on one of these would lose its names. Pure.
 */
final class ResolvedCheck {
    private ResolvedCheck() {}

    static List<Finding> of(HostSpec host, Facts facts, Inventory inventory) {
        if (!inventory.dns()) {
            return List.of();
        }
        return facts.all("resolved-requires").stream()
                .map(setting -> new Finding(
                        host.address(),
                        "systemd-resolved",
                        Severity.ERROR,
                        setting + "=yes",
                        "accepts plain answers of the cluster's DNS",
                        "set " + setting + "=no in /etc/systemd/resolved.conf and restart systemd-resolved,"
                                + " or set 'dns: false' in cluster.yaml"))
                .toList();
    }
}
