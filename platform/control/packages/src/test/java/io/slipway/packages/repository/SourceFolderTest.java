package io.slipway.packages.repository;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.cosmosapi.PackageDefinition;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SourceFolderTest {
    @TempDir
    private Path folder;

    private void write(String file, String text) throws Exception {
        Path path = folder.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
    }

    private void pack(String release, String name) throws Exception {
        write(
                release + "/package.json",
                "{\"packagingVersion\":\"4.0\",\"name\":\"" + name
                        + "\",\"version\":\"1\",\"maintainer\":\"m\",\"description\":\"d\",\"tags\":[]}");
    }

    @Test
    void insertsFilesAsJsonTextWithoutTags() throws Exception {
        pack("whole/0", "whole");
        write("whole/0/marathon.json.mustache", "\"{{> run.sh}}\" {{> ../package.json}}");
        write("whole/0/files/run.sh", "echo \"$1 {{é}}\"\n");
        pack("linked/0", "linked");
        write("linked/0/marathon.json.mustache", "{{> link}}");
        Files.createSymbolicLink(
                Files.createDirectory(folder.resolve("linked/0/files")).resolve("link"),
                folder.resolve("whole/0/package.json"));

        assertThat(new SourceFolder(folder).read(size -> {}))
                .extracting(one -> one.definition().template().orElseThrow())
                .containsExactly("\"echo \\\"$1 \\u007b\\u007bé}}\\\"\\n\" {{> ../package.json}}");
    }

    @Test
    void readsPackagesWithAndWithoutTheFolderOfTheLetter() throws Exception {
        pack("G/good/12", "good");
        write("G/good/12/marathon.json.mustache", "{}");
        write("G/good/12/config.json", "{\"z\":1,\"a\":2}");
        pack("plain/0", "plain");
        assertThat(new SourceFolder(folder).read(size -> {}))
                .extracting(StoredPackage::name)
                .containsExactly("good", "plain");
        PackageDefinition good =
                new SourceFolder(folder).read(size -> {}).get(0).definition();
        assertThat(good.releaseVersion()).isEqualTo(12);
        assertThat(good.template()).contains("{}");
        assertThat(good.config().orElseThrow().toString()).isEqualTo("{\"z\":1,\"a\":2}");
    }

    @Test
    void leavesOutOnlyWhatIsBroken() throws Exception {
        pack("G/good/0", "good");
        pack("G/good/next", "good");
        pack("B/bad/0", "bad");
        write("B/bad/0/resource.json", "{\"a\":");
        pack("B/badname/0", "othername");
        write("B/badly/0/package.json", "{\"packagingVersion\":\"9.0\"}");
        pack("D/device/0", "device");
        Files.createSymbolicLink(folder.resolve("D/device/0/marathon.json.mustache"), Path.of("/dev/null"));
        assertThat(new SourceFolder(folder).read(size -> {}))
                .extracting(StoredPackage::name)
                .containsExactly("good");
    }

    @Test
    void tellsThatAFileHasChanged() throws Exception {
        pack("G/good/0", "good");
        String before = new SourceFolder(folder).fingerprint();
        assertThat(new SourceFolder(folder).fingerprint()).isEqualTo(before);
        write("G/good/0/config.json", "{}");
        assertThat(new SourceFolder(folder).fingerprint()).isNotEqualTo(before);
    }
}
