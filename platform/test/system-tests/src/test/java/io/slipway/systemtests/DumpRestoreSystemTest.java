package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Await;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A volume that was saved as a dump is loaded by a declared command, or its users wait. */
@SystemTest
@LongTest(guards = {"backups", "volumes"})
@Needs(Need.RESTIC)
class DumpRestoreSystemTest {
    private static final Duration SOON = Duration.ofMinutes(2);

    /** The server notes each start, and only takes a dump while the test lets it. */
    private static final String SERVER = "echo >>@/starts-$NAME; while :; do sleep 1; done";

    private static final String BACKUP =
            "backup: {before: cp data/rows data/dump, only: dump, after: rm data/dump%s}\n";
    private static final String RESTORE = ", restore: 'ls @/open && cat data/dump >>data/rows'";

    private static final String APP = """
        id: /%1$s
        cmd: %2$s
        env: {NAME: %1$s}
        cpus: 0.1
        mem: 32
        container: {type: MESOS, volumes: [{containerPath: data, mode: RW, %3$s}]}
        """;

    private static final String POD = """
        id: /pod
        environment: {NAME: pod}
        volumes: [{name: data, persistent: {size: 10}}]
        containers:
          - {name: db, resources: {cpus: 0.1, mem: 32}, exec: {command: {shell: '%1$s'}},
             volumeMounts: [{name: data, mountPath: data}]}
          - {name: tools, resources: {cpus: 0.1, mem: 32}, exec: {command: {shell: '%1$s'}},
             volumeMounts: [{name: data, mountPath: data}]}
        """;

    private static final String OWN = "persistent: {size: 10}";
    private static final String SHARED = "named: {name: files, size: 10, shared: true}";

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

    private String cli(int exitCode, String words) {
        Slipway.Outcome done = slipway.cli(words.split(" "));
        assertThat(done.exitCode()).as(done.out() + done.err()).isEqualTo(exitCode);
        return done.out() + done.err();
    }

    private void deploy(String definition) throws IOException {
        cli(
                0,
                "deploy --file "
                        + Files.writeString(folder.resolve("app.yaml"), definition.replace("@", folder.toString())));
    }

    private static String app(String name, String volume, String more) {
        return APP.formatted(name, SERVER, volume) + BACKUP.formatted(more);
    }

    private List<Path> volumes() {
        return slipway.json("/slipway/v1/volumes?usage=false")
                .get("volumes")
                .valueStream()
                .filter(one -> one.get("recorded").asBoolean())
                .map(one -> Path.of(one.get("folder").asText()))
                .toList();
    }

    private Path rows(String name) {
        return volumes().stream()
                .filter(one -> one.getFileName().toString().contains(name))
                .findFirst()
                .orElseThrow()
                .resolve("rows");
    }

    private long starts(String name) throws IOException {
        return Files.size(folder.resolve("starts-" + name));
    }

    private void awaitText(String path, String text) {
        Slipway.await(text, SOON, () -> slipway.get(path).body().contains(text) ? true : null);
    }

    private void awaitRunning(String app, int count) {
        Slipway.await(app + " to run", SOON, () -> slipway.running(app).size() == count ? true : null);
    }

    @Test
    void aDumpThatFailsOrShrinksCostsNoGoodBackup() throws IOException {
        slipway = Slipway.up(folder.resolve("home"));
        Path source = Files.writeString(folder.resolve("source"), "row\n".repeat(1000));
        deploy("""
            {id: /db, cmd: sleep 900, cpus: 0.1, mem: 32Mi, volumes: ["files:data:10Mi"],
             backup: {before: "cat @/source | cat >data/dump", only: dump}}
            """);
        cli(
                0,
                "backup schedule --cron @yearly --keep 1 --keep-days 0 --read-back never --key-file "
                        + folder.resolve("key") + " --to " + folder.resolve("store"));

        Files.delete(source);
        assertThat(cli(1, "backup run")).contains("backup.before has ended with 1");
        Files.writeString(source, "");
        assertThat(cli(1, "backup run")).contains("has left dump empty");
        Files.writeString(source, "row\n");
        slipway.cli("backup", "run");
        slipway.cli("backup", "run");

        assertThat(slipway.cli("health").out()).contains("has shrunk from 4,000 to 4 bytes", "--snapshot 1");
        cli(0, "backup volume restore /db --snapshot 1 --yes");
        assertThat(volumes()).anySatisfy(one -> assertThat(one.resolve("dump")).hasSize(4000));
    }

    @Test
    void usersLoadTheDumpOnceOrWait() throws IOException {
        slipway = Slipway.up(folder.resolve("home"));
        deploy(app("late", OWN, ""));
        deploy(app("plain", OWN, ""));
        deploy(app("package", OWN, "") + "labels: {SLIPWAY_BACKUP_OWN: ''}");
        deploy(app("replicas", SHARED, RESTORE) + "instances: 2");
        deploy(app("reader", SHARED, ""));
        deploy(POD.formatted(SERVER) + BACKUP.formatted(RESTORE + ", container: tools"));
        for (Path volume : volumes()) {
            Files.writeString(volume.resolve("rows"), "row");
        }
        cli(
                0,
                "backup schedule --cron @yearly --key-file " + folder.resolve("key") + " --to "
                        + folder.resolve("store"));

        assertThat(cli(0, "backup volume restore /late --yes"))
                .contains("backup.restore", "slipway volume accept /late");
        cli(0, "backup volume restore /plain --from /late --snapshot 1 --yes");
        for (String name : List.of("/package", "/files", "/pod")) {
            assertThat(cli(0, "backup volume restore --yes " + name))
                    .contains(" on ")
                    .doesNotContain("warning");
        }
        awaitRunning("package", 1);
        awaitText("/v2/apps/replicas", "backup.restore has ended with 2");
        long before = starts("replicas");
        slipway.kill();
        slipway.start();
        awaitText("/v2/apps/replicas?embed=app.lastTaskFailure", "before backup.restore had loaded");
        slipway.awaitProblem("app-failing:/late");
        assertThat(cli(0, "volume list"))
                .contains("\n  its backup has only dump, so its users wait")
                .containsPattern("(?m)^/re\\w+,/re\\w+ +- ");
        assertThat(cli(1, "backup run"))
                .contains("Not saved  /late (instance 0, data): ", "the restored dump is not loaded yet");
        assertThat(cli(0, "backup volume list /late --json"))
                .contains("\"number\"")
                .doesNotContainPattern("number\\W+2");
        assertThat(Stream.of("late", "plain", "replicas", "reader"))
                .allMatch(name -> slipway.running(name).isEmpty());
        assertThat(List.of(starts("late"), starts("plain"), starts("reader"))).containsOnly(1L);
        Await.value("another start, after the backoff", SOON, () -> starts("replicas") > before ? true : null);

        Files.createFile(folder.resolve("open"));
        deploy(app("late", OWN, RESTORE));
        assertThat(rows("late")).hasContent("row");
        cli(0, "volume accept /plain --yes");
        awaitRunning("plain", 1);
        assertThat(rows("plain")).doesNotExist();
        awaitRunning("replicas", 2);
        awaitRunning("reader", 1);
        awaitText("/v2/pods/pod::status", "\"status\":\"STABLE\"");
        assertThat(rows("files")).hasContent("row");
        assertThat(rows("pod")).hasContent("row");
    }
}
