package io.slipway.runtime.version;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A build of Slipway.
 *
 * @param version such as {@code 1.2.3}
 * @param commit the abbreviated commit of its sources; empty if it is not known
 */
public record Build(String version, String commit) {
    /** The version of this program, from the Maven property {@code revision}. */
    public static final String VERSION = readVersion();

    /** The oldest version whose masters, agents and installations this program works with: the last release. */
    public static final String OLDEST_SUPPORTED = "0.4.0";

    private static final Build OWN = new Build(VERSION, readCommit());

    /** The build of this process. Its commit is known if the launcher has started it. */
    public static Build own() {
        return OWN;
    }

    /** Reads the result of {@link #text}. */
    public static Build parse(String text) {
        int plus = text.indexOf('+');
        return plus < 0 ? new Build(text, "") : new Build(text.substring(0, plus), text.substring(plus + 1));
    }

    /** As nodes report it: {@code 1.2.3+commit}, or only the version. */
    public String text() {
        return commit.isEmpty() ? version : version + "+" + commit;
    }

    /**
     * Returns why this program refuses to work with that build, or nothing if it is new enough. A version that does not
     * begin with a number is too old. The caller adds the step that updates it.
     *
     * @param subject what runs that build, such as {@code agent 10.0.0.11}
     */
    public Optional<String> tooOld(String subject) {
        String numbers = version.replaceFirst("(?s)^((\\d+\\.)*\\d+)?.*", "$1");
        if (!numbers.isEmpty() && Version.parse(numbers).compareTo(Version.parse(OLDEST_SUPPORTED)) >= 0) {
            return Optional.empty();
        }
        return Optional.of(subject + " runs " + (numbers.isEmpty() ? "an unknown version" : "Slipway " + numbers)
                + ", but Slipway " + VERSION + " needs " + OLDEST_SUPPORTED + " or later");
    }

    private static String readVersion() {
        try (InputStream in = Build.class.getResourceAsStream("version.txt")) {
            if (in == null) {
                throw new IllegalStateException("version.txt is missing from the program's jar");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String readCommit() {
        String distribution = System.getProperty("slipway.dist");
        if (distribution == null) {
            return "";
        }
        Path file = Path.of(distribution, "commit");
        try {
            return Files.isReadable(file) ? Files.readString(file).strip() : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
