package io.slipway.agent.container;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The files in a folder that have a hard link outside of it, such as those of the artefact cache. Blocks. */
public final class SharedFiles {
    private SharedFiles() {}

    /** Their paths in the folder, by the keys of the files. */
    static Map<Object, List<Path>> in(Path folder) throws IOException {
        Map<Object, List<Path>> shared = new HashMap<>();
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path path, BasicFileAttributes file) throws IOException {
                int links = file.isRegularFile() ? links(path) : 1;
                if (links > 1) {
                    List<Path> names = shared.computeIfAbsent(file.fileKey(), key -> new ArrayList<>());
                    names.add(path);
                    if (names.size() == links) {
                        shared.remove(file.fileKey());
                    }
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path path, IOException failure) throws IOException {
                if (failure instanceof NoSuchFileException) {
                    return FileVisitResult.CONTINUE;
                }
                throw failure;
            }
        });
        return shared;
    }

    private static int links(Path file) throws IOException {
        try {
            return (Integer) Files.getAttribute(file, "unix:nlink", LinkOption.NOFOLLOW_LINKS);
        } catch (NoSuchFileException e) {
            return 0;
        }
    }

    /** Replaces them by copies. Nothing else may write to the folder meanwhile. */
    public static void copy(Path folder) throws IOException {
        for (Path file : in(folder).values().stream().flatMap(List::stream).toList()) {
            try (InputStream content = Files.newInputStream(file)) {
                Files.delete(file);
                Files.copy(content, file);
            }
        }
    }
}
