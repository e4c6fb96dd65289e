package io.slipway.installer.web;

import io.slipway.installer.inventory.ClusterYamlTemplate;
import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.text.TextReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** {@code cluster.yaml} on disk, which others may change in the meantime. Thread-safe. */
final class ClusterYamlFile {
    private final Path file;
    private final Optional<String> fixed;

    /** @param fixed a text that is used instead of the file and cannot be changed */
    ClusterYamlFile(Path file, Optional<String> fixed) {
        this.file = file.toAbsolutePath().normalize();
        this.fixed = fixed;
    }

    /**
     * The content of the file.
     *
     * @param there whether it exists; otherwise the text is a template
     * @param version of the text, for {@link #write}
     */
    record Content(String text, boolean there, String version) {}

    Path file() {
        return file;
    }

    boolean isFixed() {
        return fixed.isPresent();
    }

    /** @throws io.slipway.runtime.text.TextException if it cannot be read */
    synchronized Content read() {
        if (fixed.isPresent()) {
            return new Content(fixed.get(), true, "");
        }
        if (!Files.exists(file)) {
            ClusterYamlTemplate.Answers nothing =
                    new ClusterYamlTemplate.Answers("slipway", List.of(), List.of(), List.of(), "root", "");
            return new Content(ClusterYamlTemplate.file(nothing), false, "");
        }
        String text = new TextReader().read(file).text();
        return new Content(text, true, Sha256.of(text));
    }

    /**
     * Replaces the text completely or not at all.
     *
     * @param version the version that was edited
     * @return false if the file has changed since; nothing is written then
     */
    synchronized boolean write(String text, String version) {
        if (fixed.isPresent() || !read().version().equals(version)) {
            return false;
        }
        WholeFile.writeText(file, text);
        return true;
    }
}
