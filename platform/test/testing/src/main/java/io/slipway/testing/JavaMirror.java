package io.slipway.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Fills a folder for {@code java-source} with small runtimes, whose {@code java} only prints its version. */
public final class JavaMirror {
    private static final String ADD = """
        set -e; cd "$0"; mkdir -p "$1/bin"
        { echo '#!/bin/sh'; echo "echo fetched Java $2"; } >"$1/bin/java"; chmod +x "$1/bin/java"
        echo "JAVA_VERSION=$2.0.1" >"$1/release"
        tar czf "$3" jdk; rm -r jdk
        { sha256sum "$3" || shasum -a 256 "$3"; } >>SHA256SUMS
        """;

    private JavaMirror() {}

    /** Adds an archive with the name and the layout that Eclipse Temurin has for this system, and returns it. */
    public static Path add(Path folder, int major, String os, String architecture) throws IOException {
        String name = "OpenJDK" + major + "U-jdk_" + architecture + "_" + os + "_hotspot_" + major + ".0.1_1.tar.gz";
        String home = os.equals("mac") ? "jdk/Contents/Home" : "jdk";
        Commands.run("sh", "-c", ADD, Files.createDirectories(folder).toString(), home, String.valueOf(major), name);
        return folder.resolve(name);
    }
}
