package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Commands;
import io.slipway.testing.PreviousRelease;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks around the commands of the install guide, on the hosts m1, a1, a2, p1 and a3: the installer can be killed at
 * any moment, tasks keep running, unauthorized clients are refused, and in the end nothing is left. Each method runs
 * before or after the command in its name.
 */
final class ClusterLife {
    private static final Pattern REPAIR = Pattern.compile("'(slipway auth user add [^']*)'");
    private static final String STOLEN = "/root/stolen";
    private static final String SLOW = "/run/systemd/system/slipway-agent.service.d";

    private final HostSite site;
    private final Installer installer;
    private final Random random;
    private final Map<TestHost, String> before = new LinkedHashMap<>();
    private SteadyApp app;

    ClusterLife(HostSite site, Installer installer, long seed) {

        this.site = site;
        this.installer = installer;
        this.random = new Random(seed);
        site.hosts().forEach(host -> before.put(host, host.traces()));
    }

    private List<TestHost> agents() {
        return List.of(site.host("a1"), site.host("a2"));
    }

    private UserDoor door() {
        return UserDoor.logIn(installer, site.host("m1"));
    }

    private void killedAtAnyMoment(int fromMs, int toMs, String... phase) {
        Duration after = Duration.ofMillis(fromMs + random.nextInt(toMs - fromMs));
        boolean midway = installer.killedAfter(after, phase);
        System.out.printf("%s killed after %d ms: %s%n", List.of(phase), after.toMillis(), midway ? "midway" : "done");
    }

    void beforeInstall() {
        killedAtAnyMoment(4_000, 20_000);
    }

    /** Called after the first user has logged in. */
    void afterLogin() {
        app = SteadyApp.start(door(), agents());
    }

    /** Called when the hosts run the release under test. */
    void afterFirstUpgrade() {
        assertThat(installer.state("backups")).isDirectoryContaining("glob:**.backup");
        changesNothingAndRenewsCertificates();
    }

    /**
     * The first invalid setting is found before any daemon is changed, the second when the first agent does not start.
     * Its two starts take longer than an agent may otherwise be silent.
     */
    void outlivesSettingsThatNoDaemonCanUse() {
        String second = site.host("a2").root("systemctl show -P MainPID slipway-agent");
        Commands.Outcome planned = withAgentSetting("host: 192.0.2.77", "plan");
        assertThat(planned.exitCode()).as(planned.said()).isEqualTo(2);
        assertThat(planned.said()).contains("'192.0.2.77' is not an address of this machine");

        site.host("a1")
                .root("mkdir " + SLOW + " && printf '[Service]\\nExecStartPre=sleep 38\\n' >" + SLOW + "/slow.conf");
        Commands.Outcome deployed = withAgentSetting("port: 22", "deploy");
        site.host("a1").root("rm -r " + SLOW + " && systemctl daemon-reload");

        assertThat(deployed.exitCode()).as(deployed.said()).isEqualTo(1);
        assertThat(deployed.said())
                .contains("does not start with its new configuration", "slipway agent: cannot listen on")
                .contains("It runs with its previous configuration again; correct the new one in cluster.yaml");
        assertThat(site.host("a2").root("systemctl show -P MainPID slipway-agent"))
                .isEqualTo(second);
        assertThat(installer.run("plan").orFail()).contains("All hosts are up to date");
        SteadyApp.othersComeAndGo(door(), agents());
        app.isUntouched();
    }

