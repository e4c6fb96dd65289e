package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A colleague takes over a cluster. Then every host is destroyed, and one command brings it back. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.DEBOOTSTRAP, Need.SSH})
@LongTest(guards = {"installer", "backups", "membership", "admission"})
@SystemTest(part = Part.INSTALLER, shares = "release-and-hosts")
class InstallTotalLossTest {
    private final HostSite site = HostSite.shared();
    private final Installer installer = Installer.in(site.folder("first"));
    private final OffSite safe = new OffSite(site.folder("safe"));

    @Test
    void mastersAndAgentsReturnOnFreshHostsAtOldAndNewAddresses() {
        List<TestHost> old = boot("master", "a1", "a2");
        installer.hosts(site.key(), old.subList(0, 1), old.subList(1, 3), List.of());
        installer.run("deploy").orFail();
        SteadyApp.start(UserDoor.logIn(installer, old.get(0)), old.subList(1, 3));
        assertThat(safe.backUp(installer, old.get(0))).contains("is on a master's own disk");
        aColleagueTakesOver(old.get(0));

        site.removeHosts();
        List<TestHost> fresh = boot("master", "a1", "unused", "a3");
        site.host("unused").powerOff();
        List<TestHost> agents = List.of(fresh.get(1), fresh.get(3));
        Installer empty = Installer.in(site.folder("empty"));
        assertThat(safe.recover(
                        empty,
                        "restore",
                        "--agents",
                        agents.get(0).address() + "," + agents.get(1).address()))
                .contains(old.get(1).address() + ", " + old.get(2).address() + " are marked as gone")
                .doesNotContain("has not registered");
        Commands.await(
                "the app to run again",
                Duration.ofMinutes(1),
                () -> agents.stream()
                                .anyMatch(host ->
                                        host.root("pgrep -x sleep || true").isBlank())
                        ? null
                        : true);
        empty.run("backup").orFail();
        assertThat(fresh.get(0).root("ls " + OffSite.LOCATION)).contains(".epoch", ".backup.at-1-");
    }

    private List<TestHost> boot(String... names) {
        List<TestHost> hosts = site.boot(names);
        hosts.forEach(TestHost::compileQuickly);
        return hosts;
    }

    /** The colleague's run is killed, which frees the lock and leaves the first folder stale. */
    private void aColleagueTakesOver(TestHost master) {
        Installer colleague = Installer.in(site.folder("colleague"));
        assertThat(safe.recover(colleague, "take-over")).contains("now manages", "generation 2");
        assertThat(colleague.run("plan").orFail()).contains("All hosts are up to date");
        colleague.killedOnce(
                () -> master.root("cat /var/lib/slipway/installer/generation").startsWith("3 ")
                        && master.root("cat /proc/$(cut -d ' ' -f 1 /var/lib/slipway/installer/holder)/comm")
                                .startsWith("sshd"),
                "deploy");
        assertThat(installer.run("deploy").said()).contains("is stale", "generation 3");
        assertThat(installer.run("take-over", "--key-file", safe.key()).said()).contains("did not end", "now manages");
    }
}
