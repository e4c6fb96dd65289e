package io.slipway.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.backups.file.BackupFile;
import io.slipway.backups.file.BackupKey;
import io.slipway.cli.CommandTree;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Terminal;
import io.slipway.http.AuthorizedTransport;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpTransport;
import io.slipway.http.LoopbackTransport;
import io.slipway.http.NetworkTransport;
import io.slipway.http.Router;
import io.slipway.json.Json;
import io.slipway.node.master.MasterNode;
import io.slipway.node.settings.MasterSettings;
import io.slipway.node.settings.MembershipSettings;
import io.slipway.replication.raft.RaftLog;
import io.slipway.runtime.config.Source;
import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.lifecycle.Closers;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Pause;
import io.slipway.settings.Role;
import io.slipway.testing.Await;
import io.slipway.testing.Ports;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands on a real master, restored from an encrypted backup of format 1. That file is never replaced. */
@SlowTest
class BackupCommandsTest {
    private static final Path SAVED = Path.of("src/test/resources/encrypted-1.backup");
    private static final Path SAVED_KEY = Path.of("src/test/resources/encrypted-1.key");

    private final Closers closers = new Closers();
    private HttpTransport door;

    @TempDir
    Path folder;

    @BeforeEach
    void restore() throws IOException {
        Path home = folder.resolve("home");
        RaftLog.restore(
                SAVED,
                BackupFile.open(SAVED, Optional.of(BackupKey.read(SAVED_KEY))).state(),
                MembershipSettings.single().log(home.resolve("log")));
        Files.createDirectories(folder.resolve("dist/universe"));
        String distribution =
                System.setProperty("slipway.dist", folder.resolve("dist").toString());
        closers.onClose("property", () -> System.getProperties().compute("slipway.dist", (name, own) -> distribution));
        Path config = Files.writeString(
                folder.resolve("master.conf"),
                "home = " + home + "\nport = " + Ports.free()
                        + "\nhost = 127.0.0.1\njoin-token = 0123456789abcdef\nauth = true\ndns = false\nvips = off\n");
        MasterNode master = MasterNode.start(
                MasterSettings.of(Role.MASTER.read(List.of(Source.file(config)))), Clock.system(), failure -> {});
        closers.onClose("master", master::close);
        HttpTransport network = new NetworkTransport(URI.create(master.url()));
        Await.despiteErrors("the saved admin sees the restored state", Duration.ofMinutes(1), () -> {
            HttpRequest login = HttpRequest.json(
                    "POST", "/acs/api/v1/auth/login", "{\"uid\":\"admin\",\"password\":\"correct horse battery\"}");
            door = new AuthorizedTransport(
                    network,
                    "token="
                            + Json.parse(network.send(login).join().body())
                                    .path("token")
                                    .asText());
            return door.send(HttpRequest.get("/system/v1/backups")).join().status() == 200
                    && door.send(HttpRequest.get("/system/v1/audit"))
                            .join()
                            .text()
                            .contains("\"m2\"");
        });
    }

    @AfterEach
    void stop() {
        closers.close();
    }

    /** In the command, {@code ~} is the folder of the test. */
    private String run(int exitCode, String command) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        Context context = new Context(
                new Terminal(out, out, false, 300),
                InputStream.nullInputStream(),
                Map.of(),
                Clock.system(),
                Pause::unlessInterrupted,
                (uri, tls) -> door);
        int code = CommandTree.commandLine(context, List.of())
                .execute(Stream.of(command.split(" "))
                        .map(word -> word.replace("~", folder.toString()))
                        .toArray(String[]::new));
        assertThat(code).as(text.toString()).isEqualTo(exitCode);
        return text.toString();
    }

    @Test
    void theSavedBackupHasScheduleAuditLogAndInstallerFiles() {
        assertThat(run(0, "backup verify " + SAVED + " --json --key-file " + SAVED_KEY))
                .contains("prod", "cluster.yaml", "2026-12-30T");
        assertThat(run(0, "backup status"))
                .contains("30 2 * * * (Europe/Berlin)", "verified", "paused", "are included");
        assertThat(run(0, "audit --who admin --since 2026-01-01"))
                .contains("DELETE /acs/api/v1/users/ann")
                .doesNotContain("stranger");
        assertThat(run(0, "audit --outcome refused")).contains("stranger");
    }

    @Test
    void changesTheKeyOnlyOnRequestAndFetchesWithoutACluster() {
        String schedule = "backup schedule --to ~/backups --key-file ~/key --keep 1 --keep-days 0 --cron @yearly";
        assertThat(run(2, schedule)).contains("--change-key");
        assertThat(folder.resolve("key")).doesNotExist();
        assertThat(run(0, schedule + " --change-key")).contains("Created the key", "verified");
        run(0, "backup run");
        assertThat(run(0, "backup list")).containsOnlyOnce(".backup");
        assertThat(run(1, "backup verify --key-file " + SAVED_KEY)).contains("wrong key");
        assertThat(run(2, "backup --json run")).contains("options come after");
        run(0, "backup schedule --off");

        door = new LoopbackTransport(new Router());
        run(0, "backup fetch --from ~/backups --output ~/fetched");
        assertThat(run(0, "backup verify ~/fetched --key-file ~/key")).contains("the key opens it");
    }

    @Test
    void readsBackAndRehearsesWithoutAClusterOrAWrite() throws IOException {
        assertThat(run(0, "backup schedule --to ~/backups --key-file ~/key --change-key --cron @yearly"))
                .contains("--read-back 7d");
        assertThat(run(0, "backup read-back")).contains("Read back");
        run(0, "backup schedule --off");
        door = new LoopbackTransport(new Router());
        Path work = Files.createDirectory(folder.resolve("work"));
        List<Path> stored = FileTree.deepestFirst(folder.resolve("backups"));
        String rehearse = "backup rehearse --from ~/backups --work-dir ~/work --key-file ";

        assertThat(run(1, rehearse + SAVED_KEY)).contains("wrong key");
        assertThat(run(0, rehearse + "~/key")).containsPattern("[1-9] users?,").contains("has succeeded");
        assertThat(work).isEmptyDirectory();
        assertThat(FileTree.deepestFirst(folder.resolve("backups"))).isEqualTo(stored);
    }
}
