package io.slipway.compose.group;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the files beside a Compose file. Failures are {@link UncheckedIOException}s. */
public final class LocalFiles {
    private static final int SKIM_BYTES = 64 * 1024;
    private static final int DEPTH_MAX = 20;

    private LocalFiles() {}

    /** The file itself, or the first {@code limit} files below the folder by their names. */
    static List<Path> below(Path top, Predicate<Path> skipped, int limit) {
        List<Path> found = new ArrayList<>();
        collect(top, skipped, limit, found, 0);
        return found;
    }

    private static void collect(Path path, Predicate<Path> skipped, int limit, List<Path> found, int depth) {
        if (Files.isRegularFile(path)) {
            found.add(path);
        } else if (Files.isDirectory(path)) {
            try (Stream<Path> entries = Files.list(path)) {
                if (depth > DEPTH_MAX) {
                    throw new IOException(path + " is nested too deeply");
                }
                for (Path entry : entries.sorted().toList()) {
                    if (found.size() < limit && !skipped.test(entry)) {
                        collect(entry, skipped, limit, found, depth + 1);
                    }
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Its first bytes. */
    static byte[] read(Path file, int limit) {
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(limit);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Its beginning, to search it for hints; empty if it is missing, unreadable or binary. */
    static String skim(Path file) {
        String text = Files.isRegularFile(file) && Files.isReadable(file)
                ? new String(read(file, SKIM_BYTES), StandardCharsets.UTF_8)
                : "";
        return text.indexOf(0) < 0 ? text : "";
    }

    /** Empty unless the bytes are UTF-8 without NUL. */
    public static Optional<String> asText(byte[] bytes) {
        return Optional.of(new String(bytes, StandardCharsets.UTF_8))
                .filter(text -> text.indexOf(0) < 0 && Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes));
    }
}
