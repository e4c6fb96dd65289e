package io.slipway.packages.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.packages.source.RepositoryFile;
import io.slipway.testing.Checkout;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalRepositoryTest {
    private static final Path OWN = Checkout.path("universe-packages/packages");

    @TempDir
    Path folder;

    @Test
    void aBuiltFileHasTheSameContentAsItsFolder() throws IOException {
        Path json = folder.resolve("r.json");
        Path zip = folder.resolve("r.zip");
        try (OutputStream out = Files.newOutputStream(json)) {
            RepositoryFile.writeJson(RepositoryFile.definitions(OWN), new SourceFolder(OWN).locks(), out);
        }
        try (OutputStream out = Files.newOutputStream(zip)) {
            RepositoryFile.writeZip(OWN, out);
        }
        PackageJson.Content expected = new LocalRepository(OWN).read(size -> {});
        assertThat(expected.locks()).isNotEmpty();
        for (Path file : new Path[] {json, zip}) {
            PackageJson.Content content = new LocalRepository(file).read(size -> {});
            assertThat(content.packages())
                    .extracting(one -> one.definition().json())
                    .containsExactlyInAnyOrderElementsOf(expected.packages().stream()
                            .map(one -> one.definition().json())
                            .toList());
            assertThat(content.locks().keySet()).isEqualTo(expected.locks().keySet());
        }
    }

    @Test
    void refusesAFileThatIsNoRepositoryAndLocksThatWereChanged() throws IOException {
        Path file = folder.resolve("r.json");
        Files.writeString(file, "<html>");
        assertThatThrownBy(() -> new LocalRepository(file).read(size -> {}))
                .isInstanceOf(IllegalArgumentException.class);
        Files.writeString(file, "{\"locks\":{\"" + "a".repeat(64) + "\":\"text\"},\"packages\":[]}");
        assertThat(new LocalRepository(file).read(size -> {}).locks()).isEmpty();
    }
}
