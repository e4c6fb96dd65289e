package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests the test hosts: they are new, isolated from each other, and completely removed afterwards. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.DEBOOTSTRAP, Need.SSH})
@SystemTest(part = Part.INSTALLER, shares = "release-and-hosts")
@LongTest(guards = {"testing", "installer"})
class HostsTest {
    @Test
    void hostsAreNewAndLeaveNothingBehind() {
        String name;
        String subnet;
        String folder;
        try (HostSite site = new HostSite()) {
            folder = site.folder("any").getParent().toString();
            List<TestHost> hosts = site.boot("one", "two");
            name = site.name();
            subnet = hosts.get(0).address().replaceAll("[0-9]+$", "");
            assertThat(listing(name, subnet)).contains("process dockerd", "hs" + name + "@", "/sys/fs/cgroup/");
            areMachinesOfTheirOwn(hosts);
            assertThat(hosts.get(0).root("systemctl list-timers --no-legend"))
                    .as("timers, which would change a host during a test")
                    .isEmpty();
            servicesHaveLimits(hosts.get(0));
            survivesACutOfThePower(hosts.get(0));
            clockGoesWrong(hosts.get(1));
        }
        assertThat(listing(name, subnet)).isEmpty();
        assertThat(java.nio.file.Path.of(folder)).doesNotExist();
    }

    private static void areMachinesOfTheirOwn(List<TestHost> hosts) {
        for (String fact : List.of("hostname", "cat /etc/machine-id", "cat /etc/ssh/ssh_host_ed25519_key.pub")) {
            assertThat(hosts.stream().map(host -> host.root(fact).trim()).collect(Collectors.toSet()))
                    .as(fact)
                    .hasSize(hosts.size())
                    .doesNotContain("");
        }
        TestHost one = hosts.get(0);
        assertThat(one.ssh("systemctl is-system-running").out().trim()).isEqualTo("running");
        assertThat(one.ssh("id -u && sudo id -u").out()).isEqualTo("1000\n0\n");
        assertThat(one.ssh("ping -c 1 -W 5 " + hosts.get(1).address()).exitCode())
                .isZero();
        assertThat(one.root("nft add table inet own && nft list tables")).contains("own");
        assertThat(hosts.get(1).root("nft list tables")).doesNotContain("own");
    }

    private static void servicesHaveLimits(TestHost host) {
        String limited = "systemd-run --wait --quiet -p MemoryMax=64M -p MemorySwapMax=0 ";
        assertThat(host.root(limited + "true && echo fits")).isEqualTo("fits\n");
        assertThat(host.root(limited + "sh -c 'head -c 500000000 /dev/zero | tail >/dev/null' || echo killed"))
                .isEqualTo("killed\n");
    }

    private static void survivesACutOfThePower(TestHost host) {
        String id = host.root("cat /etc/machine-id");
        host.root("echo kept >/srv/file && sync");
        host.powerOff();
        assertThat(host.ssh("true").exitCode()).isNotZero();
        host.powerOn();
        assertThat(host.root("cat /etc/machine-id /srv/file")).isEqualTo(id + "kept\n");
    }

    private static void clockGoesWrong(TestHost host) {
        host.setClockOff(600);
        long before = Instant.now().getEpochSecond();
        long there = Long.parseLong(host.ssh("date +%s").out().trim());
        assertThat(there).isBetween(before + 590, Instant.now().getEpochSecond() + 610);
    }

    /**
     * What this machine has of one site: processes, mounts, interfaces, firewall rules, cgroups and named namespaces.
     * They are found by its name, its addresses and its cgroup, because other tests have engines at the same time.
     */
    private static String listing(String name, String subnet) {
        String script = """
    { ps -A -ww -o args= | sed 's/^/process /'
      cat /proc/[0-9]*/cgroup /proc/self/mounts
      ip -o link; ip -o address; ip netns list
      ls -d /sys/fs/cgroup/slipway-hosts-* /sys/fs/cgroup/*/slipway-hosts-*
    } 2>/dev/null | awk '$0 ~ ENVIRON["OWN"]'
    """;
        String own = "(slipway-hosts-|hs)" + name + "([^0-9]|$)";
        return Commands.attempt(List.of("sh", "-c", script), "", Map.of("OWN", own))
                        .orFail()
                + Commands.run("nft", "list", "ruleset")
                        .lines()
                        .filter(rule -> rule.contains(subnet) || rule.contains("table inet own"))
                        .collect(Collectors.joining("\n"));
    }
}
