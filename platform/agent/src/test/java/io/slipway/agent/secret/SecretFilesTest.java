package io.slipway.agent.secret;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.TaskFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretFilesTest {
    private static final ContainerId ID = new ContainerId("one");

    @TempDir
    Path work;

    @TempDir
    Path sandbox;

    @TempDir
    Path outside;

    private static TaskFile file(String path, TaskFile.Kind kind, String value) {
        return new TaskFile(path, List.of(new TaskFile.Part(kind, value)), 0640, null);
    }

    private void write(TaskFile... files) throws IOException {
        new SecretFiles(work).write(ID, sandbox, Map.of());
        new SecretFiles(work)
                .writeConfig(
                        ID, sandbox, List.of(files), new FileContents(Map.of("db", "x".repeat(1 << 19)), Map.of()));
    }

    @Test
    void replacesFetchedFilesWithoutWritingThroughLinks() throws IOException {
        Path cached = Files.writeString(outside.resolve("cached"), "old");
        Files.createLink(sandbox.resolve("hard"), cached);
        Files.createSymbolicLink(sandbox.resolve("soft"), cached);
        Files.createSymbolicLink(sandbox.resolve("folder"), outside);
        write(file("hard", TaskFile.Kind.TEXT, "new"), file("soft", TaskFile.Kind.BASE64, "AP8="));
        assertThatThrownBy(() -> write(file("folder/cached", TaskFile.Kind.TEXT, "new")))
                .hasMessageContaining("not in a folder of the sandbox");
        assertThat(cached).hasContent("old");
        assertThat(sandbox.resolve("soft")).hasBinaryContent(new byte[] {0, -1});
        assertThat(Files.getPosixFilePermissions(sandbox.resolve("hard")))
                .isEqualTo(PosixFilePermissions.fromString("rw-r-----"));
    }

    @Test
    void filesWithSecretsLastAsLongAsTheirTask() throws IOException {
        TaskFile mounted = file("/etc/key", TaskFile.Kind.SECRET, "db");
        write(file("key", TaskFile.Kind.SECRET, "db"), mounted);
        SecretFiles files = new SecretFiles(work);
        files.removeOrphans(Set.of(ID));
        assertThat(sandbox.resolve("key")).isSymbolicLink().exists();
        assertThat(files.mounted(ID, List.of(mounted)).keySet()).singleElement().matches(Files::exists);
        files.removeOrphans(Set.of());
        assertThat(work.resolve("secrets")).isEmptyDirectory();
    }

    @Test
    void refusesTemplatesThatCannotBeFilled() {
        assertThatThrownBy(() -> write(file("a", TaskFile.Kind.VARIABLE, "PORT7")))
                .hasMessageContaining("needs the variable PORT7");
        assertThatThrownBy(() -> write(new TaskFile(
                        "a", Collections.nCopies(10_000, new TaskFile.Part(TaskFile.Kind.SECRET, "db")), 0600, null)))
                .hasMessageContaining("more than");
    }
}
