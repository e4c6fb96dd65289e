package io.slipway.packages.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.packages.repository.SourceFolder;
import io.slipway.testing.Checkout;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RepositoryFileTest {
    private static final Path OWN = Checkout.path("universe-packages/packages");

    @TempDir
    Path folder;

    private static byte[] json(Path source) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        RepositoryFile.writeJson(RepositoryFile.definitions(source), new SourceFolder(source).locks(), out);
        return out.toByteArray();
    }

    private static byte[] zip(Path source) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        RepositoryFile.writeZip(source, out);
        return out.toByteArray();
    }

    @Test
    void equalSourcesMakeEqualFiles() throws IOException {
        try (Stream<Path> files = Files.walk(OWN)) {
            for (Path file : files.sorted(java.util.Comparator.reverseOrder())
                    .filter(Files::isRegularFile)
                    .toList()) {
                Path copy = folder.resolve(OWN.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
                Files.setLastModifiedTime(copy, FileTime.from(Instant.EPOCH));
            }
        }
        assertThat(json(folder)).isEqualTo(json(OWN));
        assertThat(zip(folder)).isEqualTo(zip(OWN));
    }

    @Test
    void aPackageThatIsNotValidIsNamed() throws IOException {
        Path release = Files.createDirectories(folder.resolve("A/ab/0"));
        Files.write(release.resolve("package.json"), "{\"name\":\"ab\"}".getBytes(StandardCharsets.UTF_8));
        assertThatThrownBy(() -> RepositoryFile.definitions(folder))
                .hasMessageStartingWith(release + ": packagingVersion is ''");
    }
}
