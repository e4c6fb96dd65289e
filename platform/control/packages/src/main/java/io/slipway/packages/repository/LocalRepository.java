package io.slipway.packages.repository;

import io.slipway.artifacts.archive.ArchiveLimits;
import io.slipway.artifacts.archive.Archives;
import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.transfer.Cancellation;
import io.slipway.cosmosapi.PackageDefinition;
import io.slipway.runtime.files.FileTree;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * A repository in the file system: a folder of package sources or Compose templates, an archive of such a folder, or a
 * file with the JSON of a repository.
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
                ? new SourceFolder(TemplateFolder.within(path)).fingerprint()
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
            return of(path, sizes);
        }
        if (isZip()) {
            try (FileSystem zip = FileSystems.newFileSystem(path)) {
                Path root = zip.getPath("/");
                checkSize(root);
                return of(root, sizes);
            }
        }
        if (Archives.isArchive(path.toString())) {
            return ofTar(sizes);
        }
        try (InputStream in =
                new LimitedStream(new BufferedInputStream(Files.newInputStream(path)), RemoteRepository.MAX_BYTES)) {
            return PackageJson.repository(in, sizes);
        }
    }

    private PackageJson.Content ofTar(LongConsumer sizes) throws IOException {
        Path unpacked = Files.createTempDirectory("slipway-repository");
        try {
            long most = RemoteRepository.MAX_BYTES;
            Archives.extract(
                    path,
                    String.valueOf(path.getFileName()),
                    unpacked,
                    new ArchiveLimits(ArchiveLimits.DEFAULT.entries(), most, most, 1),
                    new Cancellation());
            return of(unpacked, sizes);
        } catch (ArtifactException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        } finally {
            FileTree.delete(unpacked);
        }
    }

    private static PackageJson.Content of(Path root, LongConsumer sizes) throws IOException {
        SourceFolder source = new SourceFolder(TemplateFolder.within(root));
        List<StoredPackage> packages = new ArrayList<>(source.read(sizes));
        for (PackageDefinition template : TemplateFolder.read(root)) {
            packages.add(StoredPackage.of(template));
            sizes.accept(packages.getLast().size());
        }
        return new PackageJson.Content(packages, source.locks());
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
