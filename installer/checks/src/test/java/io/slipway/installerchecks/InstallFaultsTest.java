package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Problems of hosts; each is reported with host, cause and remedy. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.DEBOOTSTRAP, Need.SSH})
@SystemTest(part = Part.INSTALLER, shares = "release-and-hosts")
@LongTest(guards = "installer")
class InstallFaultsTest {
    private static final int AGENT_PORT = 5051;

    private final HostSite site = HostSite.shared();

    @Test
    void reportsAllErrorsAndChangesNothing() {
        TestHost[] hosts =
                site.boot("f0", "f1", "f2", "f3", "f4", "f5", "f6", "f7").toArray(TestHost[]::new);
        Installer installer = Installer.in(site.folder("unfit"));
        installer.hosts(site.key(), List.of(hosts[0]), List.of(hosts).subList(1, hosts.length), List.of());
        hosts[1].root("rm ~admin/.ssh/authorized_keys");
        hosts[3].root("rm /etc/sudoers.d/admin");
        hosts[4].root("systemd-run --unit squatter systemd-socket-activate -l " + AGENT_PORT + " sleep 1");
        hosts[5].setClockOff(600);
        hosts[6].root("mount -t tmpfs -o size=16m full /opt");
        hosts[7].root("cat >/etc/machine-id <<'E'\n" + hosts[0].root("cat /etc/machine-id") + "E\n");
        Map<Integer, String> before = IntStream.of(0, 3, 4, 5, 6, 7)
                .boxed()
                .collect(Collectors.toMap(index -> index, index -> hosts[index].traces()));
        hosts[2].powerOff();

        Commands.Outcome outcome = installer.run();

        assertThat(outcome.exitCode()).as(outcome.said()).isEqualTo(1);
        tells(outcome, hosts[1], "ssh", HostSite.USER);
        tells(outcome, hosts[2], "ssh", "the machine is up");
        tells(outcome, hosts[3], "sudo", "sudo");
        tells(outcome, hosts[4], "port " + AGENT_PORT, "");
        tells(outcome, hosts[5], "clock", "ahead");
        tells(outcome, hosts[6], "disk /opt", "16 MiB");
        tells(outcome, hosts[7], "machine-id", hosts[0].address());
        before.forEach((index, traces) -> hosts[index].assertUnchanged(traces));
    }

    /** Checks that a row of the table has these texts: the host, the problem, and the remedy. */
    private static void tells(Commands.Outcome outcome, TestHost host, String check, String more) {
        assertThat(outcome.said().lines().filter(line -> line.startsWith("ERROR")))
                .as(check + " of " + host.name() + " in\n" + outcome.said())
                .anyMatch(line -> line.contains(host.address()) && line.contains(check) && line.contains(more));
    }
}
