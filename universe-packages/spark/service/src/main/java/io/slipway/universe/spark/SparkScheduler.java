package io.slipway.universe.spark;

import io.slipway.http.HttpTransport;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.universe.framework.Answers;
import io.slipway.universe.framework.ClusterClient;
import io.slipway.universe.framework.Framework;
import io.slipway.universe.framework.PendingTask;
import io.slipway.universe.framework.StateStore;
import io.slipway.universe.framework.TaskReport;
import io.slipway.universe.spark.application.ApplicationSpec;
import io.slipway.universe.spark.application.ApplicationView;
import io.slipway.universe.spark.application.Wanted;
import io.slipway.universe.spark.driver.Driver;
import io.slipway.universe.spark.driver.Submission;
import io.slipway.universe.spark.http.SparkAccess;
import io.slipway.universe.spark.task.ServiceAddress;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The shell around the {@link Workload}: passes it what drivers, users and the cluster report, saves its decisions, and
 * then carries them out. All state belongs to the event loop.
 */
final class SparkScheduler implements Framework.Owner, SparkAccess {
    private static final Logger LOG = LoggerFactory.getLogger(SparkScheduler.class);
    private static final Duration DECIDE_INTERVAL = Duration.ofMillis(500);
    private static final Duration CAPACITY_INTERVAL = Duration.ofSeconds(5);
    private static final Duration WATCH_TIME = Duration.ofSeconds(20);
    private static final long KILL_REPEAT_MS = 10_000;
    private static final int LOG_TAIL_BYTES = 16_384;
    private static final int LOG_TIMEOUT_S = 5;

    private final EventLoop loop;
    private final Ids ids;
    private final String app;
    private final String role;
    private final StateStore<SavedState> store;
    private final Workload workload;
    private final Framework framework;
    private final ClusterClient cluster;
    private final Map<String, Long> killed = new HashMap<>();
    private final Set<Runnable> watches = new HashSet<>();
    private Set<String> pending = Set.of();
    private SavedState saved;
    /** Why the state cannot be saved; empty if it can. */
    private String problem = "";

    private boolean isShutDown;
    private volatile Set<String> neededFiles = Set.of();

    SparkScheduler(
            SparkSettings settings,
            EventLoop loop,
            Ids ids,
            StateStore<SavedState> store,
            HttpTransport frontDoor,
            Function<EventLoop, SchedulerGateway> gateway) {
        this.loop = loop;
        this.ids = ids;
        this.app = settings.task().app();
        this.role = settings.role();
        this.store = store;
        this.saved = store.read();
        this.cluster = new ClusterClient(frontDoor);
        this.workload = new Workload(
                saved,
                new ServiceAddress(
                        settings.task().frontDoor().toString(),
                        settings.task().address(),
                        settings.libraries(),
                        settings.tokenSecret(),
                        settings.history(),
                        settings.driverSecrets()),
                now(),
                settings.task().taskPrefix(),
                settings.task().sharing());
        this.neededFiles = workload.drivers().files();
        this.framework = new Framework(
                gateway.apply(loop),
                loop,
                ids,
                this,
                Framework.describe(
                        saved.framework(),
                        settings.name(),
                        settings.role(),
                        settings.task().host(),
                        app));
    }

    void start() {
        loop.execute(() -> {
            framework.start();
            checkCapacity();
            EventLoop.Timer unusedStep = loop.every(DECIDE_INTERVAL, this::step);
            EventLoop.Timer unusedSizes = loop.every(CAPACITY_INTERVAL, this::checkCapacity);
        });
    }

    /** Whether a driver still needs an uploaded file. Thread-safe. */
    boolean needsFile(String hash) {
        return neededFiles.contains(hash);
    }

    /**
     * Must be called before the process exits. If the service's app was removed, tears down the framework with its
     * tasks. Otherwise changes nothing: drivers and executors keep running until the service is back.
     *
     * @return whether the app was removed
     */
    CompletableFuture<Boolean> shutDown() {
        return onLoop(() -> cluster.isRemoved(app)
                .exceptionally(unreachable -> false)
                .thenComposeAsync(removed -> removed ? removeAll() : CompletableFuture.completedFuture(false), loop));
    }

    private CompletableFuture<Boolean> removeAll() {
        LOG.info("app {} was removed: ending all drivers and executors", app);
        isShutDown = true;
        return framework.teardown().thenApply(done -> true);
    }

    private long now() {
        return loop.clock().now().toEpochMilli();
    }

    /** Runs after each report: saves the decisions and carries them out. */
    private void step() {
        if (isShutDown) {
            return;
        }
        workload.advance(now(), framework::reason);
        if (!isSaved()) {
            return;
        }
        Set<String> ending = workload.toKill();
        killed.keySet().retainAll(ending);
        for (String task : ending) {
            Long before = killed.get(task);
            if (before == null || now() - before > KILL_REPEAT_MS) {
                killed.put(task, now());
                framework.kill(task);
            }
        }
        Set<String> before = pending;
        pending = pending().stream().map(PendingTask::key).collect(Collectors.toSet());
        if (before.containsAll(pending)) {
            framework.pendingChanged();
        } else {
            framework.pendingAdded();
        }
        List.copyOf(watches).forEach(Runnable::run);
    }

    /** Saves the state. Nothing is done that a restart would forget. */
    private boolean isSaved() {
        try {
            save(saved.framework());
            problem = "";
        } catch (UncheckedIOException e) {
            if (problem.isEmpty()) {
                LOG.error(
                        "cannot save the state, nothing is started or stopped until this is fixed: {}", e.getMessage());
            }
            problem = String.valueOf(e.getMessage());
        }
        return problem.isEmpty();
    }

