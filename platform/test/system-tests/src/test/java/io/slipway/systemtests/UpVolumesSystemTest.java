package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On {@code slipway up} without root, the files of containers belong to users whom the agent cannot act for. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.IMAGES, Need.CURL, Need.RESTIC})
@LongTest(guards = "agent")
@SystemTest
class UpVolumesSystemTest {
    private static final String STATE = "echo $(stat -c %u:%g:%a /db /db/seed /db/base/rows) $(md5sum /db/base/rows)";

    @TempDir
    Path folder;

    private Laptop laptop;

    private String shell(String script) {
        return laptop.shell("set -e; cd; " + script).orFail();
    }

    private void add(String id, String fields, String volumes) {
        laptop.send("POST", "/v2/apps", """
            {'id':'%1$s','cpus':0.05,'mem':32,'taskKillGracePeriodSeconds':0,%2$s,'container':{'volumes':[%3$s],
             'docker':{'image':'%1$s','parameters':[{'key':'label','value':'%1$s'}]}}}""".formatted(id, fields, volumes));
    }

    private static String persistent(String path) {
        return "{'containerPath':'" + path + "','mode':'RW','persistent':{'size':20}}";
    }

    @Test
    void containersWriteTheirVolumesAndAllCommandsWorkOnThem() throws IOException {
        try (Laptop started = new Laptop(folder, Laptop.NOBODY)) {
            laptop = started;
            String archive = TestImages.pack(folder.resolve("image")).toString();
            Commands.run("sh", "-ec", """
                cd "${0%/*}/root"; mkdir -m 700 db db/seed; chown -R 999:998 db; tar -cf "$0" .""", archive);
            laptop.engine.docker("import", archive, "db");
            laptop.engine.docker("import", "--change", "USER web", archive, "web");
            laptop.up("--agents", "3");
            add("db", "'cmd':'sleep 3600'", persistent("/db"));

            theUserOfAnImageHasItsFolders();
            closedFilesAreCopied();
            aBusyContainerIsPausedForItsBackup();

            shell("slipway app remove db --force --wait; slipway app remove web --force --wipe --yes");
            shell("slipway volume remove db --yes");
            laptop.await("There are no", () -> shell("slipway volume list"));
            laptop.await("[]", () -> shell("echo [$(find slipway/agents/*/volumes -mindepth 2 ! -name .staging)]"));
            laptop.await("[]", () -> shell("echo [$(docker ps -aqf name=slipway-files)]"));
        }
    }

    private void theUserOfAnImageHasItsFolders() {
        shell("printf sesame >key; slipway secret create key --value-file key");
        add(
                "web",
                "'cmd':'sleep 3600','secrets':{'k':{'source':'key'}}",
                String.join(
                        ",",
                        persistent("/www"),
                        persistent("/new"),
                        persistent("data"),
                        "{'containerPath':'/etc/key','secret':'k'}"));
        String use =
                "cd $MESOS_SANDBOX && mkdir -p /www/a/b /new/a/b data/a/b a/b && echo $(cat /www/index.html /etc/key)";
        laptop.await("in the image sesame", () -> laptop.in("web", use));
        assertThat(laptop.in("web", "stat -c %u:%a /new")).isEqualTo("101:750\n");
    }

    private void closedFilesAreCopied() {
        laptop.await("seed", () -> laptop.in("db", "ls /db"));
        String before = laptop.in(
                "db",
                "umask 077; mkdir /db/base; head -c 5000000 /dev/urandom >/db/base/rows;" + " chown -R 999:998 /db; "
                        + STATE);
        assertThat(before).startsWith("999:998:700 999:998:700 999:998:600");
        laptop.await("4.8 MiB", () -> shell("slipway volume list db"));

        shell("slipway volume export db db.tgz --live; slipway volume move db --yes");
        laptop.await(before, () -> laptop.in("db", STATE));

        laptop.in("db", "echo later >/db/base/rows");
        assertThat(shell("head -c -4 db.tgz >cut; ! slipway volume import db cut --yes 2>&1"))
                .contains("incomplete", "is unchanged");
        assertThat(laptop.in("db", "cat /db/base/rows")).isEqualTo("later\n");
        shell("slipway volume import db db.tgz --yes");
        laptop.await(before, () -> laptop.in("db", STATE));
    }

    private void aBusyContainerIsPausedForItsBackup() {
        String before = laptop.in("db", STATE);
        shell("docker exec -d $(docker ps -qf label=db) sh -c 'while :; do echo >>/db/log; sleep 0.1; done'");
        assertThat(shell("slipway backup schedule --to $HOME/store --key-file backup.key"))
                .contains("4 of 4 backed up");
        assertThat(laptop.get("/system/events")).containsPattern("paused_ms\\W+[1-9]");
        assertThat(shell("find store -user root; docker ps -qf status=paused")).isEmpty();
        laptop.in("db", "echo later >/db/base/rows");
        shell("slipway backup volume restore db --yes");
        laptop.await(before, () -> laptop.in("db", STATE));
    }
}
