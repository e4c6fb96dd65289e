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

/**
 * A release from which clusters are upgraded. It is built once from the Git history, and kept in the user's cache
 * folder. Tests that use it need {@link Need#HISTORY}, and do not change its files.
 */
public record PreviousRelease(String version, String commit) {
    /** The last release that writes format level 1. */
    public static final PreviousRelease V0_1 = new PreviousRelease("0.1.0", "ba52d426219fec2976e7f0a8dc818f6df38d4ca8");

    /** The last release that writes format level 2. */
    public static final PreviousRelease V0_2 = new PreviousRelease("0.2.0", "4e1e1cf134d5316f91ffa6c3191528d132f4cd16");

    /** The first release that writes format level 3. */
    public static final PreviousRelease V0_3 = new PreviousRelease("0.3.0", "9603ca026e1efa9640492e3e5832f7f58ce11675");

    /** The newest release. */
    public static final PreviousRelease LAST = V0_3;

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

    /** Returns the highest format level of the log that it reads. The first release has no file with it. */
    public int formatLevel() {
        return equals(V0_1) ? 1 : levelIn(unpacked().resolve("format-level"));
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
