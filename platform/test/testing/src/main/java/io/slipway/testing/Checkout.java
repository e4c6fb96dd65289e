package io.slipway.testing;

import java.nio.file.Files;
import java.nio.file.Path;

/** The source checkout in which the tests run. Tests name its files from the root, so that modules can move. */
public final class Checkout {
    private Checkout() {}

    /** Returns the absolute path of the checkout. */
    public static Path root() {
        Path start = Path.of("").toAbsolutePath();
        for (Path folder = start; folder != null; folder = folder.getParent()) {
            if (Files.isRegularFile(folder.resolve(".ci/run"))) {
                return folder;
            }
        }
        throw new IllegalStateException(start + " is not inside a checkout of Slipway");
    }

    /** Returns the absolute path of a file or folder, such as {@code docs/architecture.md}. */
    public static Path path(String fromRoot) {
        return root().resolve(fromRoot);
    }
}
