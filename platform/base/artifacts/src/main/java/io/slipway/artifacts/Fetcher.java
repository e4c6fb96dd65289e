package io.slipway.artifacts;

import io.slipway.artifacts.cache.ArtifactCache;
import io.slipway.artifacts.cache.StoredFile;
import io.slipway.artifacts.image.ImageDownload;
import io.slipway.artifacts.maven.LockFile;
import io.slipway.artifacts.maven.MavenRepositories;
import io.slipway.artifacts.maven.MavenUri;
import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.transfer.ArtifactException.Code;
import io.slipway.artifacts.transfer.Cancellation;
import io.slipway.artifacts.transfer.FetchProgress;
import io.slipway.artifacts.transfer.TransferMeter;
import io.slipway.artifacts.web.DownloadLimits;
import io.slipway.artifacts.web.Downloads;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.jdk.JavaBuild;
import io.slipway.runtime.jdk.JavaSource;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.web.Proxies;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Fetches files into sandboxes, through a cache that all fetchers of a machine share. The methods block. Different
 * threads and processes can fetch at the same time; a file that several of them need is downloaded once. Thread-safe.
 * Close it to release connections.
 */
public final class Fetcher implements AutoCloseable {
    private static final long TICK_MS = 200;

    /** For a question whose answer somebody waits for. */
    private static final DownloadLimits PROMPT =
            new DownloadLimits(Duration.ofSeconds(5), Duration.ofSeconds(8), 1, Duration.ZERO);

    private final FetcherConfig config;
    private final ArtifactCache cache;
    private final MavenRepositories maven;
    private final Downloads downloads;
    private final Ids ids;
    private final Clock clock;

    private Fetcher(FetcherConfig config, ArtifactCache cache, Clock clock, Ids ids) {
        Proxies proxies = Proxies.ofProcess();
        this.config = config;
        this.cache = cache;
        this.ids = ids;
        this.clock = clock;
        this.maven = new MavenRepositories(config.maven(), proxies);
        this.downloads = new Downloads(config.downloads(), proxies, clock);
    }

    /** Opens the cache. @throws ArtifactException LOCAL_IO or DISK_FULL */
    public static Fetcher open(FetcherConfig config, Clock clock, Ids ids) {
        return new Fetcher(config, ArtifactCache.open(config.cache(), clock), clock, ids);
    }

    /**
     * Fetches all items, in order.
     *
     * @throws ArtifactException the first failure; items fetched before it stay in the sandbox
     */
    public FetchResult fetch(FetchRequest request, FetchListener listener, Cancellation cancellation) {
        request.items().forEach(item -> Destination.of(item, request.sandbox()));
        ClusterFiles cluster = ClusterFiles.of(request, cache, downloads.parts());
        return run(cluster, listener, cancellation, job -> {
            Downloads checked = downloads.checking(request.servers());
            List<Path> paths = new ArrayList<>();
            for (FetchItem item : request.items()) {
                paths.add(
                        MavenUri.isOne(item.uri())
                                ? new ClassPaths(cache, maven, checked, config.downloads(), job).fetch(item, request)
                                : new SingleFile(cache, checked, config.archives(), ids, job).fetch(item, request));
            }
            return new FetchResult(paths, job.meter().progress());
        });
    }

    /**
     * Resolves coordinates and creates a lock file for the whole class path. Downloads every file to get its hash.
     *
     * @param request its own lock, if any, is ignored
     * @throws ArtifactException UNRESOLVED, NOT_FOUND, UNREACHABLE, CANCELLED
     */
    public LockFile lock(MavenUri request, FetchListener listener, Cancellation cancellation) {
        return run(listener, cancellation, job -> classPaths(job).lock(request.unlocked()));
    }

    /**
     * Brings all files of a lock file into the cache, without those that are part of the distribution.
     *
     * @return the files, in the order of the lock file
     * @throws ArtifactException NOT_FOUND, CHECKSUM_MISMATCH, UNREACHABLE, CANCELLED
     */
    public List<StoredFile> store(LockFile lock, FetchListener listener, Cancellation cancellation) {
        return run(listener, cancellation, job -> classPaths(job).store(lock));
    }

    /**
     * Brings a file into the cache.
     *
     * @param source {@code http} or {@code https}
     * @param sha256 the expected hash; null if unknown
     * @throws ArtifactException NOT_FOUND, REFUSED, CHECKSUM_MISMATCH, UNREACHABLE, CANCELLED
     */
    public StoredFile store(URI source, @Nullable String sha256, FetchListener listener, Cancellation cancellation) {
        return run(listener, cancellation, job -> {
            job.meter().expectFiles(1);
            job.meter().doing(source.toString());
            StoredFile file = new SingleFile(cache, downloads, config.archives(), ids, job).stored(source, sha256);
            job.meter().fileDone();
            return file;
        });
    }

    /**
     * Brings a container image into the cache, as an archive that engines load.
     *
     * @throws ArtifactException NOT_FOUND, REFUSED, CHECKSUM_MISMATCH, UNREACHABLE, CANCELLED
     */
    public StoredFile store(ImageDownload.Order image, FetchListener listener, Cancellation cancellation) {
        return run(
                listener,
                cancellation,
                job -> new ImageDownload(image, cache, downloads, job.meter(), cancellation).run());
    }

