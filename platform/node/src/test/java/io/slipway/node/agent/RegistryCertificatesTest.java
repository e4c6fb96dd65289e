package io.slipway.node.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RegistryCertificatesTest {

    @Test
    void followsTheClusterAndLeavesOtherFilesAlone(@TempDir Path root) throws IOException {
        Path folder = root.resolve("docker/certs.d");
        RegistryCertificates copy = new RegistryCertificates(List.of(folder), root);

        copy.accept("""
                {"registries":[{"app":"/a","addresses":["a:1","../outside"],"certificate":"PEM"},
                  {"app":"/plain","addresses":["b:1"]}]}""".getBytes(StandardCharsets.UTF_8));
        assertThat(files(root)).singleElement().satisfies(file -> {
            assertThat(file)
                    .hasParent(folder.resolve("a:1"))
                    .hasExtension("crt")
                    .hasContent("PEM");
        });

        Path ofAdmin = Files.writeString(folder.resolve("a:1/ca.crt"), "");
        new RegistryCertificates(List.of(folder), root).accept("{\"registries\":[]}".getBytes(StandardCharsets.UTF_8));
        assertThat(files(root)).containsExactly(ofAdmin);
    }

    private static List<Path> files(Path root) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }
}
