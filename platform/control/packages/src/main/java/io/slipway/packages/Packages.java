package io.slipway.packages;

import io.slipway.cosmosapi.Repository;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpTransport;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.packages.bundle.BundleCopies;
import io.slipway.packages.bundle.BundleStore;
import io.slipway.packages.bundle.CopyLoop;
import io.slipway.packages.http.CosmosHandler;
import io.slipway.packages.install.CleanRemoval;
import io.slipway.packages.install.Connections;
import io.slipway.packages.install.Consequences;
import io.slipway.packages.install.Logins;
import io.slipway.packages.install.Managers;
import io.slipway.packages.install.OwnAccounts;
import io.slipway.packages.install.Removal;
import io.slipway.packages.install.Services;
import io.slipway.packages.install.Sites;
import io.slipway.packages.repository.Repositories;
import io.slipway.replication.ReplicatedLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.loop.EventLoop;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The package manager. It stores the list of repositories in the log, and what is installed in the labels of the
 * scheduler's apps. It uses the Marathon v2 API of the scheduler, and the master's HTTP API to end frameworks.
 * Thread-safe.
 */
public final class Packages implements AutoCloseable {
    /** The name of the repository that comes with the distribution. */
    public static final String OWN_REPOSITORY = "Slipway";

    private static final int WORKERS = 2;
    private static final int QUEUE = 1_000;

    /**
     * The number of repositories read at the same time. A repository that does not answer does not delay other
     * requests.
     */
    private static final int READERS = 4;

    /** The number of parts of bundles that are read or written at the same time. */
    private static final int FILE_THREADS = 4;

    private static final Duration CLEAN_UP_PERIOD = Duration.ofSeconds(5);

    private static final UnitHealth.Unit UNIT =
            new UnitHealth.Unit("slipway-packages", "Slipway Packages", "Installs packages from repositories");

    private final Path universe;
    private final List<ThreadPoolExecutor> threads;
    private final CosmosHandler handler;
    private final CopyLoop copying;
    private final CompletableFuture<HttpTransport> cluster;

    /** @param threads those that answer requests first */
    private Packages(
            Path universe,
            List<ThreadPoolExecutor> threads,
            CosmosHandler handler,
            CopyLoop copying,
            CompletableFuture<HttpTransport> cluster) {
        this.cluster = cluster;
        this.universe = universe;
        this.threads = threads;
        this.handler = handler;
        this.copying = copying;
    }

    /**
     * Joins the log, which must not have been started yet. Requests succeed once this master leads.
     *
     * @param context with an event loop for the list of repositories
     * @param marathon the scheduler's API, {@code /v2/apps} and so on, called on behalf of users
     * @param asPackageManager the same API, called as the package manager itself to finish removals that users started
     * @param mesos the master's API, {@code /state} and so on
     */
    public static Packages start(
            PackagesConfig config,
            ComponentContext context,
            ReplicatedLog log,
            HttpTransport marathon,
            HttpTransport asPackageManager,
            HttpTransport mesos,
            Access access) {
        EventLoop loop = context.loop();
        ThreadPoolExecutor worker = newWorker("packages", WORKERS);
        ThreadPoolExecutor readers = newWorker("repositories", READERS);
        Repository universe = new Repository(
                OWN_REPOSITORY,
                config.universe().toAbsolutePath().normalize().toUri().toString());
        Repositories.Remote remote = new Repositories.Remote(
                config.remoteTimeout(), config.remoteKeep(), "cosmos/" + config.version() + " dcos/1.13", readers);
        CleanRemoval clean = new CleanRemoval(asPackageManager, loop, CLEAN_UP_PERIOD);
        BundleStore store = new BundleStore(config.bundles(), loop.clock());
        AtomicBoolean leading = new AtomicBoolean();
        Repositories repositories = new Repositories(loop, log, universe, remote, store, worker, leads -> {
            leading.set(leads);
            onLeadershipChange(clean, leads);
        });
        BundleCopies copies = new BundleCopies(config.self(), store, repositories::known);
        ThreadPoolExecutor files = newWorker("bundles", FILE_THREADS);
        Services services = new Services(marathon, context.ids());
        Consequences consequences = new Consequences(marathon, access.services, worker);
        CompletableFuture<HttpTransport> cluster = new CompletableFuture<>();
        CosmosHandler handler = new CosmosHandler(
                repositories,
                services,
                new Connections(
                        services,
                        marathon,
                        cluster,
                        new Logins(
                                access.secrets,
                                access.hasSecret,
                                access.bcrypt,
                                access.nodeKey,
                                access.accounts,
                                context.ids(),
                                loop.clock(),
                                worker),
                        access.isTeam,
                        new Sites(access.api, access.beyondBaseline, repositories::isFinalized)),
                consequences,
                new Removal(services, clean, consequences, mesos, config.scheduler()),
                new Managers(services, marathon, config.remoteTimeout()),
                new CosmosHandler.Reading(worker, readers, config.remoteTimeout(), config.corePlugin(), loop.clock()),
                new CosmosHandler.Bundles(store, copies, files),
                context.metrics());
        CopyLoop copying = new CopyLoop(loop, copies, leading::get);
        return new Packages(config.universe(), List.of(worker, readers, files), handler, copying, cluster);
    }

