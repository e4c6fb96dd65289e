package io.slipway.installer.release;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Which clusters a release can take over.
 *
 * @param formatLevel the highest format level of the log that it reads
 * @param version the version of its programs for packages; empty if it is not known
 */
public record Compatibility(int formatLevel, String version) {
    /** A setting of agents that new files have, and that releases before 0.4.0 refuse. */
    public static final String ENFORCE_DISK = "enforce-disk";

    /** Builds of 0.1.0 without jobs, such as 6ad21c4. No later release writes a log that they read. */
    public static final int BEFORE_LEVELS = 0;

    /** The last build of 0.1.0, which does not state its level. */
    public static final int FIRST_LEVEL = 1;

    /** The first level at which the log can be encrypted. */
    public static final int ENCRYPTION_LEVEL = 4;

    private static final int NETWORK_LEVEL = 3;
    private static final int DISK_LEVEL = 4;
    private static final String VERSION = "(\\d{1,9}(?:\\.\\d{1,9})*)";
    private static final Pattern LIBRARY =
            Pattern.compile("[^/]*/lib/(?:client/)?slipway-replication-" + VERSION + ".*\\.jar");
    private static final Pattern PROGRAM = Pattern.compile("io\\.slipway:[a-z0-9-]+:" + VERSION);

    /** Reads an archive, which takes a few seconds. */
    public static Compatibility of(ReleaseArchive archive) {
        List<String> names = ReleaseArchive.names(archive.file());
        int unstated =
                names.stream().anyMatch(name -> name.contains("/lib/slipway-jobs-")) ? FIRST_LEVEL : BEFORE_LEVELS;
        return new Compatibility(
                names.stream()
                        .filter(name -> name.matches("[^/]*/format-level"))
                        .findFirst()
                        .map(name -> level(archive.file(), name))
                        .orElse(unstated),
                names.stream()
                        .map(LIBRARY::matcher)
                        .filter(Matcher::matches)
                        .map(found -> found.group(1))
                        .findFirst()
                        .orElse(""));
    }

    private static int level(Path archive, String name) {
        String text = ReleaseArchive.text(archive, name).strip();
        if (!text.matches("\\d{1,9}")) {
            throw new ReleaseException(name + " in " + archive + " is '" + text
                    + "', expected a number; build the archive again with './slipway dist'");
        }
        return Integer.parseInt(text);
    }

    /** Whether the release has the container network. */
    public boolean hasNetwork() {
        return formatLevel >= NETWORK_LEVEL;
    }

    /** Whether its agents have the setting {@code enforce-disk}. */
    public boolean enforcesDisks() {
        return formatLevel >= DISK_LEVEL;
    }

    /** A program of a later release that the definition of an app, a pod or a job names. */
    public Optional<String> missingProgram(String definition) {
        return PROGRAM.matcher(definition)
                .results()
                .filter(found -> !version.isEmpty() && Arrays.compare(numbers(found.group(1)), numbers(version)) > 0)
                .map(MatchResult::group)
                .findFirst();
    }

    private static int[] numbers(String version) {
        return Arrays.stream(version.split("\\.")).mapToInt(Integer::parseInt).toArray();
    }
}
