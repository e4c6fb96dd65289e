package io.slipway.artifacts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.artifacts.testing.Fetchers;
import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.transfer.ArtifactException.Code;
import io.slipway.artifacts.transfer.Cancellation;
import io.slipway.runtime.files.Sha256;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An agent that runs as root fetches local files for a task of another user. */
@Needs(Need.ROOT)
class OtherUserFetchTest {
    private static final List<String> AS_NOBODY =
            List.of("/usr/bin/setpriv", "--reuid=65534", "--regid=65534", "--clear-groups", "--");

    @TempDir
    Path folder;

    private Path sandbox;
    private Fetcher fetcher;

    @BeforeEach
    void open() throws IOException {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        sandbox = Files.createDirectory(folder.resolve("sandbox"));
        fetcher = Fetchers.at(folder.resolve("cache"));
    }

    @AfterEach
    void close() {
        if (fetcher != null) {
            fetcher.close();
        }
    }

    private void fetch(FetchItem item) {
        fetcher.fetch(
                new FetchRequest(List.of(item), sandbox, null, null, AS_NOBODY),
                FetchListener.SILENT,
                new Cancellation());
    }

    private Path file(String name, String permissions) throws IOException {
        Path file = Files.writeString(folder.resolve(name), "content of " + name);
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
    }

    private void assertFails(Code code, Path source) {
        assertThatThrownBy(() -> fetch(FetchItem.of(source.toString())))
                .isInstanceOfSatisfying(
                        ArtifactException.class, e -> assertThat(e.code()).isEqualTo(code))
                .hasMessageContaining("cannot fetch '" + source + "'");
        assertThat(sandbox).isEmptyDirectory();
        assertThat(folder.resolve("cache/partial")).isEmptyDirectory();
    }

    @Test
    void copiesFilesThatTheTasksUserCanRead() throws IOException {
        Path open = file("it's open $(id).txt", "rw-r--r--");
        fetch(FetchItem.of(open.toString()));
        fetch(new FetchItem(open.toUri().toString(), true, true, false, "bin/tool", Sha256.of(open)));
        assertThat(sandbox.resolve(open.getFileName())).hasSameBinaryContentAs(open);
        assertThat(sandbox.resolve("bin/tool")).isExecutable();
    }

    @Test
    void unpacksFilesThatTheTasksUserCanRead() throws IOException {
        Path packed = folder.resolve("dump.sql.gz");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(packed))) {
            out.write("select 1".getBytes(StandardCharsets.UTF_8));
        }
        fetch(FetchItem.of(packed.toString()));
        assertThat(sandbox.resolve("dump.sql")).hasContent("select 1");
        assertThat(sandbox.resolve("dump.sql.gz")).hasSameBinaryContentAs(packed);
    }

    @Test
    void refusesFilesThatOnlyTheAgentCanRead() throws IOException {
        Path secret = file("key", "rw-------");
        Path closed = Files.createDirectory(folder.resolve("closed"));
        Path inside = Files.writeString(closed.resolve("open-in-a-closed-folder"), "x");
        Files.setPosixFilePermissions(closed, PosixFilePermissions.fromString("rwx------"));
        assertFails(Code.REFUSED, secret);
        assertFails(Code.REFUSED, inside);
        assertFails(Code.REFUSED, Files.createSymbolicLink(folder.resolve("link"), secret));
        assertFails(
                Code.REFUSED,
                Files.createSymbolicLink(folder.resolve("folders"), closed).resolve("any"));
    }

    @Test
    void reportsMissingFiles() {
        assertFails(Code.NOT_FOUND, folder.resolve("nothing"));
        assertFails(Code.NOT_FOUND, folder);
        assertFails(Code.NOT_FOUND, Path.of("/dev/zero"));
    }

    @Test
    void hidesTheAgentsEnvironment() throws IOException {
        fetch(new FetchItem("/proc/self/environ", false, false, false, "variables", null));
        assertThat(sandbox.resolve("variables"))
                .content()
                .startsWith("PATH=/usr/bin:/bin")
                .doesNotContain("HOME=");
    }
}
