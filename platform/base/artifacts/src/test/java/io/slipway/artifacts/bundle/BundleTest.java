package io.slipway.artifacts.bundle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.artifacts.bundle.Manifest.Item;
import io.slipway.artifacts.bundle.Manifest.Packaged;
import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.runtime.files.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BundleTest {
    @TempDir
    Path folder;

    private Path write(String name) throws IOException {
        Map<String, Path> sources = new HashMap<>();
        List<Item> files = new ArrayList<>();
        for (String source : List.of("repository", "https://x.example/a.war", "org.example:a:1")) {
            Path file = folder.resolve("f" + files.size());
            Files.writeString(file, source.repeat(1000));
            String sha256 = Sha256.of(file);
            sources.put(sha256, file);
            files.add(new Item(sha256, Files.size(file), source));
        }
        Manifest manifest =
                Manifest.of(List.of(new Packaged("a", "1")), files.get(0).sha256(), files);
        Path target = folder.resolve(name);
        BundleWriter.write(manifest, sources, target);
        return target;
    }

    @Test
    void readsWhatWasWritten() throws IOException {
        Path path = write("one");
        assertThat(write("two")).hasSameBinaryContentAs(path);
        try (BundleReader bundle = BundleReader.open(path)) {
            List<Long> progress = new ArrayList<>();
            bundle.verify(progress::add);
            assertThat(progress).hasSize(3).last().isEqualTo(bundle.manifest().bytes());
            assertThat(bundle.manifest().addresses()).containsOnlyKeys("https://x.example/a.war");
            assertThat(bundle.id()).isEqualTo(Sha256.of(bundle.manifest().toBytes()));
        }
        assertThat(folder.resolve("one.part")).doesNotExist();
    }

    @Test
    void findsEveryDamage() throws IOException {
        Path path = write("b");
        byte[] whole = Files.readAllBytes(path);
        for (int cut : new int[] {0, 1, whole.length / 2, whole.length - 1}) {
            Files.write(path, java.util.Arrays.copyOf(whole, cut));
            assertThatThrownBy(() -> BundleReader.open(path))
                    .isInstanceOf(ArtifactException.class)
                    .hasMessageContaining("copy it again");
        }
        byte[] changed = whole.clone();
        int at = new String(whole, StandardCharsets.ISO_8859_1).indexOf("x.example/a.warhttps");
        changed[at]++;
        Files.write(path, changed);
        try (BundleReader bundle = BundleReader.open(path)) {
            assertThatThrownBy(() -> bundle.verify(done -> {}))
                    .isInstanceOf(ArtifactException.class)
                    .hasMessageContaining("https://x.example/a.war");
        }
        assertThatThrownBy(() -> BundleReader.open(folder.resolve("none"))).hasMessageContaining("there is no bundle");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{ | Unexpected end-of-input",
                "null | it is empty",
                "{} | its format is 'null'",
                "{'format':'slipway-bundle','version':9} | it has version 9 of the format",
                "{'format':'slipway-bundle','version':1} | packages, repository or files is missing",
                "{'format':'slipway-bundle','version':1,'packages':[],'repository':'a',"
                        + "'files':[{'sha256':'../x','size':1,'source':'s'}]}"
                        + " | is not valid",
            })
    void refusesAManifestThatIsNotValid(String json, String message) {
        byte[] bytes = json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        assertThatThrownBy(() -> Manifest.parse(bytes))
                .isInstanceOf(ArtifactException.class)
                .hasMessageContaining(message);
    }
}
