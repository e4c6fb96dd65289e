package io.slipway.runtime.jdk;

import io.slipway.runtime.files.Sha256;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The readable files of a JDK at one moment. Links are followed, because distributions keep parts of a JDK in
 * {@code /etc} and {@code /usr/share}, and remove them with it. Blocks.
 *
 * @param entries folders sort before their content
 */
record JdkFiles(Path home, SortedMap<Path, BasicFileAttributes> entries) {
    private static final List<String> OF_BUILD = List.of("release", "bin/java", "lib/modules", "lib/jspawnhelper");

    static JdkFiles of(Path home) throws IOException {
        SortedMap<Path, BasicFileAttributes> entries = new TreeMap<>();
        Files.walkFileTree(home, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                entries.put(folder, attributes);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (attributes.isRegularFile() && Files.isReadable(file)) {
                    entries.put(file, attributes);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) {
                return FileVisitResult.CONTINUE; // a loop of links, or a folder that a JVM could not read either
            }
        });
        return new JdkFiles(home, entries);
    }

    static String build(Path home) {
        StringBuilder text = new StringBuilder();
        for (String name : OF_BUILD) {
            File file = home.resolve(name).toFile();
            text.append(file.length()).append('@').append(file.lastModified()).append(';');
        }
        return text.toString();
    }

    /** Changes with any file, so that a changed {@code java.security} applies to the next program. */
    String fingerprint() throws IOException {
        StringBuilder text = new StringBuilder();
        for (var entry : entries.entrySet()) {
            BasicFileAttributes file = entry.getValue();
            text.append('\n').append(entry.getKey()).append(' ');
            if (isTrustOfSystem(entry.getKey())) {
                text.append(entry.getKey().toRealPath());
            } else if (file.isRegularFile()) {
                text.append(file.size())
                        .append('@')
                        .append(file.lastModifiedTime().toMillis());
            }
        }
        return Sha256.of(text.toString()).substring(0, 16);
    }

    long bytes() {
        return entries.values().stream().mapToLong(BasicFileAttributes::size).sum();
    }

    /** No hard links: they would share a write in place, and a change of the owner, with the original. */
    void copyTo(Path target) throws IOException {
        for (Path file : entries.keySet()) {
            Path copy = target.resolve(home.relativize(file));
            if (isTrustOfSystem(file)) {
                Files.createSymbolicLink(copy, file.toRealPath());
            } else {
                Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
                if (Files.isDirectory(copy) && !copy.toFile().setWritable(true)) {
                    throw new IOException("cannot write to " + copy);
                }
            }
        }
    }

    /** The system's authorities outlive the JDK, and their changes must reach running programs. */
    private boolean isTrustOfSystem(Path file) throws IOException {
        return file.endsWith("cacerts")
                && Files.isSymbolicLink(file)
                && !file.toRealPath().startsWith(home);
    }
}