    /** Brings an archive of Java into the cache. @throws ArtifactException as for any other file */
    public StoredFile store(JavaArchive archive, FetchListener listener, Cancellation cancellation) {
        return run(listener, cancellation, job -> new JavaArchives(cache, downloads, ids, job).store(archive));
    }

    /**
     * Asks a source for the first of these builds that it has, once and for a few seconds.
     *
     * @throws ArtifactException NOT_FOUND, REFUSED, UNREACHABLE, LOCAL_IO
     */
    public JavaArchive findJava(List<JavaBuild> builds, JavaSource source) {
        Downloads prompt = new Downloads(PROMPT, Proxies.ofProcess(), clock);
        return run(
                FetchListener.SILENT,
                new Cancellation(),
                job -> new JavaArchives(cache, prompt, ids, job).find(builds, source));
    }

    /** The home of the first of these builds that was fetched before. */
    public Optional<Path> cachedJava(List<JavaBuild> builds) {
        return new JavaHomes(cache).find(builds);
    }

    /**
     * Returns the home of one of these builds: from the cache, else from an imported bundle, else from the source.
     *
     * @param cluster says where the masters are; its items are ignored
     * @throws ArtifactException BAD_ARCHIVE, and as for any other file
     */
    public Path fetchJava(
            List<JavaBuild> builds,
            JavaSource source,
            FetchRequest cluster,
            FetchListener listener,
            Cancellation cancellation) {
        Function<Job, Path> fetch = job -> {
            JavaArchives archives = new JavaArchives(cache, downloads, ids, job);
            JavaArchive archive = archives.bundled(builds, cluster).orElseGet(() -> archives.find(builds, source));
            return new JavaHomes(cache).unpack(archive, archives.store(archive), cancellation);
        };
        return cachedJava(builds)
                .orElseGet(
                        () -> run(ClusterFiles.of(cluster, cache, downloads.parts()), listener, cancellation, fetch));
    }

    /**
     * Brings a file of an imported bundle into the cache. It always comes from the masters, so the result is never a
     * file that only a task has fetched.
     *
     * @param cluster says where the masters are; its items are ignored
     * @return empty if they do not have it, or do not answer
     */
    public Optional<StoredFile> bundled(
            String sha256, FetchRequest cluster, FetchListener listener, Cancellation cancellation) {
        return run(
                ClusterFiles.of(cluster, cache, downloads.parts()),
                listener,
                cancellation,
                job -> job.cluster().find(sha256, "file " + sha256, job.meter(), cancellation));
    }

    /**
     * Deletes old files from the cache. Blocks.
     *
     * @param missingBytes returns how much space is missing on the disk; 0 if there is enough
     * @return the number of deleted files
     * @throws ArtifactException LOCAL_IO
     */
    public int prune(LongSupplier missingBytes) {
        return cache.prune(config.limits(), missingBytes);
    }

    /** The cache. */
    public ArtifactCache cache() {
        return cache;
    }

    private ClassPaths classPaths(Job job) {
        return new ClassPaths(cache, maven, downloads, config.downloads(), job);
    }

    /** Runs on separate threads, so that the caller's thread can report progress and be interrupted. */
    private <T> T run(FetchListener listener, Cancellation cancellation, Function<Job, T> work) {
        return run(ClusterFiles.none(cache, downloads.parts()), listener, cancellation, work);
    }

    private <T> T run(ClusterFiles cluster, FetchListener listener, Cancellation cancellation, Function<Job, T> work) {
        ExecutorService workers = Executors.newFixedThreadPool(config.parallel() + 1, Daemons.named("fetch"));
        Job job = new Job(workers, new TransferMeter(), cancellation, cluster);
        try {
            return await(workers.submit(() -> work.apply(job)), job, listener);
        } finally {
            workers.shutdownNow();
        }
    }

    private static <T> T await(Future<T> future, Job job, FetchListener listener) {
        FetchProgress last = new FetchProgress(-1, -1, -1, -1, "");
        while (true) {
            try {
                T result = future.get(TICK_MS, TimeUnit.MILLISECONDS);
                listener.progress(job.meter().progress());
                return result;
            } catch (TimeoutException e) {
                job.cancellation().check();
                FetchProgress now = job.meter().progress();
                if (!now.equals(last)) {
                    listener.progress(now);
                    last = now;
                }
            } catch (InterruptedException e) {
                job.cancellation().cancel();
                Thread.currentThread().interrupt();
                throw Cancellation.stopped();
            } catch (ExecutionException e) {
                throw failure(e);
            }
        }
    }

    static RuntimeException failure(ExecutionException e) {
        if (e.getCause() instanceof ArtifactException failure) {
            return failure;
        }
        if (e.getCause() instanceof Error error) {
            throw error;
        }
        return new ArtifactException(Code.LOCAL_IO, "the fetch failed: " + e.getCause(), e.getCause());
    }

    @Override
    public void close() {
        maven.close();
    }
}
