package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Retry;
import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Minio;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scheduled backups of volumes, from the schedule to the restore after every node was lost. */
@SystemTest(defaultPorts = true)
@Needs(Need.RESTIC)
@LongTest(guards = {"volumes", "agent", "cassandra"})
class VolumeBackupsSystemTest {
    private static final Duration SOON = Duration.ofMinutes(4);
    private static final String VOLUME =
            "container: {type: MESOS, volumes: [{containerPath: data, mode: RW, persistent: {size: 50}}]}";

    /** At any one moment, the file a has as many lines as z, or one more. Each start notes what it has found. */
    private static final String WRITER = """
        cmd: echo $$ >pid; cd data; touch a z; echo $(($(wc -l <a) > 0)) $((($(wc -l <a) - $(wc -l <z) + 2) / 2)) >$MESOS_SANDBOX/found; cp a z;
          head -c 9000000 /dev/urandom >m; while :; do echo >>a; echo >>m; echo >>z; sleep 0.01; done
        health: {command: 'n=$(wc -l <data/a); while [ $n = $(wc -l <data/a) ]; do sleep 0.1; done', interval: 5, timeout: 4, failures: 3}
        """;

    @TempDir
    Path folder;

    private Slipway slipway;

    @AfterEach
    void stop() {
        if (slipway != null) {
            slipway.kill();
        }
        TaskProcesses.endAllBelow(folder);
    }

    private String cli(String words, String... more) {
        Slipway.Outcome done = slipway.cli(
                Stream.concat(Stream.of(words.split(" ")), Stream.of(more)).toArray(String[]::new));
        assertThat(done.exitCode()).as(done.out() + done.err()).isZero();
        return done.out();
    }

    private void deploy(String id, String fields) throws IOException {
        cli("deploy --file "
                + Files.writeString(
                        folder.resolve("app.yaml"), "id: " + id + "\ncpus: 0.1\nmem: 64\n" + VOLUME + "\n" + fields));
    }

    private void awaitOutput(String expected, String... command) {
        Slipway.Outcome last = Retry.doubling(Duration.ofMillis(200), Duration.ofSeconds(5))
                .within(Clock.system(), SOON)
                .poll(() -> slipway.cli(command), done -> done.out().contains(expected));
        assertThat(last.out()).as(last.err()).contains(expected);
    }

    private void awaitIn(String app, String script, String expected) {
        awaitOutput(expected, "app", "exec", app, "--", "sh", "-c", script);
    }

    private String schedule(String location) {
        return "backup schedule --volumes --key-file " + folder.resolve("key") + " --to " + location;
    }

    /** Ends all processes, and starts a copy of the cluster from a backup of its masters, with a new node. */
    private void loseEverything(Path backup) throws IOException {
        String node = slipway.json("/mesos/slaves").at("/slaves/0/id").asText();
        stop();
        FileTree.delete(slipway.home());
        Path home = folder.resolve("second");
        cli("restore " + backup + " --key-file " + folder.resolve("key") + " --home " + home);
        slipway = Slipway.up(home);
        cli("node remove --force --yes " + node);
    }

    @Test
    void commandsRunAroundABackupAndTeamsRestoreOnlyTheirOwn() throws IOException {
        slipway = Slipway.withTeam(folder.resolve("home"));
        deploy("/shop/db", """
            cmd: exec sleep 3600
            backup: {before: cp data/rows data/dump, only: dump, after: 'rm -f data/dump; echo >>afters'}
            """);
        Slipway.Outcome failed =
                slipway.cli(schedule(folder.resolve("store").toString()).split(" "));
        assertThat(failed.exitCode()).isEqualTo(1);
        assertThat(failed.err()).contains("backup.before has ended with 1", "data/rows");
        slipway.awaitProblem("volume-backup-failed:/shop/db");
        for (String rows : List.of("one", "two")) {
            cli("app exec /shop/db -- sh -c", "echo " + rows + " >data/rows");
            assertThat(cli("backup run")).contains("1 of 1 backed up");
        }
        awaitIn("/shop/db", "echo $(ls data/) $(wc -l <afters)", "rows 3");
        assertThat(Commands.run(
                        "sh",
                        "-ec",
                        cli("backup volume password /shop/db") + "restic --no-cache dump --tag good latest dump"))
                .contains("two");

        Slipway developer = slipway.developer("dora", "/shop");
        assertThat(developer.cli("backup", "volume", "password", "/shop/db").exitCode())
                .isNotZero();
        assertThat(developer
                        .cli("backup", "volume", "restore", "/shop/db", "--snapshot", "1", "--yes")
                        .out())
                .contains("from backup 1");
        assertThat(developer.cli("volume", "accept", "/shop/db", "--yes").exitCode())
                .isZero();
        awaitIn("/shop/db", "echo $(ls data/) $(cat data/dump)", "dump one");

        cli("app remove /shop/db --wipe --wait --yes");
        deploy("/bank/db", "cmd: exec sleep 3600");
        assertThat(cli("backup volume status"))
                .containsPattern("/bank/db .* none")
                .containsPattern("shop_db#.* removed .* ago");
        assertThat(slipway.developer("bert", "/bank")
                        .cli("backup", "volume", "restore", "/bank/db", "--from", "/shop/db", "--yes")
                        .exitCode())
                .isNotZero();
        cli("backup volume restore /bank/db --from /shop/db --yes");
        cli("volume accept /bank/db --yes");
        awaitIn("/bank/db", "cat data/dump", "two");
    }

