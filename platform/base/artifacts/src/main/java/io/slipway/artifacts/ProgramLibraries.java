package io.slipway.artifacts;

import io.slipway.artifacts.maven.Coordinate;
import io.slipway.artifacts.maven.LockFile;
import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.runtime.files.Sha256;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the programs of this distribution need on their class paths, from the locks of its newest packages. An app of an
 * earlier release runs these programs with its own lock, which may lack libraries that they have gained since.
 */
public final class ProgramLibraries {
    private static final int DEPTH = 4;

    private ProgramLibraries() {}

    /**
     * The class path for a lock. If the distribution has all libraries of the program's newest lock, it is that one, so
     * a package that needs no network still needs none after an upgrade.
     */
    static List<LockFile.Entry> classPath(LockFile lock, @Nullable Path repository) {
        List<Coordinate> roots = lock.request().roots();
        if (repository != null && roots.stream().allMatch(Coordinate::own)) {
            for (LockFile newest : newestLocks(repository.resolveSibling("universe"))) {
                if (names(newest.request().roots().stream()).equals(names(roots.stream()))
                        && newest.request().exclusions().equals(lock.request().exclusions())
                        && isEarlier(lock, newest)
                        && newest.entries().stream()
                                .allMatch(entry -> entry.coordinate().own()
                                        || shipped(entry, repository).isPresent())) {
                    return newest.entries();
                }
            }
        }
        return Stream.concat(lock.entries().stream(), missingIn(lock, repository).stream())
                .toList();
    }

    private static boolean isEarlier(LockFile lock, LockFile newest) {
        return version(lock).compareTo(version(newest)) < 0;
    }

    private static Version version(LockFile lock) {
        return Version.parse(lock.request().roots().getFirst().version());
    }

    /**
     * The files that {@code lock} has in no version, and that its programs need now.
     *
     * @param repository that of the distribution; its package sources are in {@code universe} beside it
     */
    public static List<LockFile.Entry> missingIn(LockFile lock, @Nullable Path repository) {
        Set<String> programs = names(lock.request().roots().stream().filter(Coordinate::own));
        if (repository == null || programs.isEmpty()) {
            return List.of();
        }
        Set<String> present = names(lock.entries().stream().map(LockFile.Entry::coordinate));
        List<LockFile.Entry> missing = new ArrayList<>();
        for (LockFile newest : newestLocks(repository.resolveSibling("universe"))) {
            if (programs.containsAll(names(newest.request().roots().stream()))) {
                for (LockFile.Entry entry : newest.entries()) {
                    if (!lock.request().excludes(entry.coordinate()) && present.add(name(entry.coordinate()))) {
                        missing.add(entry);
                    }
                }
            }
        }
        return List.copyOf(missing);
    }

    /** The distribution's own copy of a locked third-party library, below {@code lib} beside its repository. */
    public static Optional<Path> shipped(LockFile.Entry library, @Nullable Path repository) {
        if (repository == null || library.sha256() == null) {
            return Optional.empty();
        }
        return Stream.of("lib", "lib/client", "lib/programs")
                .map(folder -> repository
                        .resolveSibling(folder)
                        .resolve(library.coordinate().fileName()))
                .filter(file -> Files.isRegularFile(file) && sha256(file).equals(library.sha256()))
                .findFirst();
    }

    private static String sha256(Path file) {
        try {
            return Sha256.of(file);
        } catch (IOException e) {
            throw ArtifactException.local("read", file, e);
        }
    }

    private static List<LockFile> newestLocks(Path sources) {
        if (!Files.isDirectory(sources)) {
            return List.of();
        }
        List<LockFile> locks = new ArrayList<>();
        try (Stream<Path> files =
                Files.find(sources, DEPTH, (file, _) -> file.toString().endsWith(".lock"))) {
            for (Path file : files.sorted().toList()) {
                Path folder = Objects.requireNonNull(file.getParent());
                if (PackageLocks.release(folder) >= 0 && !PackageLocks.isSuperseded(folder)) {
                    locks.add(LockFile.parse(Files.readString(file)));
                }
            }
        } catch (IOException e) {
            throw ArtifactException.local("read the lock files in", sources, e);
        }
        return List.copyOf(locks);
    }

    private static Set<String> names(Stream<Coordinate> files) {
        return files.map(ProgramLibraries::name).collect(Collectors.toCollection(HashSet::new));
    }

    private static String name(Coordinate file) {
        return file.group() + ":" + file.artifact() + ":" + file.classifier();
    }
}
