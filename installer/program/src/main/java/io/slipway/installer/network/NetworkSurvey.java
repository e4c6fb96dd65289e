package io.slipway.installer.network;

import io.slipway.installer.fleet.Fleet;
import io.slipway.installer.host.Shell;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.NetworkSettings;
import io.slipway.installer.preflight.Facts;
import io.slipway.installer.preflight.Finding;
import io.slipway.installer.preflight.Severity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the hosts say about a network with certain settings.
 *
 * @param settings with a range and an MTU
 * @param obstaclesToNames why containers cannot use the cluster's name servers
 */
record NetworkSurvey(NetworkSettings settings, List<Finding> findings, List<Finding> obstaclesToNames) {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int ETHERNET = 1500;

    /**
     * Checks some hosts. Blocks.
     *
     * @param wanted with a range; without an MTU it is measured
     */
    static NetworkSurvey of(Fleet fleet, NetworkChecks checks, Collection<HostSpec> hosts, NetworkSettings wanted) {
        List<HostSpec> agents = hosts.stream().filter(HostSpec::runsTasks).toList();
        int port = wanted.usesWireguard() ? NetworkSettings.WIREGUARD_PORT : NetworkSettings.VXLAN_PORT;
        String script = "wireguard=" + (wanted.usesWireguard() ? "yes" : "") + "\n"
                + Shell.script(NetworkSurvey.class, "abilities.sh");
        Map<HostSpec, Facts> lacks = TunnelPaths.values(fleet.onAll(
                agents, (spec, host) -> Facts.parse(host.run(script, TIMEOUT).out(), 0, 0)));
        List<Finding> findings = new ArrayList<>();
        hosts.forEach(host -> findings.add(checks.range(host, wanted.range().orElseThrow())));
        lacks.forEach((host, lacking) -> findings.addAll(checks.agent(host, lacking, port)));

        TunnelPaths paths = new TunnelPaths(
                fleet,
                checks.inventory().clusterName(),
                checks.facts(),
                port,
                wanted.mtu().orElse(ETHERNET));
        List<TunnelPaths.Link> links = paths.to(agents);
        int least = wanted.mtu().orElse(NetworkSettings.LEAST_MTU);
        int mtu = paths.mtu();
        for (HostSpec agent : agents) {
            List<TunnelPaths.Link> own =
                    links.stream().filter(link -> link.to().equals(agent)).toList();
            own.forEach(link -> findings.add(NetworkChecks.judge(
                    agent,
                    "tunnel from " + link.from(),
                    Optional.of("no packet arrives").filter(any -> link.largest() == 0),
                    "UDP port " + port + " is open between agents",
                    NetworkChecks.FIREWALL)));
            int largest = own.stream()
                    .mapToInt(TunnelPaths.Link::largest)
                    .filter(size -> size > 0)
                    .reduce(paths.ofDevice(agent), Math::min);
            findings.add(new Finding(
                    agent.address(),
                    "network mtu",
                    largest < least ? Severity.ERROR : Severity.OK,
                    String.valueOf(largest),
                    least + " or more",
                    largest < least ? "raise the MTU between the agents, or lower network-mtu" : ""));
            mtu = Math.min(mtu, largest);
        }
        return new NetworkSurvey(
                wanted.withTunnel(wanted.range(), Optional.of(wanted.mtu().orElse(mtu)), wanted.wireguard()),
                findings,
                checks.obstaclesToNames(lacks));
    }
}
