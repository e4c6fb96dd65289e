package io.slipway.node.process;

import io.slipway.runtime.version.Build;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The files that came with this program.
 *
 * @param root the folder that holds {@code lib}, {@code repository} and {@code universe}
 */
public record Distribution(Path root) {
    /** The version of Slipway. */
    public static final String VERSION = Build.VERSION;

    /** The folder that the launcher sets. @throws NodeException when this process was not started by the launcher */
    static Distribution ofProcess() {
        String root = System.getProperty("slipway.dist");
        if (root == null || !Files.isDirectory(Path.of(root))) {
            throw new NodeException("the folder of the distribution is not known (system property slipway.dist is "
                    + root + "); start Slipway with its launcher, bin/slipway");
        }
        return new Distribution(Path.of(root).toAbsolutePath().normalize());
    }

    /** The launcher, {@code bin/slipway}. */
    public Path launcher() {
        return root.resolve("bin").resolve("slipway");
    }

    /** The sources of the packages. */
    public Path universe() {
        return root.resolve("universe");
    }

    /** The manual as HTML. */
    public Path manual() {
        return root.resolve("manual").resolve("html");
    }

    /** The programs of packages and pipelines, in Maven layout. */
    public Path repository() {
        return root.resolve("repository");
    }
}
