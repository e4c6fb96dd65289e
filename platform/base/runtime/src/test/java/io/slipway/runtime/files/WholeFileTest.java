package io.slipway.runtime.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WholeFileTest {
    @TempDir
    private Path folder;

    private static WholeFile.Content text(String text) {
        return out -> out.write(text.getBytes(StandardCharsets.UTF_8));
    }

    private void assertFiles(String... names) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files.map(file -> String.valueOf(file.getFileName()))).containsExactlyInAnyOrder(names);
        }
    }

    @Test
    void replacesAFileOnlyWithCompleteContent() throws IOException {
        Path file = folder.resolve("a");
        WholeFile.write(file, text("old"));
        assertThatThrownBy(() -> WholeFile.write(file, out -> {
                    out.write(1);
                    throw new IOException("no space");
                }))
                .hasMessage("no space");
        assertThat(file).hasContent("old");
        WholeFile.write(file, text("new"));
        assertThat(file).hasContent("new");
        assertFiles("a");
    }

    @Test
    void replacesTheTargetOfALink() throws IOException {
        Path file = Files.writeString(folder.resolve("a"), "old");
        Path link = Files.createSymbolicLink(folder.resolve("link"), file);
        WholeFile.write(link, text("new"));
        assertThat(link).isSymbolicLink();
        assertThat(file).hasContent("new");
    }

    @Test
    void writesToADeviceInsteadOfReplacingIt() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("null"), Path.of("/dev/null"));
        WholeFile.write(link, text("x"));
        assertThat(link.toRealPath()).isEqualTo(Path.of("/dev/null"));
        assertThat(Files.isRegularFile(link)).isFalse();
        assertFiles("null");
    }

    @Test
    void explainsWhyItCannotWrite() {
        assertThatThrownBy(() -> WholeFile.write(folder, text("x"))).hasMessageContaining("it is a folder");
        assertThatThrownBy(() -> WholeFile.write(folder.resolve("no/a"), text("x")))
                .hasMessage("there is no folder " + folder.resolve("no") + "; create it first");
    }

    @Test
    void keepsTheModeOfAUsersFileAlsoWhileWriting() throws IOException {
        Path file = folder.resolve("a");
        WholeFile.replacePrivate(file, "old");
        var mode = PosixFilePermissions.fromString("rw-------");
        WholeFile.write(file, out -> {
            assertThat(Files.getPosixFilePermissions(folder.resolve("a.part"))).isEqualTo(mode);
            out.write('n');
            out.close();
        });
        assertThat(file).hasContent("n");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(mode);
    }

    @Test
    void replaceFollowsNoLinks() throws IOException {
        Path other = Files.writeString(folder.resolve("other"), "kept");
        WholeFile.link(folder.resolve("a"), other);
        WholeFile.link(folder.resolve("a.part"), other);
        WholeFile.replace(folder.resolve("a"), "new");
        assertThat(other).hasContent("kept");
        assertThat(folder.resolve("a")).hasContent("new");
        assertFiles("a", "other");
    }
}
