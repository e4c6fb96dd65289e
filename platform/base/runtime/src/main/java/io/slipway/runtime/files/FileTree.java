package io.slipway.runtime.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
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
}
