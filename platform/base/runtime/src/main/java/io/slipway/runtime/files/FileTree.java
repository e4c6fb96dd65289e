package io.slipway.runtime.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Operations on a file, or a folder with its whole content. */
public final class FileTree {
    private FileTree() {}

    /** The path and everything below it, deepest first; does not follow links. Empty if the path does not exist. */
    public static List<Path> deepestFirst(Path root) throws IOException {
        if (!Files.exists(root, LinkOption.NOFOLLOW_LINKS)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(root)) {
            return files.sorted(Comparator.reverseOrder()).toList();
        }
    }

    /** Deletes the path with its content, if it exists. The targets of links are kept. */
    public static void delete(Path root) throws IOException {
        for (Path file : deepestFirst(root)) {
            Files.deleteIfExists(file);
        }
    }

    /** Rotates a log: {@code file} becomes {@code file.1} and so on, up to {@code kept}. Older content is deleted. */
    public static void rotate(Path file, int kept) throws IOException {
        for (int number = kept; number > 0; number--) {
            Path newer = rotated(file, number - 1);
            if (Files.exists(newer, LinkOption.NOFOLLOW_LINKS)) {
                Files.move(newer, rotated(file, number), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        Files.deleteIfExists(file);
    }

    /** The name of a log after {@code number} rotations. */
    public static Path rotated(Path file, int number) {
        return number == 0 ? file : file.resolveSibling(file.getFileName() + "." + number);
    }
}
