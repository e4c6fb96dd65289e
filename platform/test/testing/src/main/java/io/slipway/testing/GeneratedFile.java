package io.slipway.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** A file of the checkout whose content follows from the code. */
public final class GeneratedFile {
    private GeneratedFile() {}

    /** Fails unless the file has this text. The text is left in {@code target/generated}, to be copied from there. */
    public static void check(String path, String expected) throws IOException {
        Path copy = Checkout.path("target/generated/" + path);
        Files.createDirectories(Objects.requireNonNull(copy.getParent()));
        Files.writeString(copy, expected);
        if (!Files.exists(Checkout.path(path))
                || !Files.readString(Checkout.path(path)).equals(expected)) {
            throw new AssertionError(path + " is outdated: cp target/generated/" + path + " " + path);
        }
    }
}
