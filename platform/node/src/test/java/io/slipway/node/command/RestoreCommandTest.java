package io.slipway.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.replication.raft.RaftLog;
import io.slipway.replication.raft.RaftLogConfig;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** {@code slipway restore}, usually run by root, for a service that runs as another user. */
@Needs(Need.ROOT)
class RestoreCommandTest {
    @TempDir
    private Path folder;

    private final StringWriter said = new StringWriter();
    private Path home;
    private Path settings;
    private Path backup;

    @BeforeEach
    void prepare() throws Exception {
        home = folder.resolve("home");
        settings = Files.writeString(
                folder.resolve("master.conf"), "home = " + home + "\njoin-token = 0123456789abcdef\n");
        RaftLog log = new RaftLog(RaftLogConfig.single(folder.resolve("other")));
        log.start();
        backup = Files.write(folder.resolve("slipway.backup"), log.backup().get());
        log.close();
    }

    private int restore(Path file) {
        CommandLine line = new CommandLine(new RestoreCommand(Map.of()));
        line.setOut(new PrintWriter(said));
        line.setErr(new PrintWriter(said));
        return line.execute(file.toString(), "--config", settings.toString());
    }

    private UserPrincipal nobody() throws IOException {
        return folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody");
    }

    private List<UserPrincipal> owners() throws IOException {
        try (Stream<Path> all = Files.walk(home)) {
            List<UserPrincipal> owners = new java.util.ArrayList<>();
            for (Path path : all.toList()) {
                owners.add(Files.getOwner(path));
            }
            return owners.stream().distinct().toList();
        }
    }

    @Test
    void theServiceCanOpenTheRestoredHome() throws IOException {
        UserPrincipal nobody = nobody();
        Files.setOwner(Files.createDirectory(home), nobody);

        assertThat(restore(backup)).as(said.toString()).isZero();

        assertThat(owners()).containsExactly(nobody);
        assertThat(home.resolve("log")).isNotEmptyDirectory();
    }

    /** The old home was moved away; the owner of the settings is the user of the service. */
    @Test
    void aNewHomeBelongsToTheOwnerOfTheSettings() throws IOException {
        UserPrincipal nobody = nobody();
        Files.setOwner(settings, nobody);

        assertThat(restore(backup)).as(said.toString()).isZero();

        assertThat(owners()).containsExactly(nobody);
        assertThat(said.toString()).contains("belongs to nobody");
    }

    @Test
    void deletesItsFilesAfterAFailure() throws IOException {
        assertThat(restore(folder.resolve("no.backup"))).isEqualTo(1);
        assertThat(home).doesNotExist();

        Files.createDirectories(home.resolve("logs"));
        assertThat(restore(Files.writeString(folder.resolve("bad.backup"), "no backup")))
                .isEqualTo(1);
        assertThat(home).isDirectoryNotContaining(path -> !path.endsWith("logs"));
    }
}