    private Commands.Outcome withAgentSetting(String line, String phase) {
        Path file = installer.folder().resolve("cluster.yaml");
        try {
            String right = Files.readString(file);
            Files.writeString(file, right.replace("\nagent-settings:\n", "\nagent-settings:\n  " + line + "\n"));
            Commands.Outcome outcome = installer.run(phase);
            Files.writeString(file, right);
            return outcome;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void changesNothingAndRenewsCertificates() {
        TestHost master = site.host("m1");
        assertThat(installer.run("plan").orFail()).contains("All hosts are up to date");
        String process = master.root("systemctl show -P MainPID slipway-master");
        Path kept = installer.state("certificates/m-" + master.address().replace('.', '-') + "/node.pem");
        try {
            String first = Files.readString(kept);
            Files.delete(kept); // as if it had almost expired
            installer.run("deploy").orFail();
            assertThat(Files.readString(kept)).isNotEqualTo(first);
            assertThat(master.root("cat /etc/slipway/tls/master/node.pem")).isEqualTo(Files.readString(kept));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        assertThat(master.root("systemctl show -P MainPID slipway-master")).isEqualTo(process);
    }

    /** An admin has removed the installer's account, and runs the command in the error message. */
    String repairOfTheAccount() {
        assertThat(door().ask("DELETE", "/acs/api/v1/users/slipway-installer", "")
                        .statusCode())
                .isEqualTo(204);
        Commands.Outcome refused = installer.run("deploy");
        assertThat(refused.exitCode()).isEqualTo(1);
        Matcher repair = REPAIR.matcher(refused.said());
        assertThat(repair.find()).as(refused.said()).isTrue();
        return repair.group(1);
    }

    void afterAddNode() {
        app.isUntouched();
        assertThat(door().get("/mesos/slaves")).contains(site.host("a3").address());
    }

    /** Someone has copied an agent's certificate and key. */
    void beforeRemoveNode() {
        site.host("a3").root("cp -a /etc/slipway/tls/agent " + STOLEN);
        assertThat(asThief()).endsWith("204");
    }

    void afterRemoveNode() {
        assertThat(asThief()).contains("was revoked").endsWith("403");
        site.host("a3").root("rm -rf " + STOLEN);
    }

    private String asThief() {
        return site.host("a3")
                .root("cd " + STOLEN
                        + " && curl -s -m 20 -w '%{http_code}' --cacert ca.pem --cert node.pem --key node.key"
                        + " https://" + site.host("m1").address() + ":7070/mesos/api/v1/agent");
    }

    void beforeUpgrade(Path archive) {
        killedAtAnyMoment(4_000, 20_000, "upgrade", archive.toString());
        app.isUntouched();
    }

    void afterUpgrade() {
        app.isUntouched();
        List<String> releases = Stream.of("m1", "a1", "a2", "p1")
                .map(name -> site.host(name).root("readlink /opt/slipway/current"))
                .distinct()
                .toList();
        assertThat(releases).hasSize(1);
    }

    /** The rollback stops after the masters, which are then one release behind the agents. */
    void beforeRollback() {
        TestHost first = site.host("a1");
        String later = site.host("m1").root("readlink /opt/slipway/current");
        Commands.Outcome refused = withAgentSetting("host: 192.0.2.77", "rollback");
        assertThat(refused.said()).contains("no daemon was changed");
        assertThat(installer.run("plan").orFail())
                .as("a refused rollback changes nothing")
                .contains("All hosts are up to date");
        first.root("mkdir /opt/slipway/current.slipway-new");
        Commands.Outcome stopped = installer.run("rollback");
        assertThat(stopped.exitCode()).as(stopped.said()).isEqualTo(1);
        assertThat(stopped.said())
                .contains("agent " + first.address() + " failed, so the remaining agents were not changed");
        assertThat(site.host("m1").root("readlink /opt/slipway/current")).isNotEqualTo(later);
        assertThat(site.host("a2").root("readlink /opt/slipway/current")).isEqualTo(later);
        SteadyApp.othersComeAndGo(door(), agents());
        app.isUntouched();
        first.root("rm -r /opt/slipway/current.slipway-new");
    }

    void afterRollback() {
        afterUpgrade();
        assertThat(site.host("m1").root("readlink /opt/slipway/current"))
                .contains("/" + PreviousRelease.LAST.version() + "-");
    }

    void beforeFinalize(Path archive) {
        Commands.Outcome again = installer.run("upgrade", archive.toString());
        assertThat(again.exitCode()).as(again.said()).isZero();
        assertThat(again.said()).contains("wrote the backup " + installer.state("backups"));
        assertThat(again.said().contains("slipway install finalize"))
                .as("asks to finalize only if there is a new format level: %s", again.said())
                .isEqualTo(PreviousRelease.LAST.hasLowerFormatLevel());
    }

    void afterFinalize() {
        assertThat(installer.run("finalize").orFail()).contains("Nothing to finalize");
        if (PreviousRelease.LAST.hasLowerFormatLevel()) {
            refusesToGoBack();
        }
        assertThat(installer.state("release")).content().contains(Release.version());
        afterUpgrade();
    }

    private void refusesToGoBack() {
        String process = site.host("m1").root("systemctl show -P MainPID slipway-master");
        for (Commands.Outcome refused : List.of(
                installer.run("rollback"),
                installer.run("upgrade", PreviousRelease.LAST.archive().toString()))) {
            assertThat(refused.exitCode()).as(refused.said()).isOne();
            assertThat(refused.said()).contains("cannot read the log", "Nothing was changed");
        }
        assertThat(site.host("m1").root("systemctl show -P MainPID slipway-master"))
                .isEqualTo(process);
    }

    /** A killed check leaves a program behind, which has to be removed as well. */
    void beforeUninstall() {
        List<TestHost> hosts = Stream.of("m1", "a1", "a2", "p1").map(site::host).toList();
        assertThat(door().stranger().ask("GET", "/v2/apps", "").statusCode()).isEqualTo(401);
        Closed.everyPortRefusesStrangers(hosts, site.host("m1"), "53");
        Closed.secretsAreKept(installer, hosts);
        // The probe is only there for a moment, which a look from outside can miss on a busy machine.
        String probe = "timeout 60 sh -c 'until ls -d /tmp/slipway-probe.* 2>/dev/null; do sleep 0.05; done' || true";
        installer.killedOnce(() -> !site.host("m1").root(probe).isBlank(), "preflight");
    }

    void afterUninstall() {
        before.forEach(TestHost::assertUnchanged);
        app.isGone();
    }
}
