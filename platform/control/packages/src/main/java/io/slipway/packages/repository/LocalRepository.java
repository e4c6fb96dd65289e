package io.slipway.packages.repository;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * A repository in the file system: a folder of package sources, a ZIP archive of such a folder, or a file with the JSON
 * of a repository.
 */
final class LocalRepository {
    private static final int DEPTH = 6;

    private final Path path;

    LocalRepository(Path path) {
        this.path = path;
    }

    /** A string that changes whenever the content changes. */
    String fingerprint() throws IOException {
        return Files.isDirectory(path)
                ? new SourceFolder(path).fingerprint()
                : Files.size(path) + " " + Files.getLastModifiedTime(path).toMillis();
    }

    /**
     * Reads all packages.
     *
     * @param sizes as in {@link PackageJson#repository}
     * @throws IllegalArgumentException if a file is neither a ZIP archive nor a repository in JSON
     */
    PackageJson.Content read(LongConsumer sizes) throws IOException {
        if (Files.isDirectory(path)) {
            return of(new SourceFolder(path), sizes);
        }
        if (isZip()) {
            try (FileSystem zip = FileSystems.newFileSystem(path)) {
                Path root = zip.getPath("/");
                checkSize(root);
                return of(new SourceFolder(root), sizes);
            }
        }
        try (InputStream in =
                new LimitedStream(new BufferedInputStream(Files.newInputStream(path)), RemoteRepository.MAX_BYTES)) {
            return PackageJson.repository(in, sizes);
        }
    }

    private static PackageJson.Content of(SourceFolder source, LongConsumer sizes) throws IOException {
        return new PackageJson.Content(source.read(sizes), source.locks());
    }

    private boolean isZip() throws IOException {
        try (InputStream in = Files.newInputStream(path)) {
            return in.read() == 'P' && in.read() == 'K';
        }
    }

    private static void checkSize(Path root) throws IOException {
        long bytes = 0;
        try (Stream<Path> files = Files.walk(root, DEPTH)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                bytes += Files.size(file);
            }
        }
        if (bytes > RemoteRepository.MAX_BYTES) {
            throw new IOException("its files have " + (bytes >> 20) + " MiB, and a repository may have "
                    + (RemoteRepository.MAX_BYTES >> 20) + " MiB");
        }
    }
}
