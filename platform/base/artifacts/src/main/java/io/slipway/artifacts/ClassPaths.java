package io.slipway.artifacts;

import io.slipway.artifacts.archive.ArchiveLimits;
import io.slipway.artifacts.cache.ArtifactCache;
import io.slipway.artifacts.cache.CacheEntry;
import io.slipway.artifacts.cache.StoredFile;
import io.slipway.artifacts.maven.Coordinate;
import io.slipway.artifacts.maven.LockFile;
import io.slipway.artifacts.maven.MavenRepositories;
import io.slipway.artifacts.maven.MavenUri;
import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.transfer.ArtifactException.Code;
import io.slipway.artifacts.transfer.Cancellation;
import io.slipway.artifacts.web.DownloadLimits;
import io.slipway.artifacts.web.Downloads;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.version.Build;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Fetches whole class paths by Maven coordinates. Used by one job. */
final class ClassPaths {
    private final ArtifactCache cache;
    private final MavenRepositories maven;
    private final Downloads downloads;
    private final DownloadLimits limits;
    private final Job job;

    /** A bundle has all files of a class path or none, so the masters are not asked again after a missing one. */
    private volatile boolean notInCluster;

    ClassPaths(ArtifactCache cache, MavenRepositories maven, Downloads downloads, DownloadLimits limits, Job job) {
        this.cache = cache;
        this.maven = maven;
        this.downloads = downloads;
        this.limits = limits;
        this.job = job;
    }

    /** Fetches all files into the item's folder. */
    Path fetch(FetchItem item, FetchRequest request) {
        MavenUri uri = MavenUri.parse(item.uri());
        Destination destination = Destination.of(item, request.sandbox());
        Path folder = destination.folder(destination.path());
        boolean locked = uri.lock() != null;
        List<LockFile.Entry> wanted =
                locked ? ProgramLibraries.classPath(lockFile(uri, request), maven.bundledFolder()) : resolved(uri);
        place(wanted, obtain(wanted, locked), folder);
        return folder;
    }

    private void place(List<LockFile.Entry> wanted, List<StoredFile> files, Path folder) {
        Set<String> taken = new HashSet<>();
        for (int i = 0; i < files.size(); i++) {
            Coordinate coordinate = wanted.get(i).coordinate();
            String name = coordinate.fileName();
            if (!taken.add(name)) {
                name = coordinate.group() + "." + name;
                taken.add(name);
            }
            cache.place(files.get(i), folder.resolve(name), false);
        }
    }

    /** Resolves the class path and creates its lock file. */
    LockFile lock(MavenUri uri) {
        List<LockFile.Entry> wanted = resolved(uri);
        List<StoredFile> files = obtain(wanted, false);
        List<LockFile.Entry> entries = new ArrayList<>();
        for (int i = 0; i < files.size(); i++) {
            Coordinate coordinate = wanted.get(i).coordinate();
            StoredFile file = files.get(i);
            entries.add(
                    coordinate.own()
                            ? new LockFile.Entry(coordinate, null, 0)
                            : new LockFile.Entry(coordinate, file.sha256(), file.size()));
        }
        return new LockFile(uri, entries);
    }

    /** Brings the files into the cache, without those of the distribution. */
    List<StoredFile> store(LockFile lock) {
        return obtain(
                lock.entries().stream().filter(entry -> entry.sha256() != null).toList(), true);
    }

    private List<LockFile.Entry> resolved(MavenUri uri) {
        uri.roots().stream().filter(Coordinate::own).forEach(this::requireBundled);
        job.meter().doing("resolving " + uri);
        return retrying(() -> maven.closure(uri, job.meter(), job.cancellation())).stream()
                .map(coordinate -> new LockFile.Entry(coordinate, null, 0))
                .toList();
    }

    private LockFile lockFile(MavenUri uri, FetchRequest request) {
        URI locks = request.locks();
        String sha256 = String.valueOf(uri.lock());
        Optional<StoredFile> known = cache.find(sha256);
        if (known.isEmpty() && locks == null) {
            throw new ArtifactException(
                    Code.BAD_LOCK,
                    "the lock file of " + uri + " is not in the cache, and there is no address to download it from");
        }
        StoredFile file =
                known.orElseGet(() -> fetchLock(uri, locks == null ? URI.create("") : locks, sha256, request.token()));
        LockFile lock;
        try {
            lock = LockFile.parse(Files.readString(file.path()));
        } catch (IOException e) {
            throw ArtifactException.local("read", file.path(), e);
        }
        if (!lock.request().equals(uri.unlocked())) {
            throw new ArtifactException(
                    Code.BAD_LOCK,
                    "the lock file " + sha256 + " was made for " + lock.request() + ", not for " + uri.unlocked()
                            + "; create it again with 'slipway package lock'");
        }
        return lock;
    }

