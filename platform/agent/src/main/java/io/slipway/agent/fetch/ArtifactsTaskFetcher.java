package io.slipway.agent.fetch;

import io.slipway.agent.container.DiskFull;
import io.slipway.agent.container.LaunchException;
import io.slipway.artifacts.FetchItem;
import io.slipway.artifacts.FetchListener;
import io.slipway.artifacts.FetchRequest;
import io.slipway.artifacts.Fetcher;
import io.slipway.artifacts.cache.StoredFile;
import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.transfer.Cancellation;
import io.slipway.artifacts.transfer.FetchProgress;
import io.slipway.mesosapi.CommandInfo;
import io.slipway.runtime.jdk.JavaSource;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fetches files through the machine's artefact cache. Thread-safe. */
public final class ArtifactsTaskFetcher implements TaskFetcher {
    private static final Logger LOG = LoggerFactory.getLogger(ArtifactsTaskFetcher.class);
    private static final double MEGA = 1e6;

    private final Fetcher fetcher;
    private final Executor threads;
    private final Optional<JavaSource> javaSource;
    private final URI frontDoor;
    private volatile String problem = "";

    /**
     * @param fetcher the caller closes it
     * @param threads run the fetches; their number is the number of parallel fetches
     * @param javaSource empty to fetch no Java runtimes
     */
    public ArtifactsTaskFetcher(Fetcher fetcher, Executor threads, Optional<JavaSource> javaSource, URI frontDoor) {
        this.frontDoor = frontDoor;
        this.javaSource = javaSource;
        this.fetcher = fetcher;
        this.threads = threads;
    }

    @Override
    public Fetching start(Order order, Consumer<String> progress) {
        return submit(cancellation -> {
            List<FetchItem> items =
                    order.uris().stream().map(ArtifactsTaskFetcher::item).toList();
            List<String> asUser =
                    items.stream().anyMatch(FetchItem::local) ? order.asUser().get() : List.of();
            FetchRequest request =
                    new FetchRequest(items, order.sandbox(), order.locks(), order.token(), asUser, order.servers());
            cancellation.check();
            fetcher.fetch(request, step -> progress.accept(words(step)), cancellation);
        });
    }

    @Override
    public Optional<JavaFetcher> java() {
        return javaSource.map(source -> new SourceJavaFetcher(fetcher, source, this));
    }

    @Override
    public Optional<URI> frontDoor() {
        return Optional.of(frontDoor);
    }

    /** Runs a fetch when a thread is free. */
    Fetching submit(Consumer<Cancellation> work) {
        Running running = new Running(new CompletableFuture<>(), new Cancellation());
        try {
            threads.execute(() -> run(work, running));
        } catch (RejectedExecutionException e) {
            running.done.completeExceptionally(new FetchException(
                    "too many tasks are waiting for their files on this agent; try again", false, e));
        }
        return running;
    }

    @Override
    public Optional<Path> bundled(String sha256, Order order, Consumer<String> progress) {
        FetchRequest cluster = new FetchRequest(List.of(), order.sandbox(), order.locks(), order.token());
        FetchListener listener = step -> progress.accept(
                String.format(Locale.ROOT, "getting the image from the masters: %.1f MB", step.bytesDone() / MEGA));
        return fetcher.bundled(sha256, cluster, listener, new Cancellation()).map(StoredFile::path);
    }

    @Override
    public int prune(LongSupplier missingBytes) {
        try {
            return fetcher.prune(missingBytes);
        } catch (ArtifactException e) {
            LOG.warn("cannot delete old files from the artefact cache; retrying later: {}", e.getMessage());
            return 0;
        }
    }

    @Override
    public String problem() {
        return problem;
    }

    @Override
    public void forgetProblem() {
        problem = "";
    }

    private void run(Consumer<Cancellation> work, Running running) {
        try {
            running.cancellation.check();
            work.accept(running.cancellation);
            problem = "";
            running.done.complete(null);
        } catch (ArtifactException e) {
            if (e.code() == ArtifactException.Code.DISK_FULL) {
                problem = "the disk is full: " + e.getMessage();
            }
            running.done.completeExceptionally(new FetchException(
                    String.valueOf(e.getMessage()), e.code() == ArtifactException.Code.DISK_FULL, e));
        } catch (LaunchException e) {
            running.done.completeExceptionally(new FetchException(String.valueOf(e.getMessage()), false, e));
        } catch (RuntimeException e) {
            problem = "the last fetch failed inside the agent: " + e;
            running.done.completeExceptionally(new FetchException("cannot fetch: " + e, DiskFull.is(e), e));
        }
    }

    private static FetchItem item(CommandInfo.Uri uri) {
        return new FetchItem(uri.value(), uri.executable(), uri.extract(), uri.cache(), uri.outputFile(), uri.sha256());
    }

    /** The progress, for people. */
    static String words(FetchProgress step) {
        return String.format(
                Locale.ROOT,
                "fetching%s: %d of %d files, %.1f of %.1f MB",
                step.current().isEmpty() ? "" : " " + step.current(),
                step.filesDone(),
                step.filesTotal(),
                step.bytesDone() / MEGA,
                step.bytesTotal() / MEGA);
    }

    private record Running(CompletableFuture<Void> done, Cancellation cancellation) implements Fetching {
        @Override
        public void cancel() {
            cancellation.cancel();
        }
    }
}
