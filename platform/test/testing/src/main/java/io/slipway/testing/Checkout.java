package io.slipway.testing;

import java.io.IOException;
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

    /** Returns the text of a page from a heading of the second level to the next one. */
    public static String section(String page, String heading) throws IOException {
        String text = Files.readString(path(page));
        int start = text.indexOf("\n## " + heading + "\n");
        if (start < 0) {
            throw new AssertionError(page + " has no section '" + heading + "'");
        }
        int end = text.indexOf("\n## ", start + 1);
        return text.substring(start + 1, end < 0 ? text.length() : end + 1);
    }
}
