package io.slipway.packages.repository;

import io.slipway.artifacts.bundle.Manifest;
import io.slipway.artifacts.cache.StoredFile;
import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.cosmosapi.CosmosError;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.cosmosapi.Repository;
import io.slipway.packages.bundle.BundleStore;
import io.slipway.packages.bundle.BundleUri;
import io.slipway.runtime.loop.Failures;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads repositories and caches their content: of a remote one for a fixed time, of a local one until a file changes.
 * Concurrent requests share one read. If a repository cannot be read, or is slow, the cached content is used. Files are
 * read on the executor. Thread-safe.
 */
final class RepositoryCache {
    /** The time that requests wait for a repository if its previous content is cached. */
    static final Duration WAIT_MAX = Duration.ofSeconds(2);

    /**
     * The time that requests wait for the first data of a repository that was never read, such as after a restart of
     * the master.
     */
    private static final Duration FIRST_WAIT_MAX = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(RepositoryCache.class);

    private final Executor fileExecutor;
    private final RemoteRepository remote;
    private final BundleStore bundles;
    private final Clock clock;
    private final Duration cacheTime;
    private final ReadLimit limit = new ReadLimit();
    private final Map<String, Cached> cached = new ConcurrentHashMap<>();
    private final Map<String, Failed> failed = new ConcurrentHashMap<>();
    private final Map<String, Running> running = new ConcurrentHashMap<>();

    /**
     * A repository that was read.
     *
     * @param addresses as in {@link RepositoryContent}
     * @param state the fingerprint of a local one, or the ETag of a remote one
     */
    private record Cached(
            List<StoredPackage> packages,
            Map<String, byte[]> locks,
            Map<String, String> addresses,
            String state,
            long readNanos) {
        Cached(PackageJson.Content content, String state, long readNanos) {
            this(content.packages(), content.locks(), Map.of(), state, readNanos);
        }

        long bytes() {
            return packages.stream().mapToLong(StoredPackage::size).sum()
                    + locks.values().stream().mapToLong(lock -> lock.length).sum();
        }
    }

    /** A repository that is being read. */
    private record Running(CompletableFuture<Cached> result, ReadLimit.Part part) {}

    private record Failed(CosmosError error, long failedNanos) {}

    RepositoryCache(
            Executor fileExecutor, RemoteRepository remote, BundleStore bundles, Clock clock, Duration cacheTime) {
        this.bundles = bundles;
        this.fileExecutor = fileExecutor;
        this.remote = remote;
        this.clock = clock;
        this.cacheTime = cacheTime;
    }