    private StoredFile fetchLock(MavenUri uri, URI locks, String sha256, @Nullable String token) {
        job.meter().doing("lock file of " + uri.roots().get(0));
        SingleFile single = new SingleFile(cache, downloads, ArchiveLimits.DEFAULT, Ids.secure(), job);
        try {
            return single.lockFile(locks.resolve(sha256), sha256, token);
        } catch (ArtifactException e) {
            throw new ArtifactException(
                    e.code(), "the lock file of " + uri + " is not available: " + e.getMessage(), e);
        }
    }

    /** Returns all files in order; missing ones are downloaded in parallel. */
    private List<StoredFile> obtain(List<LockFile.Entry> wanted, boolean locked) {
        job.meter().expectFiles(wanted.size());
        if (locked) {
            job.meter()
                    .expectBytes(wanted.stream().mapToLong(LockFile.Entry::size).sum());
        }
        List<Future<StoredFile>> running = wanted.stream()
                .map(entry -> job.workers().submit(() -> obtain(entry)))
                .toList();
        List<StoredFile> files = new ArrayList<>();
        try {
            for (Future<StoredFile> each : running) {
                files.add(each.get());
            }
            return files;
        } catch (ExecutionException e) {
            running.forEach(each -> each.cancel(true));
            throw Fetcher.failure(e);
        } catch (InterruptedException e) {
            running.forEach(each -> each.cancel(true));
            Thread.currentThread().interrupt();
            throw Cancellation.stopped();
        }
    }

    private StoredFile obtain(LockFile.Entry entry) {
        Coordinate coordinate = entry.coordinate();
        StoredFile file = coordinate.own() ? copied(entry, requireBundled(coordinate)) : foreign(entry);
        job.meter().fileDone();
        return file;
    }

    private StoredFile foreign(LockFile.Entry entry) {
        String key = MavenUri.SCHEME + entry.coordinate();
        Optional<StoredFile> known = known(entry, key);
        if (known.isPresent()) {
            return counted(entry, known.get());
        }
        Optional<Path> shipped = ProgramLibraries.shipped(entry, maven.bundledFolder());
        if (shipped.isPresent()) {
            return counted(entry, copied(entry, shipped.get()));
        }
        return cache.holding(key, job.cancellation(), () -> {
            Optional<StoredFile> meanwhile = known(entry, key);
            return meanwhile.isPresent() ? counted(entry, meanwhile.get()) : download(entry, key);
        });
    }

    private Optional<StoredFile> known(LockFile.Entry entry, String key) {
        if (entry.sha256() != null) {
            return cache.find(entry.sha256());
        }
        return entry.coordinate().changing()
                ? Optional.empty()
                : cache.recall(key).flatMap(earlier -> cache.find(earlier.sha256()));
    }

    private StoredFile counted(LockFile.Entry entry, StoredFile file) {
        if (entry.sha256() == null) {
            job.meter().expectBytes(file.size());
        }
        job.meter().bytes(file.size());
        return file;
    }

    private StoredFile download(LockFile.Entry entry, String key) {
        Coordinate coordinate = entry.coordinate();
        job.meter().doing(coordinate.fileName());
        String sha256 = entry.sha256();
        boolean sizeKnown = sha256 != null;
        if (sha256 != null && !notInCluster) {
            Optional<StoredFile> found =
                    job.cluster().find(sha256, coordinate.toString(), job.meter(), job.cancellation());
            if (found.isPresent()) {
                return found.get();
            }
            notInCluster = true;
        }
        Path file = retrying(() -> maven.download(coordinate, job.meter(), sizeKnown, job.cancellation()));
        StoredFile stored = cache.adopt(file, entry.sha256(), coordinate.toString());
        cache.remember(key, new CacheEntry(key, stored.sha256(), stored.size(), null, null));
        return stored;
    }

    private Path requireBundled(Coordinate coordinate) {
        return maven.bundled(coordinate, job.meter(), job.cancellation())
                .orElseThrow(() -> new ArtifactException(
                        Code.NOT_FOUND,
                        coordinate + " is not part of this distribution; files of group " + Coordinate.OWN_GROUP
                                + " are never downloaded. This is Slipway " + Build.VERSION
                                + ": check the name, and upgrade this machine if the version is a later one"));
    }

    private StoredFile copied(LockFile.Entry entry, Path source) {
        Coordinate coordinate = entry.coordinate();
        String key = MavenUri.SCHEME + coordinate;
        return cache.holding(key, job.cancellation(), () -> {
            Path partial = cache.partial(key);
            try {
                Files.copy(source, partial, StandardCopyOption.REPLACE_EXISTING);
            } catch (IOException e) {
                throw ArtifactException.local("copy " + source + " to", partial, e);
            }
            return cache.adopt(partial, coordinate.own() ? null : entry.sha256(), coordinate.toString());
        });
    }

    private <T> T retrying(Supplier<T> action) {
        return limits.retry(job.cancellation())
                .call(action::get, e -> e instanceof ArtifactException failure && failure.code() == Code.UNREACHABLE);
    }
}
