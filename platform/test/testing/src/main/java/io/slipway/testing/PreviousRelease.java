package io.slipway.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A release from which clusters are upgraded. It is built once from the Git history, and kept in the user's cache
 * folder. Tests that use it need {@link Need#HISTORY}, and do not change its files.
 */
public record PreviousRelease(String version, String commit) {
    /** The newest release. */
    public static final PreviousRelease LAST = new PreviousRelease("0.4.0", "46463b6cbfe7e501c949d9acdf9b7d1458776041");

    private static final Duration BUILD_LIMIT = Duration.ofMinutes(20);
    private static final String BUILD = """
        rm -rf "$FOLDER.part"
        mkdir -p "$FOLDER.part/source"
        cd "$FOLDER.part"
        git -C "$CHECKOUT" archive "$COMMIT" | tar -xf - -C source
        MAVEN_OPTS="-XX:TieredStopAtLevel=1 $MAVEN_OPTS" source/slipway dist --output .
        rm -rf source
        tar -xzf slipway-*.tar.gz
        mv "$FOLDER.part" "$FOLDER"
        """;

    /** Returns the archive, as {@code ./slipway dist} of that commit writes it. */
    public Path archive() {
        return built(commit).resolve("slipway-" + version + ".tar.gz");
    }

    /** Returns the folder with {@code bin/slipway}. */
    public Path unpacked() {
        return built(commit).resolve("slipway-" + version);
    }

    /** Returns the paths of its sources in these files and folders. */
    public List<String> files(String... paths) {
        return git(Stream.concat(Stream.of("ls-tree", "-r", "--name-only", commit), Stream.of(paths)))
                .lines()
                .toList();
    }

    /** Returns the text of one of its sources. */
    public String read(String path) {
        return git(Stream.of("show", commit + ":" + path));
    }

    private static String git(Stream<String> arguments) {
        return Commands.run(Stream.concat(Stream.of("git", "-C", Checkout.root().toString()), arguments)
                .toArray(String[]::new));
    }

    /** Returns the highest format level of the log that it reads. */
    public int formatLevel() {
        return levelIn(unpacked().resolve("format-level"));
    }

    /** Returns whether this checkout has a higher format level, so that finalizing an upgrade ends the way back. */
    public boolean hasLowerFormatLevel() {
        return formatLevel() < levelIn(Checkout.path("distribution/format-level"));
    }

    private static int levelIn(Path file) {
        try {
            return Integer.parseInt(Files.readString(file).strip());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static synchronized Path built(String commit) {
        Path releases = UserCache.built("test-releases");
        Path folder = releases.resolve(commit);
        try (FileChannel lock = FileChannel.open(
                Files.createDirectories(releases).resolve("lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE)) {
            lock.lock(); // another test process may be building it
            if (!Files.isDirectory(folder)) {
                Map<String, String> variables = Map.of(
                        "FOLDER", folder.toString(),
                        "CHECKOUT", Checkout.root().toString(),
                        "COMMIT", commit,
                        "JAVA_HOME", System.getProperty("java.home"));
                Commands.attempt(List.of("sh", "-ec", BUILD), "", variables, BUILD_LIMIT)
                        .orFail();
            }
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
