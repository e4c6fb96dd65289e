package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the installer makes of closed ports, small packets, used addresses and missing programs on real hosts. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.DEBOOTSTRAP, Need.SSH})
@LongTest(guards = {"installer", "topology"})
@SystemTest(part = Part.INSTALLER, shares = "release-and-hosts")
class InstallNetworkChecksTest {
    private final HostSite site = HostSite.shared();
    private final Installer installer = Installer.in(site.folder("checks"));
    private final List<TestHost> hosts = site.boot("first", "second", "third");
    private final TestHost first = hosts.get(0);
    private final TestHost second = hosts.get(1);
    private final TestHost third = hosts.get(2);

    @Test
    void theNetworkIsOnlyUsedWhereItWorks() {
        hosts.forEach(TestHost::compileQuickly);
        first.root("ip route add 10.201.7.0/24 dev eth0");
        second.root("dpkg --purge conntrack");
        PackageFolder.download(site.folder("packages"), second, "conntrack").offerTo(second);
        drop(second, "udp dport { 4798, 4799 }");
        describe(2);
        assertThat(said(1, "deploy")).contains("no packet arrives", "network: false", "nothing was changed");
        describe(2, "network: false");
        said(0, "deploy");

        drop(second, "udp dport 4799 ip length > 1420");
        describe(2, "network: true", "network-teams: closed");
        String resolver = second.root("cat /etc/resolv.conf");
        assertThat(said(0, "deploy"))
                .contains(
                        "installed conntrack",
                        "network-range: 10.232.0.0/14",
                        "network-mtu: 1420",
                        "network-teams: closed");
        assertThat(second.root("cat /etc/slipway/agent.conf")).contains("container-dns = " + second.address());
        assertThat(second.root("cat /etc/resolv.conf")).isEqualTo(resolver);

        aNewAgentIsCheckedFirstAndLeavesNoTrace();
        drop(second, "udp dport 4799 ip length > 1400");
        describe(2);
        assertThat(said(1, "postflight")).contains("packets of 1420 bytes do not reach");
    }

    private void aNewAgentIsCheckedFirstAndLeavesNoTrace() {
        String traces = third.traces();
        describe(3);
        third.root("ip link set eth0 mtu 1300");
        assertThat(said(1, "add-node", third.address()))
                .contains("1420 or more", "nothing was changed")
                .doesNotContain("no packet arrives");
        third.root("ip link set eth0 mtu 1500");
        said(0, "add-node", third.address());
        assertThat(third.root("ip link show slipvx")).contains("mtu 1370");
        said(0, "remove-node", third.address());
        third.assertUnchanged(traces);
    }

    private void describe(int agents, String... keys) {
        installer.hosts(site.key(), List.of(first), hosts.subList(0, agents), List.of());
        installer.add(keys);
    }

    private String said(int exitCode, String... phase) {
        Commands.Outcome outcome = installer.run(phase);
        System.out.println(outcome.said());
        assertThat(outcome.exitCode()).as(outcome.said()).isEqualTo(exitCode);
        return outcome.said();
    }

    private static void drop(TestHost host, String packets) {
        host.root(
                "nft 'add table ip site; flush table ip site; add chain ip site in { type filter hook input priority 0; }; add rule ip site in "
                        + packets + " drop'");
    }
}