    /**
     * The content of a repository. Never fails: see {@link RepositoryContent#failure}. After an error, a remote
     * repository is not read again for as long as a response is cached. Otherwise a repository that is down would delay
     * every request.
     */
    CompletableFuture<RepositoryContent> contents(Repository repository) {
        Cached last = cached.get(repository.uri());
        Failed before = failed.get(repository.uri());
        if (before != null && isFresh(before.failedNanos)) {
            return CompletableFuture.completedFuture(contents(repository, last, before.error));
        }
        if (last != null && !isLocal(repository) && isFresh(last.readNanos)) {
            return CompletableFuture.completedFuture(contents(repository, last, null));
        }
        Running read = read(repository);
        CompletableFuture<RepositoryContent> now = read.result.handle((found, failure) -> failure == null
                ? contents(repository, found, null)
                : contents(repository, cached.get(repository.uri()), errorOf(repository, failure)));
        if (isLocal(repository)) {
            return now;
        }
        if (last == null && before == null) {
            CompletableFuture.delayedExecutor(FIRST_WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(() -> giveUpUnlessStarted(repository, read, now));
            return now;
        }
        CosmosError error = last != null || before == null ? null : before.error;
        return now.completeOnTimeout(contents(repository, last, error), WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Later requests do not wait again, until this read has ended. */
    private void giveUpUnlessStarted(
            Repository repository, Running read, CompletableFuture<RepositoryContent> waiting) {
        if (waiting.isDone() || read.part.hasStarted()) {
            return;
        }
        String why = "it has sent nothing for " + FIRST_WAIT_MAX.toSeconds() + " s";
        CosmosError error = unreadable(repository, why, null).error();
        failed.put(repository.uri(), new Failed(error, clock.nanoTime()));
        if (!read.equals(running.get(repository.uri()))) {
            failed.remove(repository.uri());
        }
        waiting.complete(contents(repository, null, error));
    }

    /** Reads the repository now, without the cache. Fails with a {@link CosmosException}. */
    CompletableFuture<RepositoryContent> readNow(Repository repository) {
        return read(repository).result.thenApply(found -> contents(repository, found, null));
    }

    /** Removes all other repositories from the cache. */
    void retain(Collection<Repository> inUse) {
        Set<String> uris = inUse.stream().map(Repository::uri).collect(Collectors.toSet());
        running.keySet().retainAll(uris);
        cached.keySet().retainAll(uris);
        failed.keySet().retainAll(uris);
    }

    /** Whether the repository is a folder, file or imported bundle on this machine. */
    static boolean isLocal(Repository repository) {
        return repository.uri().startsWith("file:") || isBundle(repository);
    }

    private static boolean isBundle(Repository repository) {
        return repository.uri().startsWith(BundleUri.SCHEME);
    }

    private Running read(Repository repository) {
        String uri = repository.uri();
        ReadLimit.Part part = limit.start(repository, bytesOfOthers(repository));
        Running newRead = new Running(new CompletableFuture<>(), part);
        Running runningRead = running.putIfAbsent(uri, newRead);
        if (runningRead != null) {
            return runningRead;
        }
        startSafely(repository, part).whenComplete((found, failure) -> {
            // Do not cache a repository that was removed in the meantime, or is being read again.
            boolean stillUsed = running.remove(uri, newRead);
            if (failure != null) {
                part.close();
                failed(repository, errorOf(repository, failure), stillUsed);
                newRead.result.completeExceptionally(failure);
                return;
            }
            if (stillUsed) {
                cached.put(uri, found);
                failed.remove(uri);
            }
            part.close();
            newRead.result.complete(found);
        });
        return newRead;
    }

    private void failed(Repository repository, CosmosError error, boolean stillUsed) {
        LOG.warn("repository {} cannot be read: {}", repository.name(), error.message());
        if (stillUsed && !isLocal(repository)) {
            failed.put(repository.uri(), new Failed(error, clock.nanoTime()));
        }
    }

    /** Converts exceptions to a failed future. Otherwise requests that wait for this read would never complete. */
    private CompletableFuture<Cached> startSafely(Repository repository, ReadLimit.Part part) {
        try {
            return start(repository, part).thenApply(found -> {
                part.check(bytesOfOthers(repository));
                return found;
            });
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletableFuture<Cached> start(Repository repository, ReadLimit.Part part) {
        if (isLocal(repository)) {
            return CompletableFuture.supplyAsync(
                    () -> isBundle(repository) ? bundle(repository, part) : local(repository, part), fileExecutor);
        }
        Cached last = cached.get(repository.uri());
        return remote.fetch(repository, last == null ? "" : last.state, part)
                .thenApply(answer -> answer.changed() || last == null
                        ? new Cached(answer.content(), answer.tag(), clock.nanoTime())
                        : new Cached(last.packages, last.locks, Map.of(), last.state, clock.nanoTime()));
    }

    private long bytesOfOthers(Repository repository) {
        return cached.entrySet().stream()
                .filter(entry -> !entry.getKey().equals(repository.uri()))
                .mapToLong(entry -> entry.getValue().bytes())
                .sum();
    }

    private Cached local(Repository repository, ReadLimit.Part part) {
        Path path;
        try {
            path = Path.of(URI.create(repository.uri()));
        } catch (IllegalArgumentException e) {
            throw unreadable(repository, "it is not the URI of a folder or file: " + e.getMessage(), e);
        }
        if (!Files.isDirectory(path) && !Files.isRegularFile(path)) {
            throw unreadable(repository, "there is no folder or file " + path, null);
        }
        try {
            LocalRepository source = new LocalRepository(path);
            String fingerprint = source.fingerprint();
            Cached last = cached.get(repository.uri());
            if (last != null && last.state.equals(fingerprint)) {
                return last;
            }
            return new Cached(source.read(part), fingerprint, clock.nanoTime());
        } catch (IOException | IllegalArgumentException e) {
            throw unreadable(repository, e instanceof IOException ? e.toString() : String.valueOf(e.getMessage()), e);
        }
    }

    private Cached bundle(Repository repository, ReadLimit.Part part) {
        Cached last = cached.get(repository.uri());
        if (last != null) {
            return last; // it never changes
        }
        String again = "; import it with 'slipway bundle import'";
        String id = BundleUri.id(repository)
                .orElseThrow(() -> unreadable(repository, "expected bundle:<SHA-256 of the manifest>" + again, null));
        try {
            Manifest manifest = bundles.manifest(id)
                    .orElseThrow(() -> unreadable(repository, "this master does not have the bundle" + again, null));
            int missing = bundles.missing(manifest).size();
            Optional<StoredFile> packages = bundles.find(manifest.repository());
            if (missing > 0 || packages.isEmpty()) {
                throw unreadable(repository, missing + " files of the bundle are missing on this master" + again, null);
            }
            PackageJson.Content content = new LocalRepository(packages.get().path()).read(part);
            return new Cached(content.packages(), content.locks(), manifest.addresses(), id, clock.nanoTime());
        } catch (IOException | ArtifactException | IllegalArgumentException e) {
            throw unreadable(repository, String.valueOf(e.getMessage()), e);
        }
    }

    private static RepositoryContent contents(
            Repository repository, @Nullable Cached found, @Nullable CosmosError error) {
        return found == null
                ? new RepositoryContent(repository, List.of(), Map.of(), Map.of(), error)
                : new RepositoryContent(repository, found.packages, found.locks, found.addresses, error);
    }

    private boolean isFresh(long sinceNanos) {
        return clock.nanoTime() - sinceNanos < cacheTime.toNanos();
    }

    private static CosmosError errorOf(Repository repository, Throwable failure) {
        Throwable cause = Failures.cause(failure);
        return cause instanceof CosmosException known
                ? known.error()
                : unreadable(repository, cause.toString(), cause).error();
    }

    private static CosmosException unreadable(Repository repository, String why, @Nullable Throwable cause) {
        CosmosError error = CosmosError.of(
                        "RepositoryUriConnection",
                        "Could not access data at URI for repository [" + repository.name() + "] [" + repository.uri()
                                + "]: " + why)
                .with("repository", repository.uri());
        return cause == null ? new CosmosException(error) : new CosmosException(error, cause);
    }
}
