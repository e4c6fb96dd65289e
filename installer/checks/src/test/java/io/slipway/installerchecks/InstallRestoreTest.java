package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The only master and the installer's folder are lost. Three masters at new addresses take over. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.DEBOOTSTRAP, Need.SSH})
@LongTest(guards = {"installer", "backups", "membership", "admission", "certificates"})
@SystemTest(part = Part.INSTALLER, shares = "release-and-hosts")
class InstallRestoreTest {
    private static final String HOME = "/var/lib/slipway/master";

    private final HostSite site = HostSite.shared();
    private final Installer installer = Installer.in(site.folder("lost"));
    private final Path safe = site.folder("safe");
    private final String key = safe.resolve("backup.key").toString();

    @Test
    void adoptsLaterTasksFromAnEmptyFolderAfterAnInterruption() throws IOException {
        site.boot("old", "agent", "m1", "m2").forEach(TestHost::compileQuickly);
        TestHost old = site.host("old");
        TestHost agent = site.host("agent");
        installer.hosts(site.key(), List.of(old), List.of(agent), List.of());
        installer.run("deploy").orFail();
        UserDoor door = UserDoor.logIn(installer, old);
        String app = "{'id':'steady','cmd':'exec sleep 9999','user':'nobody','cpus':0.1,'mem':32}";
        assertThat(door.ask("POST", "/v2/apps", app.replace('\'', '"')).statusCode())
                .isEqualTo(201);
        settle(door);
        String backup = backUp(old);
        assertThat(door.ask("POST", "/v2/apps/steady/restart", "").statusCode()).isEqualTo(200);
        settle(door);
        List<String> tasks = tasks(door);
        refuses("the cluster is alive", installer.run("restore", backup, "--key-file", key));

        old.root("systemctl disable --now slipway-master && mv " + HOME + "/log /root && rm -rf " + HOME + "/*");
        refuses("slipway install restore FILE", installer.run("deploy"));
        old.powerOff();

        Installer other = Installer.in(site.folder("empty"));
        TestHost first = site.host("m1");
        String masters = String.join(",", first.address(), site.host("m2").address(), agent.address());
        String[] restore = {"restore", backup, "--key-file", key, "--masters", masters};
        other.killedOnce(
                () -> !first.root("cat " + HOME + "/restore-token 2>/dev/null || true")
                        .isBlank(),
                restore);
        refuses("a restore was interrupted", other.run("deploy"));
        Commands.Outcome restored = other.run(restore);

        assertThat(restored.exitCode()).as(restored.said()).isZero();
        assertThat(restored.said()).contains("Later changes are undone", "were adopted: 1");
        UserDoor next = UserDoor.logIn(installer, site.host("m2"));
        assertThat(next.get("/system/v1/masters")).contains(masters.split(","));
        SteadyApp.othersComeAndGo(next, List.of(agent));
        assertThat(tasks(next)).hasSize(1).isEqualTo(tasks);
        isFencedWhenItReturns(old, next);
    }

    private void isFencedWhenItReturns(TestHost old, UserDoor restored) {
        old.powerOn();
        old.root("mv /root/log " + HOME + " && systemctl start --no-block slipway-master");
        Commands.await(
                "the old master to be fenced",
                Duration.ofMinutes(3),
                () -> old.root("cat " + HOME + "/log/fenced 2>/dev/null || true")
                                        .contains(site.host("m2").address())
                                && restored.get("/slipway/v1/problems").contains("former-master:" + old.address())
                        ? true
                        : null);
    }

    private String backUp(TestHost master) throws IOException {
        installer.run("backup", "--to", HOME + "/backups", "--key-file", key).orFail();
        String text = master.root("base64 $(ls " + HOME + "/backups/*.backup | tail -n 1)");
        return Files.write(safe.resolve("backup"), Base64.getMimeDecoder().decode(text))
                .toString();
    }

    private static void refuses(String why, Commands.Outcome outcome) {
        assertThat(outcome.exitCode()).as(outcome.said()).isEqualTo(1);
        assertThat(outcome.said()).contains(why);
    }

    private static void settle(UserDoor door) {
        Commands.await(
                "the deployment to end",
                Duration.ofMinutes(3),
                () -> door.get("/v2/deployments").strip().equals("[]") ? true : null);
    }

    private static List<String> tasks(UserDoor door) throws IOException {
        return new ObjectMapper().readTree(door.get("/v2/apps/steady/tasks")).findValuesAsText("id");
    }
}