    /**
     * What the package manager needs of the cluster's access control.
     *
     * @param secrets the API of the secret store, called on behalf of users
     * @param services the API of stateful services, also called on behalf of users
     * @param bcrypt hashes a password
     * @param isTeam whether a top-level name is that of a team
     * @param hasSecret whether the secret with a path exists
     * @param api all routes of this master, behind the check of permissions
     * @param beyondBaseline the powers that an app needs and the baseline policy lacks
     */
    public record Access(
            HttpTransport secrets,
            HttpTransport services,
            UnaryOperator<String> bcrypt,
            Predicate<String> isTeam,
            Predicate<String> hasSecret,
            Supplier<String> nodeKey,
            OwnAccounts accounts,
            HttpTransport api,
            Function<AppDefinition, List<String>> beyondBaseline) {}

    private static void onLeadershipChange(CleanRemoval clean, boolean leads) {
        if (leads) {
            clean.resume();
        } else {
            clean.stop();
        }
    }

    private static ThreadPoolExecutor newWorker(String name, int threads) {
        AtomicInteger number = new AtomicInteger();
        ThreadPoolExecutor worker = new ThreadPoolExecutor(
                threads, threads, 30, TimeUnit.SECONDS, new LinkedBlockingQueue<>(QUEUE), task -> {
                    Thread thread = new Thread(task, name + "-" + number.incrementAndGet());
                    thread.setDaemon(true);
                    return thread;
                });
        worker.allowCoreThreadTimeOut(true);
        return worker;
    }

    /**
     * Serves {@code /package}, {@code /capabilities}, {@code /service} and {@code /cosmos/service}, with absolute
     * paths.
     */
    public HttpHandler handler() {
        return handler;
    }

    /**
     * Keeps this master's copies of imported bundles up to date from now on. Installations that depend on the
     * features of the cluster wait for this call.
     *
     * @param leader sends requests to the leading master
     */
    public void connect(HttpTransport leader) {
        cluster.complete(leader);
        copying.start(leader);
    }

    /** The health of the package manager. */
    public UnitHealth health() {
        int waiting = threads.get(0).getQueue().size();
        if (waiting >= QUEUE) {
            return UNIT.unwell(waiting + " requests wait for its " + WORKERS + " threads, and more are refused");
        }
        return Files.isReadable(universe)
                ? UNIT.reporting(copying.problems(), waiting + " requests wait")
                : UNIT.unwell("the packages that come with the distribution cannot be read at " + universe
                        + "; reinstall the distribution");
    }

    /** Stops the threads. Requests that are being handled fail. */
    @Override
    public void close() {
        copying.close();
        threads.forEach(ThreadPoolExecutor::shutdownNow);
    }
}
