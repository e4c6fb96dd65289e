package io.slipway.agent.container;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Where the image of one task can come from, apart from a registry that is open.
 *
 * @param pullConfig the task's own logins, as the text of a Docker configuration; null without one
 * @param pullSecret the path of the secret that this text is from; null if it is not known
 * @param bundled the image in an imported bundle; null if the task names none
 */
public record ImageSource(
        @Nullable String pullConfig,
        @Nullable String pullSecret,
        @Nullable Bundled bundled) {
    /**
     * The archive of an image on the masters.
     *
     * @param sha256 of the archive
     */
    public record Bundled(String sha256, Download download) {}

    /** Gets an archive from the masters. */
    @FunctionalInterface
    public interface Download {
        /** Blocks until it is done or interrupted. Empty if the masters do not have it. */
        Optional<Path> get(Consumer<String> progress);
    }

    @Override
    public String toString() {
        return bundled == null ? "a registry" : "bundled file " + bundled.sha256();
    }
}
