package io.slipway.systemtests;

import io.slipway.testing.Commands;
import io.slipway.testing.DockerEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A container image that build agents run in: a shell, the programs that their start needs, and a Java. It is made of
 * what this machine has, so that none is downloaded.
 */
final class AgentImage {
    static final String NAME = "build-agent";

    /** A file that only the image has. */
    static final String MARK = "/etc/made-for-builds";

    private static final String PACK = """
            set -eu
            java=$(readlink -f "$1")
            programs="/bin/sh $(command -v cat) $(command -v head) $(command -v mkdir) $(command -v rm) $(command -v sleep)"
            libraries=$(for file in $programs "$java/bin/java" $(find "$java/lib" -name '*.so'); do
              ldd "$file" 2>/dev/null | grep -o '/[^ )]*' || true
            done | grep -v "^$java/" | sort -u)
            tar --create --dereference --file "$2/image.tar" --exclude=jmods --exclude=src.zip --exclude=man --exclude=docs \\
              "$java" $programs $libraries --directory "$2/root" etc tmp 2>"$2/tar.err" || { cat "$2/tar.err" >&2; exit 1; }
            echo "$java"
            """;

    private AgentImage() {}

    /** Gives an engine the image, with the Java of {@code javaHome}. */
    static void load(DockerEngine engine, Path javaHome) throws IOException {
        Path folder = Files.createDirectories(engine.folder().resolve("image"));
        Files.createDirectories(folder.resolve("root/tmp"));
        Files.createDirectories(folder.resolve("root/etc"));
        Files.writeString(folder.resolve("root" + MARK), "in the image\n");
        String java = Commands.run("sh", "-c", PACK, "pack", javaHome.toString(), folder.toString())
                .strip();
        engine.docker(
                "import",
                "--change",
                "ENV JAVA_HOME=" + java,
                folder.resolve("image.tar").toString(),
                NAME);
    }
}