    private void save(@Nullable String id) {
        SavedState next = workload.saved(id);
        if (!next.equals(saved)) {
            store.write(next);
            saved = next;
            neededFiles = workload.drivers().files();
        }
    }

    private void checkCapacity() {
        cluster.capacity(role).whenComplete((capacity, failure) -> {
            if (failure == null) {
                loop.execute(() -> {
                    workload.capacity(capacity);
                    framework.capacity(capacity);
                });
            }
        });
    }

    @Override
    public void subscribed(FrameworkId id) {
        save(id.value());
    }

    @Override
    public List<PendingTask> pending() {
        return problem.isEmpty() ? workload.pending(now()) : List.of();
    }

    @Override
    public List<TaskInfo> launch(Offer offer, List<Framework.Launch> launches) {
        List<TaskInfo> tasks = workload.launch(offer, launches, now());
        tasks.forEach(task -> LOG.info("launching {} on {}", task.name(), offer.hostname()));
        loop.execute(this::step); // tells the drivers
        return isSaved() ? tasks : List.of();
    }

    @Override
    public List<String> tasks() {
        return workload.tasks();
    }

    @Override
    public Call.PreemptionTerms terms() {
        return workload.terms();
    }

    @Override
    public void task(TaskReport report) {
        if (report.cause() == TaskReport.Cause.PREEMPTED || report.cause() == TaskReport.Cause.REFUSED) {
            LOG.info("{}: {}", report.task(), report.message());
            apply(report, report.message());
            return;
        }
        Optional<ClusterClient.Sandbox> sandbox = sandbox(report.task());
        boolean failed = report.state() == TaskReport.State.ENDED
                && (report.exitCode() == null || report.exitCode() != 0)
                && workload.isUnexpectedEnd(report.task());
        if (!failed || sandbox.isEmpty()) {
            apply(report, "");
            return;
        }
        cluster.tail(sandbox.get(), LOG_TAIL_BYTES)
                .orTimeout(LOG_TIMEOUT_S, TimeUnit.SECONDS)
                .whenComplete((text, unreadable) -> loop.execute(() -> {
                    String reason = FailureReason.of(report, unreadable == null ? text : "");
                    LOG.warn("{} has failed: {}", report.task(), reason);
                    apply(report, reason);
                }));
    }

    private void apply(TaskReport report, String reason) {
        workload.task(report, reason, now());
        step();
    }

    private Optional<ClusterClient.Sandbox> sandbox(String task) {
        String id = saved.framework();
        return id == null
                ? Optional.empty()
                : workload.agentOf(task).map(agent -> new ClusterClient.Sandbox(agent, id, task));
    }

    private <T> CompletableFuture<T> onLoop(Supplier<CompletableFuture<T>> question) {
        return Answers.of(loop, question);
    }

    /** Changes the workload, saves it and carries out what follows. */
    private <T> CompletableFuture<T> change(Supplier<T> change) {
        return onLoop(() -> {
            T result = change.get();
            step();
            return problem.isEmpty()
                    ? CompletableFuture.completedFuture(result)
                    : CompletableFuture.failedFuture(new IllegalStateException(problem));
        });
    }

    private <T> CompletableFuture<T> read(Supplier<T> question) {
        return onLoop(() -> CompletableFuture.completedFuture(question.get()));
    }

    @Override
    public CompletableFuture<String> problem() {
        return read(() -> problem);
    }

    @Override
    public CompletableFuture<Optional<ApplicationView>> update(
            ApplicationSpec application, List<Wanted> wanted, Collection<Integer> released) {
        return change(() -> workload.applications().update(application, wanted, released, now()))
                .thenCompose(known -> read(() ->
                        known ? workload.applications().view(application.id()) : Optional.<ApplicationView>empty()));
    }

    @Override
    public CompletableFuture<Optional<ApplicationView>> watch(String application, long version) {
        return onLoop(() -> {
            CompletableFuture<Optional<ApplicationView>> answer = new CompletableFuture<>();
            workload.applications().seen(application, now());
            long until = now() + WATCH_TIME.toMillis();
            Runnable check = new Runnable() {
                @Override
                public void run() {
                    Optional<ApplicationView> view = workload.applications().view(application);
                    if (view.isEmpty() || view.get().version() != version || now() >= until) {
                        watches.remove(this);
                        answer.complete(view);
                    }
                }
            };
            watches.add(check);
            check.run();
            return answer;
        });
    }

    @Override
    public CompletableFuture<Boolean> end(String application) {
        return change(() -> workload.applications().end(application, "its driver has stopped", now()));
    }

    @Override
    public CompletableFuture<List<ApplicationView>> applications() {
        return read(() -> workload.applications().views());
    }

    @Override
    public CompletableFuture<Driver> submit(Submission submission) {
        return change(() -> workload.submit("driver-" + ids.hex(6), submission, now()));
    }

    @Override
    public CompletableFuture<List<Driver>> drivers() {
        return read(() -> workload.drivers().all());
    }

    @Override
    public CompletableFuture<Optional<Driver>> kill(String driver) {
        return change(() -> {
            Optional<Driver> before = workload.drivers().find(driver);
            before.ifPresent(found -> workload.drivers().kill(found.id(), now()));
            return before;
        });
    }

    @Override
    public CompletableFuture<Optional<String>> log(String id, Optional<Integer> executor, String stream, long offset) {
        return onLoop(() -> workload.taskOf(id, executor)
                .flatMap(this::sandbox)
                .map(sandbox -> cluster.log(sandbox, stream, offset))
                .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty())));
    }
}
