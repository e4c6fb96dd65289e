package io.slipway.universe.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HomeBackupTest {
    @TempDir
    Path folder;

    private HomeBackup backup;

    @BeforeEach
    void home() throws IOException {
        write("config.xml", "<hudson/>");
        write("jobs/a/config.xml", "<project/>");
        write("secrets/master.key", "k");
        write("plugins/git.jpi", "jar");
        write("plugins/git/WEB-INF/lib/x.jar", "unpacked");
        write("workspace/a/big", "built");
        write("jobs/workspace/config.xml", "<project/>");
        // In a sandbox the home is a link to the volume.
        Path link = Files.createSymbolicLink(folder.resolve("link"), folder.resolve("home"));
        backup = new HomeBackup(link, folder.resolve("kept"), "jenkins", Clock.system());
    }

    private void write(String file, String text) throws IOException {
        Path path = folder.resolve("home").resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
    }

    @Test
    void restoresABackupIntoANewHome() throws IOException {
        Path saved = backup.save();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(saved)))
                .as("it contains the controller's keys")
                .isEqualTo("rw-------");
        Path fresh = Files.createDirectories(folder.resolve("fresh"));
        HomeRestore.from(saved, fresh);
        try (Stream<Path> files = Files.walk(fresh)) {
            assertThat(files.filter(Files::isRegularFile)
                            .map(file -> fresh.relativize(file).toString()))
                    .containsExactlyInAnyOrder(
                            "config.xml",
                            "jobs/a/config.xml",
                            "jobs/workspace/config.xml",
                            "secrets/master.key",
                            "plugins/git.jpi");
        }
        assertThat(fresh.resolve("jobs/a/config.xml")).hasContent("<project/>");
    }

    @Test
    void rejectsADamagedBackup() throws IOException {
        Path saved = backup.save();
        try (FileSystem zip = FileSystems.newFileSystem(saved)) {
            Files.write(zip.getPath("jobs/a/config.xml"), "<other/>".getBytes(StandardCharsets.UTF_8));
        }
        Path fresh = Files.createDirectories(folder.resolve("fresh"));
        assertThatThrownBy(() -> HomeRestore.from(saved, fresh))
                .hasMessageContaining("checksum of jobs/a/config.xml is wrong");
        assertThat(fresh.resolve("config.xml")).doesNotExist();
    }

    @Test
    void isDueAfterItsIntervalAndKeepsTheNewest() throws IOException {
        assertThat(backup.isDue(Duration.ofHours(1))).isTrue();
        Path saved = backup.save();
        assertThat(backup.isDue(Duration.ofHours(1))).isFalse();
        assertThat(backup.isDue(Duration.ZERO)).isTrue();
        Path older = Files.writeString(folder.resolve("kept/jenkins-20200101-000000.zip"), "");
        Files.writeString(folder.resolve("kept/other-20200101-000000.zip"), "");
        backup.prune(1);
        assertThat(saved).exists();
        assertThat(older).doesNotExist();
        assertThat(folder.resolve("kept/other-20200101-000000.zip")).exists();
    }
}
