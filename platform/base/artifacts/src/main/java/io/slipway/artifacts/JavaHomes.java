package io.slipway.artifacts;

import io.slipway.artifacts.archive.ArchiveLimits;
import io.slipway.artifacts.archive.Archives;
import io.slipway.artifacts.cache.ArtifactCache;
import io.slipway.artifacts.cache.StoredFile;
import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.transfer.ArtifactException.Code;
import io.slipway.artifacts.transfer.Cancellation;
import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.jdk.JavaBuild;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The unpacked Java runtimes in a cache, which all tasks of the machine share. A runtime's folder is complete once it
 * exists. It is never pruned, because tasks run from it and outlive their agent.
 */
record JavaHomes(ArtifactCache cache) {
    /** The home of the first of these builds that is there. */
    Optional<Path> find(List<JavaBuild> builds) {
        return builds.stream().flatMap(build -> home(folder(build)).stream()).findFirst();
    }

    /** Returns the home. @throws ArtifactException BAD_ARCHIVE, DISK_FULL, LOCAL_IO, CANCELLED */
    Path unpack(JavaArchive archive, StoredFile file, Cancellation cancellation) {
        Path folder = folder(archive.build());
        return cache.holding(archive.build().toString(), cancellation, () -> {
            try {
                if (home(folder).isEmpty()) {
                    unpackInto(folder, archive.name(), file, cancellation);
                }
                return home(folder).orElseThrow();
            } catch (IOException e) {
                throw ArtifactException.local("unpack " + archive.name() + " into", folder, e);
            }
        });
    }

    private static void unpackInto(Path folder, String name, StoredFile file, Cancellation cancellation)
            throws IOException {
        Path partial = folder.resolveSibling(folder.getFileName() + ".partial");
        FileTree.delete(partial);
        try {
            Archives.extract(file.path(), name, Files.createDirectories(partial), ArchiveLimits.DEFAULT, cancellation);
            Path top;
            try (Stream<Path> entries = Files.list(partial)) {
                top = entries.filter(entry -> home(entry).isPresent())
                        .findFirst()
                        .orElseThrow(() -> new ArtifactException(
                                Code.BAD_ARCHIVE,
                                name + " is not a Java runtime: expected a folder with bin/java in it"));
            }
            FileTree.delete(folder);
            WholeFile.commit(top, folder);
        } finally {
            FileTree.delete(partial);
        }
    }

    private Path folder(JavaBuild build) {
        return cache.directory()
                .toAbsolutePath()
                .resolve("java")
                .resolve(build.major() + "-" + build.os() + "-" + build.architecture());
    }

    private static Optional<Path> home(Path folder) {
        return Stream.of(folder, folder.resolve("Contents/Home"))
                .filter(home -> Files.isRegularFile(home.resolve("bin/java")))
                .findFirst();
    }
}
