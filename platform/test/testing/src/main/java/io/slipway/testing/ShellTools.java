package io.slipway.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** Values of {@code PATH} with other implementations of the basic commands first, for tests of shell scripts. */
public final class ShellTools {
    static final String UUTILS = "/usr/lib/cargo/bin/coreutils";

    private ShellTools() {}

    /** Those of this machine. */
    public static String own() {
        return Objects.requireNonNull(System.getenv("PATH"));
    }

    /** As on Ubuntu since 25.10. See {@link Need#UUTILS}. */
    public static String uutils() {
        return UUTILS + ":" + own();
    }

    /** As on Alpine, including {@code sh}. Creates links below {@code folder}. See {@link Need#BUSYBOX}. */
    public static String busybox(Path folder) throws IOException {
        Path links = Files.createDirectories(folder.resolve("busybox"));
        Commands.run("sh", "-c", "\"$(command -v busybox)\" --install -s \"$0\"", links.toString());
        return links + ":" + own();
    }
}
