package io.slipway.runtime.jdk;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * A version of Java for one kind of machine, in the words of Eclipse Temurin.
 *
 * @param os {@code linux}, {@code alpine-linux} or {@code mac}
 * @param architecture such as {@code x64} or {@code aarch64}
 */
public record JavaBuild(int major, String os, String architecture) {
    /** The versions that agents fetch, newest first: those with long-term support. */
    public static final List<Integer> MAJORS = List.of(25, 21, 17, 11, 8);

    /** Also accepts the names that Java, {@code uname} and container images have for systems and processors. */
    public JavaBuild {
        String system = os.toLowerCase(Locale.ROOT);
        os = system.startsWith("mac") || system.equals("darwin") ? "mac" : system;
        architecture = switch (architecture) {
            case "amd64", "x86_64" -> "x64";
            case "arm64" -> "aarch64";
            default -> architecture;
        };
    }

    /** This version for the machine of this process. */
    public static JavaBuild forThisMachine(int major) {
        String os = Files.exists(Path.of("/etc/alpine-release")) ? "alpine-linux" : System.getProperty("os.name");
        return new JavaBuild(major, os, System.getProperty("os.arch"));
    }

    /** A regular expression, also for {@code grep -E}, for the names of its archives. */
    public String filePattern() {
        return "OpenJDK" + major + "U-(jdk|jre)_" + architecture + "_" + os + "_[A-Za-z0-9_.-]+[.]tar[.]gz";
    }

    /** Whether a file with this name is an archive of it. */
    public boolean isIn(String fileName) {
        return fileName.matches(filePattern());
    }

    @Override
    public String toString() {
        return "Java " + major + " for " + os + "/" + architecture;
    }
}
