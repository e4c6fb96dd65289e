package io.slipway.cli.bundle;

import io.slipway.artifacts.bundle.BundleWriter;
import io.slipway.artifacts.bundle.Manifest;
import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.cli.command.CommandException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Everything for a bundle, downloaded and ready to be written.
 *
 * @param sources where each file is, by its SHA-256
 * @param parts the size of each package
 */
record BundleContents(Manifest manifest, Map<String, Path> sources, List<Part> parts) {
    /**
     * The files of a package.
     *
     * @param files their number, including those that other packages need too
     */
    record Part(String name, String version, int files, long bytes) {}

    void write(Path target) {
        try {
            BundleWriter.write(manifest, sources, target);
        } catch (ArtifactException e) {
            throw new CommandException(e.getMessage() + ".");
        }
    }
}
