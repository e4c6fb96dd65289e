package io.slipway.universe.spark.application;

import io.slipway.universe.framework.Sharing;
import io.slipway.universe.spark.application.Executor.State;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All applications: decides which executors to launch and which tasks to kill. A driver that is silent for {@link
 * #SILENCE_MS} has ended. Owner thread only.
 */
public final class Applications {
    /** After this time without a request, a driver is regarded as dead. */
    public static final long SILENCE_MS = 60_000;

    private static final int ENDED_KEPT = 100;

    private final Map<String, Application> applications = new LinkedHashMap<>();
    private final String taskPrefix;
    private final Sharing defaults;
    private double cpus = 2;

    /** Continues with the applications of an earlier run; their drivers get time to respond. */
    public Applications(List<SavedApplication> saved, long nowMs, String taskPrefix, Sharing defaults) {
        this.taskPrefix = taskPrefix;
        this.defaults = defaults;
        saved.forEach(one -> applications.put(one.spec().id(), new Application(one, nowMs, nowMs)));
    }

    /** Sets the number of CPUs in the cluster, of which applications get a part. */
    public void cluster(double allCpus) {
        cpus = allCpus;
    }

    /**
     * A driver says what it wants.
     *
     * @param released executors that it no longer needs
     * @return false if the application was ended
     */
    public boolean update(ApplicationSpec spec, List<Wanted> wanted, Collection<Integer> released, long nowMs) {
        Application application = applications.computeIfAbsent(
                spec.id(), id -> new Application(Application.fresh(spec, nowMs), nowMs, nowMs));
        if (!application.revive()) {
            return false;
        }
        application.seen(nowMs);
        application.update(spec, wanted, released);
        return true;
    }

    /** A driver asks for news, so it is alive. */
    public void seen(String id, long nowMs) {
        find(id).ifPresent(application -> application.seen(nowMs));
    }

    /** Ends an application and releases its executors. Returns false if there is none with this id. */
    public boolean end(String id, String why, long nowMs) {
        find(id).ifPresent(application -> application.end(why, nowMs));
        return find(id).isPresent();
    }

    /** Ends the applications of a driver that the service ran. */
    public void driverEnded(String submission, long nowMs) {
        applications.values().stream()
                .filter(one -> one.spec().submission().equals(submission))
                .forEach(one -> one.end("its driver has ended", nowMs));
    }

    private Optional<Application> find(String id) {
        return Optional.ofNullable(applications.get(id));
    }

    /** The executors to launch, alternating between applications; those with the fewest cores come first. */
    public List<PendingExecutor> pending(long nowMs) {
        int limit = fairPart();
        List<List<PendingExecutor>> all = applications.values().stream()
                .sorted(Comparator.comparingInt(Application::cores))
                .map(one -> one.pending(limit(one, limit), nowMs))
                .toList();
        int longest = all.stream().mapToInt(List::size).max().orElse(0);
        List<PendingExecutor> pending = new ArrayList<>();
        for (int round = 0; round < longest; round++) {
            for (List<PendingExecutor> one : all) {
                if (round < one.size()) {
                    pending.add(one.get(round));
                }
            }
        }
        return pending;
    }

    private static int limit(Application application, int fair) {
        int own = application.spec().maxCores();
        return own > 0 ? own : fair;
    }

    private int fairPart() {
        long sharing = applications.values().stream()
                .filter(Application::wantsExecutors)
                .count();
        return FairPart.cores(cpus, (int) sharing);
    }

    /** An executor gets a place. Its task has the id that the result names. */
    public Executor launch(PendingExecutor pending, String agent, String host, long nowMs) {
        Application application = find(pending.application().id()).orElseThrow();
        return application.launch(taskPrefix, pending.profile(), agent, host, nowMs);
    }

    /**
     * The state of a task has changed.
     *
     * @return false if it is no executor
     */
    public boolean task(String task, State state, @Nullable Integer exitCode, String message, long nowMs) {
        return change(task, (application, executor) -> application.task(executor, state, exitCode, message, nowMs));
    }

    /** A task has to make room for other work, or has done so. */
    public void preempt(String task, boolean ended, String why, long nowMs) {
        change(task, (application, executor) -> application.preempt(executor, ended, why, nowMs));
    }

    /** A policy has not allowed a task. */
    public void refuse(String task, String why, long nowMs) {
        change(task, (application, executor) -> application.refuse(executor, why, nowMs));
    }

    private boolean change(String task, BiConsumer<Application, Executor> change) {
        for (Application application : applications.values()) {
            Executor executor = application.byTask(task);
            if (executor != null) {
                change.accept(application, executor);
                return true;
            }
        }
        return false;
    }

    /** Ends the applications with silent drivers, and forgets old ones. */
    public void expire(long nowMs) {
        applications.values().stream()
                .filter(one -> !one.hasEnded() && nowMs - one.seenMs() > SILENCE_MS)
                .forEach(one -> one.end(Application.SILENT, nowMs));
        List<Application> gone = applications.values().stream()
                .filter(Application::isGone)
                .sorted(Comparator.comparingLong(Application::endedMs))
                .toList();
        gone.subList(0, Math.max(0, gone.size() - ENDED_KEPT))
                .forEach(one -> applications.remove(one.spec().id()));
    }

    /** The tasks of live executors. */
    public List<String> tasks() {
        return executors().map(Executor::task).toList();
    }

    /** The tasks to kill. */
    public List<String> released() {
        return executors().filter(Executor::released).map(Executor::task).toList();
    }

    private Stream<Executor> executors() {
        return applications.values().stream().flatMap(one -> one.live().stream());
    }

    /** Explains why applications do not get more executors. */
    public void explain(Function<PendingExecutor, String> reason, long nowMs) {
        int fair = fairPart();
        for (Application one : applications.values()) {
            int limit = limit(one, fair);
            List<PendingExecutor> pending = one.pending(limit, nowMs);
            String why = "";
            if (!pending.isEmpty()) {
                why = reason.apply(pending.get(0));
            } else if (one.missing() > 0) {
                why = one.cores() == 0
                        ? "waits after executors that failed to start"
                        : "has " + one.cores() + " cores; "
                                + (one.spec().maxCores() > 0 ? "spark.cores.max" : "its fair part")
                                + " is " + limit
                                + (one.spec().maxCores() > 0 ? "" : ", set spark.cores.max to get more");
            }
            one.waiting(why);
        }
    }

    /** The state of an application. */
    public Optional<ApplicationView> view(String id) {
        int fair = fairPart();
        return find(id).map(one -> one.view(limit(one, fair), defaults));
    }

    /** The state of all, oldest first. */
    public List<ApplicationView> views() {
        int fair = fairPart();
        return applications.values().stream()
                .map(one -> one.view(limit(one, fair), defaults))
                .toList();
    }

    /** What must be saved. */
    public List<SavedApplication> saved() {
        return applications.values().stream().map(Application::saved).toList();
    }
}
