package io.slipway.packages.repository;

import io.slipway.cosmosapi.CosmosError;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.cosmosapi.Repository;
import io.slipway.cosmosapi.RepositoryAddRequest;
import io.slipway.cosmosapi.RepositoryDeleteRequest;
import io.slipway.packages.bundle.BundleStore;
import io.slipway.replication.Decision;
import io.slipway.replication.FormatLevel;
import io.slipway.replication.ReplicatedLog;
import io.slipway.replication.Shell;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.loop.Failures;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The list of repositories and the catalog of their packages. The replicated log contains the list, but not the
 * packages. If a repository cannot be read, the others still work. Thread-safe.
 */
public final class Repositories {
    private static final Logger LOG = LoggerFactory.getLogger(Repositories.class);

    private final RepositoryCore core;
    private final Shell<RepositoryCore, RepositoryCore.ListChanged, Void> shell;
    private final RepositoryCache cache;
    private final Consumer<Boolean> onLeadership;

    /**
     * The settings for remote repositories.
     *
     * @param timeout the time limit for the start of a response, and for each pause in it
     * @param keep how long a response is cached
     * @param userAgent the value of the {@code User-Agent} field
     * @param reading reads the responses; its threads limit how many are read at the same time
     */
    public record Remote(Duration timeout, Duration keep, String userAgent, Executor reading) {}

    /**
     * Joins the log under the name {@code packages}.
     *
     * @param own the distribution's own repository
     * @param bundles the files of imported bundles
     * @param fileExecutor reads files
     * @param onLeadership called with true when this master becomes the leader, and with false when it no longer is
     */
    public Repositories(
            EventLoop loop,
            ReplicatedLog log,
            Repository own,
            Remote remote,
            BundleStore bundles,
            Executor fileExecutor,
            Consumer<Boolean> onLeadership) {
        this.onLeadership = onLeadership;
        this.core = new RepositoryCore(own);
        this.shell = new Shell<>(loop, log, "packages", core, effect -> {}, new Role());
        this.cache = new RepositoryCache(
                fileExecutor,
                new RemoteRepository(remote.timeout, remote.userAgent, remote.reading),
                bundles,
                loop.clock(),
                remote.keep);
    }

    /** Whether the cluster's upgrade is finalized, so that no node runs an earlier release. */
    public boolean isFinalized() {
        return shell.formatLevel() == FormatLevel.LATEST;
    }

    /** The list as this master knows it; on a follower it may be slightly out of date. */
    public List<Repository> known() {
        return core.repositories();
    }

    public CompletableFuture<List<Repository>> list() {
        return shell.submit((core, now) -> Decision.reply(core.repositories()));
    }

    /** All packages that can be installed. */
    public CompletableFuture<Catalog> catalog() {
        return list().thenCompose(repositories -> {
            List<CompletableFuture<RepositoryContent>> reads =
                    repositories.stream().map(cache::contents).toList();
            return CompletableFuture.allOf(reads.toArray(CompletableFuture[]::new))
                    .thenApply(_ -> Catalog.of(
                            reads.stream().map(CompletableFuture::join).toList()));
        });
    }

    /** Adds a repository, if it can be read, and returns the new list. Fails with a {@link CosmosException}. */
    public CompletableFuture<List<Repository>> add(RepositoryAddRequest request) {
        if (request.repository().name().isBlank()) {
            throw new CosmosException(CosmosError.of("RepoNameOrUriMissing", "The name of the repository is empty"));
        }
        RepositoryAddress.check(request.repository().uri());
        CompletableFuture<List<Repository>> fits =
                shell.submit((core, now) -> Decision.reply(core.add(request).reply()));
        return fits.thenCompose(_ -> cache.readNow(request.repository()))
                .exceptionally(failure -> {
                    throw whileAdding(failure);
                })
                .thenCompose(_ -> shell.submit((core, now) -> core.add(request)))
                .whenComplete((list, failure) -> {
                    logChange("added", request.repository().toString(), failure == null);
                    if (failure != null) {
                        list().thenAccept(cache::retain);
                    }
                });
    }

    /** Removes a repository, and returns the new list. Fails with a {@link CosmosException}. */
    public CompletableFuture<List<Repository>> delete(RepositoryDeleteRequest request) {
        CompletableFuture<List<Repository>> deleted = shell.submit((core, now) -> core.delete(request));
        return deleted.whenComplete((list, failure) -> {
            logChange("deleted", request.toString(), failure == null);
            if (list != null) {
                cache.retain(list);
            }
        });
    }

    private static void logChange(String what, String which, boolean done) {
        if (done) {
            LOG.info("packages: {} {}", what, which);
        }
    }

    /**
     * An error status of a repository that is being added is a mistake in the request, so the status becomes 400.
     */
    private static RuntimeException whileAdding(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        if (cause instanceof CosmosException known && known.error().type().equals("UniverseClientHttpError")) {
            return new CosmosException(known.error().withStatus(400), cause);
        }
        return cause instanceof RuntimeException runtime ? runtime : new CompletionException(cause);
    }

    private final class Role implements Shell.LeadershipListener<RepositoryCore> {
        @Override
        public void leading(RepositoryCore core) {
            LOG.info("packages: repositories {}", core.repositories());
            onLeadership.accept(true);
        }

        @Override
        public void following() {
            LOG.info("packages: this master is a follower");
            cache.retain(List.of());
            onLeadership.accept(false);
        }
    }
}
