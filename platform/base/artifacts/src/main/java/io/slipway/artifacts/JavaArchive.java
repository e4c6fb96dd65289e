package io.slipway.artifacts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.transfer.ArtifactException.Code;
import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.jdk.JavaBuild;
import io.slipway.runtime.jdk.JavaSource;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;

/**
 * An archive with a Java runtime, as a source lists it.
 *
 * @param name of the file
 */
public record JavaArchive(JavaBuild build, String name, URI uri, String sha256) {
    /** Finds it in the output of {@code sha256sum}, for files in {@code folder}. The last of several counts. */
    static Optional<JavaArchive> inChecksums(JavaBuild build, String checksums, URI folder) {
        return checksums
                .lines()
                .map(line -> line.strip().split(" +[*]?([.]/)?", 2))
                .filter(words -> words.length == 2 && Sha256.isOne(words[0]) && build.isIn(words[1]))
                .map(words -> new JavaArchive(build, words[1], folder.resolve(words[1]), words[0]))
                .reduce((earlier, later) -> later);
    }

    /** Finds it in the response to Adoptium's {@code /v3/assets/latest}. */
    static Optional<JavaArchive> inAssets(JavaBuild build, String assets, JavaSource source) {
        try {
            for (JsonNode asset : new JsonMapper().readTree(assets)) {
                JsonNode file = asset.at("/binary/package");
                String name = file.path("name").asText();
                String link = file.path("link").asText();
                String sha256 = file.path("checksum").asText();
                if (build.isIn(name) && link.matches("https?://.+") && Sha256.isOne(sha256)) {
                    return Optional.of(new JavaArchive(build, name, URI.create(link), sha256));
                }
            }
            return Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            throw new ArtifactException(
                    Code.UNREACHABLE,
                    source + " did not respond with a list of archives; check the network and the proxy settings",
                    e);
        }
    }
}
