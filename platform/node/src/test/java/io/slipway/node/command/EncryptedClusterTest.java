package io.slipway.node.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.backups.file.LogKeyring;
import io.slipway.node.policy.PolicyCluster;
import io.slipway.node.settings.LogKeyFile;
import io.slipway.runtime.id.Ids;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The commands on a whole master, as without the installer. */
@SlowTest
class EncryptedClusterTest {
    private static final String SECRET = "marker-in-a-secret";
    private static final int SAVED_LEVEL = 2;
    private static final String ENV = "marker-in-env";

    /** The master stores secrets in base 64. */
    private static final String STORED = Base64.getEncoder().encodeToString(SECRET.getBytes(StandardCharsets.UTF_8));

    @TempDir
    private Path folder;

    /** In the command, {@code ~} is the folder of the test. */
    private String run(PolicyCluster cluster, int exitCode, String command) {
        StringWriter text = new StringWriter();
        int code = cluster.cli(PolicyCluster.ADMIN, "slipway " + command.replace("~", folder.toString()), text, text);
        assertThat(code).as(text.toString()).isEqualTo(exitCode);
        return text.toString();
    }

    private String restore(int exitCode, String arguments) {
        StringWriter text = new StringWriter();
        CommandLine line = new CommandLine(new RestoreCommand(Map.of()))
                .setOut(new PrintWriter(text))
                .setErr(new PrintWriter(text));
        assertThat(line.execute(arguments.replace("~", folder.toString()).split(" ")))
                .as(text::toString)
                .isEqualTo(exitCode);
        return text.toString();
    }

    private List<String> filesWith(String... markers) throws IOException {
        List<String> found = new ArrayList<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                if (Stream.of(markers).anyMatch(Files.readString(file, StandardCharsets.ISO_8859_1)::contains)) {
                    found.add(folder.relativize(file).toString());
                }
            }
        }
        return found;
    }

    private void assertRestored(String name) throws IOException {
        try (PolicyCluster cluster = PolicyCluster.start(folder.resolve(name), false)) {
            assertThat(cluster.ok("", "GET", "/secrets/v1/secret/default/db", ""))
                    .contains(SECRET);
            assertThat(run(cluster, 0, "master encrypt --status")).contains("on all masters");
        }
    }

    @Test
    void switchesAndComesBackFromEitherKindOfBackup() throws IOException {
        try (PolicyCluster cluster = PolicyCluster.start(folder.resolve("first"), false)) {
            cluster.ok("", "PUT", "/secrets/v1/secret/default/db", "{'value':'" + SECRET + "'}");
            cluster.ok(
                    "", "POST", "/v2/apps", "{'id':'/web','cmd':'true','instances':0,'env':{'TOKEN':'" + ENV + "'}}");
            assertThat(run(cluster, 0, "backup ~/before")).contains("is not encrypted");
            assertThat(filesWith(SECRET, STORED)).hasSize(2).contains("before");
            assertThat(filesWith(ENV)).hasSize(2).contains("before");
            Files.delete(folder.resolve("before"));
            assertThat(run(cluster, 0, "master encrypt --status --json")).containsPattern("\"key\" ?: ?null");
            assertThat(run(cluster, 1, "master encrypt")).contains("has no key", "--add-key");

            run(cluster, 0, "master encrypt --add-key ~/first/home/log.key");
            assertThat(run(cluster, 0, "master encrypt")).contains("on all masters");
            assertThat(run(cluster, 0, "backup ~/plain")).contains("you also need the key", "log-key-file");
            run(cluster, 0, "master encrypt --add-key ~/first/home/log.key");
            run(cluster, 0, "master encrypt");
            assertThat(run(cluster, 0, "backup verify ~/plain")).contains("It needs the key");
            assertThat(run(cluster, 0, "backup verify ~/plain --key-file ~/first/home/log.key"))
                    .contains("has its key");
            run(cluster, 0, "backup schedule --to ~/backups --key-file ~/backup.key --cron @yearly");
            run(cluster, 0, "backup fetch --output ~/scheduled");
            run(cluster, 0, "master encrypt --add-key ~/wrong.key");
        }
        Files.move(folder.resolve("first/home/log.key"), folder.resolve("saved.key"));
        assertThatThrownBy(() -> PolicyCluster.start(folder.resolve("first"), false))
                .hasMessageContainingAll("encrypted with the key", "log.key has no key");

        assertThat(restore(1, "~/plain --home ~/second/home")).contains("--key-file", "Nothing was restored");
        assertThat(restore(1, "~/plain --home ~/second/home --key-file ~/wrong.key"))
                .contains("found only");
        assertThat(folder.resolve("second")).doesNotExist();
        restore(0, "~/plain --home ~/second/home --key-file ~/saved.key");
        assertRestored("second");

        assertThat(restore(0, "~/scheduled --home ~/third/home --key-file ~/backup.key"))
                .contains("Wrote the key");
        assertRestored("third");

        Files.writeString(
                folder.resolve("master.conf"),
                "home = " + folder.resolve("first/home") + "\njoin-token = 0123456789abcdef\nlog-key-file = "
                        + folder.resolve("new.key"));
        assertThat(restore(1, "~/scheduled --config ~/master.conf --key-file ~/backup.key"))
                .contains("empty folder");
        assertThat(folder.resolve("new.key")).doesNotExist();
        assertThatThrownBy(LogKeyFile.of(Optional.of(folder.resolve("new.key")), folder)::open)
                .hasMessageContaining("is missing or empty");
        Files.move(folder.resolve("first"), folder.resolve("aside"));
        restore(0, "~/scheduled --config ~/master.conf --key-file ~/backup.key");
        assertThat(LogKeyFile.of(Optional.of(folder.resolve("new.key")), folder)
                        .open()
                        .keys())
                .hasSize(1);
        assertThat(filesWith(SECRET, STORED, ENV)).isEmpty();
    }

    @Test
    void anOldBackupIsRestoredWithTheKeyAndRaisedWithoutAPlainCopy() throws IOException {
        LogKeyring.NONE
                .withNew(Ids.secure())
                .write(Files.createDirectories(folder.resolve("home")).resolve("log.key"));
        restore(0, "src/test/resources/encrypted-1.backup --home ~/home --key-file src/test/resources/encrypted-1.key");
        try (PolicyCluster cluster = PolicyCluster.start(folder, false)) {
            assertThat(cluster.ok("", "GET", "/system/v1/format", "")).contains("\"finalized\":true");
            assertThat(run(cluster, 0, "master encrypt --status")).contains("on all masters");
            assertThat(run(cluster, 0, "backup verify ~/home/backups/format-level-" + SAVED_LEVEL + ".backup"))
                    .contains("It needs the key");
        }
        assertThat(filesWith("\"admin\"")).noneMatch(file -> file.matches("home/(log|backups)/.*"));
    }
}
