package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.runtime.loop.Blocking;
import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Three masters and three agents with little bandwidth: hosts fail during the installation, the cluster is upgraded,
 * and nothing is left after the uninstallation.
 */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.DEBOOTSTRAP, Need.SSH, Need.CHROMIUM})
@LongTest(guards = {"installer", "membership", "replication"})
@SystemTest(part = Part.INSTALLER, shares = "release-and-hosts")
class InstallSeveralMastersTest {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final int NARROW_MEGABITS = 160;

    private final HostSite site = HostSite.shared();
    private final Installer installer = Installer.in(site.folder("several"));

    @Test
    void survivesHostFailuresDuringInstallationAndUpgrade() throws IOException {
        site.boot("m1", "m2", "m3", "a1", "a2", "a3").forEach(TestHost::compileQuickly);
        List<TestHost> masters = Stream.of("m1", "m2", "m3").map(site::host).toList();
        List<TestHost> agents = Stream.of("a1", "a2", "a3").map(site::host).toList();
        installer.hosts(site.key(), masters, agents, List.of());
        Map<TestHost, String> before = new LinkedHashMap<>();
        site.hosts().forEach(host -> before.put(host, host.traces()));

        goesOnWithTheOthersWhenAHostDiesOrIsFull(agents.get(1), agents.get(2));
        isCompletedOnceThatIsRemedied();
        SteadyApp app = SteadyApp.start(UserDoor.logIn(installer, masters.get(1)), agents);
        mastersAreAReleaseAheadOfAgents(masters, agents);
        app.isUntouched();
        mastersAreAReleaseBehindAgents(masters, agents);
        app.isUntouched();
        aLostMasterIsReplaced(masters, agents);
        app.isUntouched();
        installer.run("uninstall", "--yes").orFail();
        before.forEach(TestHost::assertUnchanged);
    }

    /** Problems that are found before any change stop the installation; a failure of one agent does not. */
    private void goesOnWithTheOthersWhenAHostDiesOrIsFull(TestHost dying, TestHost full) throws IOException {
        full.root("mkdir -p /opt/slipway && mount -t tmpfs -o size=16m full /opt/slipway");
        CompletableFuture<Void> death = CompletableFuture.runAsync(
                () -> {
                    Commands.await(
                            "the deployment to begin",
                            SOON,
                            () -> dying.root("ls /opt/slipway 2>/dev/null || true")
                                            .isBlank()
                                    ? null
                                    : true);
                    dying.powerOff();
                },
                Blocking.THREADS);
        site.narrow(NARROW_MEGABITS);
        long before = site.sentBytes();

        Commands.Outcome outcome = installer.run("deploy");

        long sent = site.sentBytes() - before;
        site.narrow(0);
        death.join();
        assertThat(outcome.exitCode()).as(outcome.said()).isEqualTo(1);
        assertThat(outcome.said().lines().filter(line -> line.contains("failed: ")))
                .as(outcome.said())
                .anyMatch(line -> line.contains(dying.address()))
                .anyMatch(line -> line.contains(full.address()) && line.contains("the disk is full: free some space"))
                .noneMatch(line -> line.contains(site.host("a1").address()));
        assertThat(site.host("a1").root("systemctl is-active slipway-agent")).isEqualTo("active\n");
        assertThat(sent)
                .as("bytes over the narrow line: hosts copy the archive to each other\n%s", outcome.said())
                .isLessThan(2 * archiveBytes());
        full.root("umount /opt/slipway");
        dying.powerOn();
    }

    private long archiveBytes() throws IOException {
        try (Stream<java.nio.file.Path> archives = Files.list(installer.state("archives"))) {
            return Files.size(archives.filter(file -> file.toString().endsWith(".tar.gz"))
                    .findFirst()
                    .orElseThrow());
        }
    }

    private void isCompletedOnceThatIsRemedied() {
        WebInstall.run(installer);
        for (TestHost host : site.hosts()) {
            String unit = host.name().startsWith("m") ? "slipway-master" : "slipway-agent";
            assertThat(host.root("systemctl is-active " + unit)).isEqualTo("active\n");
        }
    }

    /** The first agent cannot be upgraded, so the upgrade stops after the masters. It continues later. */
    private void mastersAreAReleaseAheadOfAgents(List<TestHost> masters, List<TestHost> agents) {
        TestHost first = agents.get(0);
        first.root("mkdir /opt/slipway/current.slipway-new");
        String archive = LaterRelease.archive().toString();
        Commands.Outcome stopped = installer.run("upgrade", archive);
        assertThat(stopped.exitCode()).as(stopped.said()).isEqualTo(1);
        String current = "readlink /opt/slipway/current";
        String later = masters.get(0).root(current);
        assertThat(masters).allMatch(master -> master.root(current).equals(later));
        assertThat(agents).noneMatch(agent -> agent.root(current).equals(later));
        SteadyApp.othersComeAndGo(UserDoor.logIn(installer, masters.get(2)), agents);
        first.root("rm -r /opt/slipway/current.slipway-new");
        installer.run("upgrade", archive).orFail();
        assertThat(agents).allMatch(agent -> agent.root(current).equals(later));
    }

    /** The same for the rollback: this release gets messages and files with fields that it does not know. */
    private void mastersAreAReleaseBehindAgents(List<TestHost> masters, List<TestHost> agents) {
        String current = "readlink /opt/slipway/current";
        agents.get(0).root("mkdir /opt/slipway/current.slipway-new");
        Commands.Outcome stopped = installer.run("rollback");
        assertThat(stopped.exitCode()).as(stopped.said()).isEqualTo(1);
        assertThat(masters.get(0).root(current)).isNotEqualTo(agents.get(1).root(current));
        SteadyApp.othersComeAndGo(UserDoor.logIn(installer, masters.get(2)), agents);
        agents.get(0).root("rm -r /opt/slipway/current.slipway-new");
        installer.run("rollback").orFail();
    }

    /**
     * An agent's host replaces the lost master. When the old machine comes back, {@code uninstall} cleans it as well.
     */
    private void aLostMasterIsReplaced(List<TestHost> masters, List<TestHost> agents) {
        UserDoor other = UserDoor.logIn(installer, masters.get(1));
        assertThat(other.get("/system/v1/masters"))
                .contains("leader", masters.get(0).address(), masters.get(2).address());
        masters.get(0).powerOff();
        SteadyApp.othersComeAndGo(other, agents);
        TestHost fresh = agents.get(0);
        installer
                .run("replace-master", masters.get(0).address(), fresh.address(), "--gone")
                .orFail();
        UserDoor door = UserDoor.logIn(installer, fresh);
        assertThat(door.get("/system/v1/masters"))
                .contains(fresh.address())
                .doesNotContain(masters.get(0).address() + "\"");
        SteadyApp.othersComeAndGo(door, agents);
        masters.get(0).powerOn();
    }
}