    @Test
    @Needs(Need.MINIO)
    void aBusyVolumeReturnsFromS3WithABackupThatTheMastersDoNotKnow() throws IOException {
        try (Minio minio = new Minio(folder.resolve("minio"))) {
            slipway = Slipway.up(folder.resolve("home"));
            deploy("/db", WRITER);
            JsonNode task = slipway.running("db").get(0).path("id");
            cli(schedule("s3://backups/prod") + " --s3-endpoint " + minio.endpoint() + " --s3-credentials-file "
                    + Files.writeString(folder.resolve("s3"), Minio.CREDENTIALS));
            cli("backup fetch --output " + folder.resolve("first.backup"));
            theTaskGoesOnWhenItsAgentDiesInAPause();
            cli("app exec /db -- touch data/later");
            cli("backup run");
            assertThat(slipway.running("db").get(0).path("id")).isEqualTo(task);
            assertThat(slipway.get("/system/events").body())
                    .containsPattern("paused_ms\\W+[1-9]")
                    .doesNotContain("the:secret");

            loseEverything(folder.resolve("first.backup"));
            String files = "find " + folder.resolve("minio/data/backups") + " -printf '%p %C@\\n' | sort";
            String before = Commands.run("sh", "-c", files);
            assertThat(cli("backup volume restore --lost --yes")).contains("Restored /db");
            awaitIn("/db", "echo $(cat found) $(ls data/later)", "1 1 data/later");
            assertThat(Commands.run("sh", "-c", files))
                    .as("a copy of the cluster writes nothing")
                    .isEqualTo(before);
        }
    }

    private void theTaskGoesOnWhenItsAgentDiesInAPause() {
        String pid = cli("app exec /db -- cat pid").strip();
        Supplier<Boolean> stopped =
                () -> Commands.run("ps", "-o", "stat=", "-p", pid).contains("T");
        slipway.send("POST", "/system/v1/backups", "{}");
        Slipway.await("the pause", SOON, () -> stopped.get() ? true : null);
        slipway.kill();
        Slipway.await("the end of the pause", SOON, () -> stopped.get() ? null : true);
        slipway.start();
        awaitIn("/db", "cat pid", pid);
    }

    @Test
    void cassandraStartsFromItsRestoredVolumes() throws IOException {
        slipway = Slipway.up(folder.resolve("home"));
        cli(
                "package install cassandra --wait --set node.count=2 --set node.cpus=0.2 --set cassandra.ring-delay-ms=3000");
        cli(
                "service cassandra shell -- -e",
                "CREATE KEYSPACE k WITH replication = {'class':'NetworkTopologyStrategy','datacenter1':1};"
                        + " CREATE TABLE k.t (a int PRIMARY KEY);"
                        + IntStream.range(0, 20)
                                .mapToObj(i -> " INSERT INTO k.t (a) VALUES (" + (1000 + i) + ");")
                                .collect(Collectors.joining()));
        cli(schedule(folder.resolve("store").toString()));
        cli("backup fetch --output " + folder.resolve("first.backup"));

        loseEverything(folder.resolve("first.backup"));
        cli("backup volume restore --lost --yes");
        awaitOutput("20190", "service", "cassandra", "shell", "--", "-e", "SELECT sum(a) FROM k.t");
    }
}
