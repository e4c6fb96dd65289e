package io.slipway.agent.task;

import io.slipway.agent.check.TeamReach;
import io.slipway.agent.checkpoint.TaskRecord;
import io.slipway.agent.container.ContainerKind;
import io.slipway.agent.container.ImageSource;
import io.slipway.agent.fetch.FetchException;
import io.slipway.agent.fetch.JavaFetcher;
import io.slipway.agent.fetch.TaskFetcher;
import io.slipway.agent.jdk.Jdk;
import io.slipway.artifacts.image.ImageArchive;
import io.slipway.artifacts.image.ImageName;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.web.ServerCheck;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fetches the files of one task and then its image or Java, and logs the progress. Owner: the agent's loop. */
final class TaskFetch {
    private static final Logger LOG = LoggerFactory.getLogger(TaskFetch.class);

    private final TaskRecord record;
    private final TaskServices services;
    private final TaskThreads threads;
    private Runnable cancellation = () -> {};
    private boolean cancelled;

    /** Called on the agent's loop. */
    interface Listener {
        /** The progress, for people; several times a second. */
        void progress(String message);

        /** All files are in the sandbox, and the engine has the image. */
        void fetched();

        /** A file or the image could not be fetched, or the fetch was cancelled. */
        void failed(String message);
    }

    TaskFetch(TaskRecord record, TaskServices services, TaskThreads threads) {
        this.record = record;
        this.services = services;
        this.threads = threads;
    }

    /** The files come first: they may have the login for the image's registry. */
    void start(TaskContainer container, Listener listener) {
        FetchLog log = new FetchLog(record.sandbox(), services.loop().clock());
        TeamReach reach = services.reachOf(record);
        TaskFetcher.Order order = new TaskFetcher.Order(
                record.task().command().uris(),
                record.sandbox(),
                reach.isLimited() ? shared(record, services).locks() : lockFilesUrl(record),
                record.token(),
                container::asUser,
                reach);
        Consumer<String> progress = message -> {
            log.progress(message);
            threads.onLoop(() -> listener.progress(message));
        };
        Runnable runtime = () -> {
            List<Integer> java = container.javaToFetch();
            if (!cancelled && !java.isEmpty()) {
                Consumer<Jdk> use = jdk -> threads.onLoop(() -> container.use(jdk));
                JavaFetcher fetcher = services.fetcher().java().orElseThrow();
                await(
                        fetcher.start(java, shared(record, services), progress, use),
                        "Java",
                        log,
                        listener,
                        listener::fetched);
            } else if (cancelled || ContainerKind.of(record.task()) == ContainerKind.PROCESS) {
                listener.fetched();
            } else {
                ifRegistryIsOpen(
                        reach,
                        listener,
                        () -> provideImage(
                                container.provideImage(bundled(record.task().labels(), record, services), progress),
                                log,
                                listener));
            }
        };
        if (order.uris().isEmpty()) {
            runtime.run();
        } else {
            await(services.fetcher().start(order, progress), "all files", log, listener, runtime);
        }
    }

    /** The engine pulls as a node. A registry that is only down is no obstacle: the engine may have the image. */
    private void ifRegistryIsOpen(TeamReach reach, Listener listener, Runnable pull) {
        if (!reach.isLimited()) {
            pull.run();
            return;
        }
        Optional.ofNullable(record.task().container())
                .map(ContainerInfo::image)
                .filter(image -> !image.startsWith(TaskInfo.BUILT_IMAGES))
                .flatMap(ImageName::find)
                .filter(image -> !image.registry().equals(ImageName.DOCKER_HUB))
                .map(image -> CompletableFuture.completedFuture("https://" + image.registry())
                        .thenApply(URI::create)
                        .thenCompose(reach::checkAsync))
                .orElse(CompletableFuture.completedFuture(null))
                .whenComplete((open, failure) -> threads.onLoop(() -> {
                    if (Failures.cause(failure) instanceof ServerCheck.Refusal refusal) {
                        listener.failed("cannot pull the image: " + refusal.getMessage());
                    } else if (cancelled) {
                        listener.failed("the pull was cancelled");
                    } else {
                        pull.run();
                    }
                }));
    }

    private void await(TaskFetcher.Fetching fetching, String what, FetchLog log, Listener listener, Runnable next) {
        cancellation = fetching::cancel;
        fetching.done().whenComplete((done, failure) -> {
            @Nullable Throwable cause = Failures.cause(failure);
            threads.blocking(() -> {
                log.end(cause == null ? "fetched " + what : "cannot fetch: " + cause.getMessage());
                threads.onLoop(cause == null ? next : () -> listener.failed(message(cause)));
            });
        });
    }

    private void provideImage(CompletableFuture<Void> providing, FetchLog log, Listener listener) {
        cancellation = () -> providing.cancel(false);
        providing.whenComplete((done, failure) -> {
            @Nullable Throwable cause = Failures.cause(failure);
            if (cause == null) {
                threads.onLoop(listener::fetched);
                return;
            }
            String message = Objects.requireNonNullElse(cause.getMessage(), "the pull was cancelled");
            threads.blocking(() -> {
                log.end(message);
                threads.onLoop(() -> listener.failed(message));
            });
        });
    }

    /** The image that the labels name in a bundle. It is downloaded in the name of the task of {@code record}. */
    static ImageSource.@Nullable Bundled bundled(Map<String, String> labels, TaskRecord record, TaskServices services) {
        String sha256 = labels.get(ImageArchive.LABEL);
        TaskFetcher.Order order = shared(record, services);
        return sha256 == null || !Sha256.isOne(sha256)
                ? null
                : new ImageSource.Bundled(sha256, progress -> services.fetcher().bundled(sha256, order, progress));
    }

    /** For Java and images, which other tasks use too: a confined task must not choose their source by a variable. */
    private static TaskFetcher.Order shared(TaskRecord record, TaskServices services) {
        URI locks = record.confinement() == null
                ? lockFilesUrl(record)
                : services.fetcher()
                        .frontDoor()
                        .map(door -> door.resolve("/package/locks/"))
                        .orElse(null);
        return new TaskFetcher.Order(List.of(), record.sandbox(), locks, record.token(), List::of, ServerCheck.NONE);
    }

    /** Makes a running fetch fail soon. */
    void cancel() {
        cancelled = true;
        cancellation.run();
    }

    private static String message(Throwable failure) {
        boolean diskFull = failure instanceof FetchException fetch && fetch.diskFull();
        return (diskFull ? "no space left on the agent's disk: " : "") + "fetch failed: " + failure.getMessage();
    }

    /** Lock files are served below the URL of the front door that the task has in its environment. */
    private static @Nullable URI lockFilesUrl(TaskRecord record) {
        String url = record.task().command().environment().get("SLIPWAY_URL");
        try {
            return url == null ? null : URI.create((url.endsWith("/") ? url : url + "/") + "package/locks/");
        } catch (IllegalArgumentException e) {
            LOG.warn(
                    "task {}: SLIPWAY_URL '{}' is not a URL; its lock files cannot be fetched",
                    record.task().taskId(),
                    url);
            return null;
        }
    }
}
