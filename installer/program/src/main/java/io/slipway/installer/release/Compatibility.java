package io.slipway.installer.release;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Which clusters a release can take over.
 *
 * @param formatLevel the highest format level of the log that it reads
 * @param version the version of its programs for packages; empty if it is not known
 * @param superseded the releases of packages that its catalogue no longer has, each as {@code NAME VERSION}
 */
public record Compatibility(int formatLevel, String version, Set<String> superseded) {
    private static final String VERSION = "(\\d{1,9}(?:\\.\\d{1,9})*)";
    private static final Pattern LIBRARY =
            Pattern.compile("[^/]*/lib/(?:client/)?slipway-replication-" + VERSION + ".*\\.jar");
    private static final Pattern PROGRAM = Pattern.compile("io\\.slipway:[a-z0-9-]+:" + VERSION);

    /** Reads an archive, which takes a few seconds. */
    public static Compatibility of(ReleaseArchive archive) {
        List<String> names = ReleaseArchive.names(archive.file());
        return new Compatibility(
                find(names, "format-level")
                        .map(name -> level(archive.file(), name))
                        .orElse(0),
                names.stream()
                        .map(LIBRARY::matcher)
                        .filter(Matcher::matches)
                        .map(found -> found.group(1))
                        .findFirst()
                        .orElse(""),
                find(names, "universe/superseded.txt").stream()
                        .flatMap(name ->
                                ReleaseArchive.text(archive.file(), name).lines())
                        .filter(line -> !line.isBlank() && !line.startsWith("#"))
                        .collect(Collectors.toUnmodifiableSet()));
    }

    private static Optional<String> find(List<String> names, String path) {
        return names.stream()
                .filter(name -> name.substring(name.indexOf('/') + 1).equals(path))
                .findFirst();
    }

    private static int level(Path archive, String name) {
        String text = ReleaseArchive.text(archive, name).strip();
        if (!text.matches("\\d{1,9}")) {
            throw new ReleaseException(name + " in " + archive + " is '" + text
                    + "', expected a number; build the archive again with './slipway dist'");
        }
        return Integer.parseInt(text);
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
