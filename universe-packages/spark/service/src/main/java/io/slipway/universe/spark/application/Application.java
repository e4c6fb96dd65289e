package io.slipway.universe.spark.application;

import io.slipway.runtime.codes.FixedWording;
import io.slipway.universe.framework.Sharing;
import io.slipway.universe.spark.application.Executor.State;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One application with its executors. Owner thread only. */
final class Application {
    /** Why an application has ended whose driver does not respond. */
    static final String SILENT = FixedWording.DRIVER_SILENT.with(Applications.SILENCE_MS / 1000 + " s");

    /** Ended executors are kept so that the driver learns how they ended. */
    private static final int ENDED_KEPT = 50;

    private static final long FIRST_PAUSE_MS = 1000;
    private static final long LONGEST_PAUSE_MS = 60_000;

    /** An executor that ran for this time has started well, however it ended. */
    private static final long STARTED_WELL_MS = 30_000;

    private ApplicationSpec spec;
    private List<Wanted> wanted;
    private final TreeMap<Integer, Executor> executors = new TreeMap<>();
    private int nextExecutor;
    private final long startedMs;
    private long endedMs;
    private String ended;
    private long seenMs;
    private long version;
    private int failures;
    private long notBeforeMs;
    private String waiting = "";
    private String refusal = "";

    /** @param version greater than any version of an earlier run of the service */
    Application(SavedApplication saved, long nowMs, long version) {
        this.spec = saved.spec();
        this.wanted = saved.wanted();
        saved.executors().forEach(executor -> executors.put(executor.id(), executor));
        this.nextExecutor = saved.nextExecutor();
        this.startedMs = saved.startedMs();
        this.endedMs = saved.endedMs();
        this.ended = saved.ended();
        this.seenMs = nowMs;
        this.version = version;
    }

    ApplicationSpec spec() {
        return spec;
    }

    boolean hasEnded() {
        return !ended.isEmpty();
    }

    /** A driver that was only silent may come back, for example after its machine was suspended. */
    boolean revive() {
        if (FixedWording.DRIVER_SILENT.begins(ended)) {
            ended = "";
            endedMs = 0;
            version++;
        }
        return ended.isEmpty();
    }

    boolean isGone() {
        return hasEnded() && live().isEmpty();
    }

    long endedMs() {
        return endedMs;
    }

    long seenMs() {
        return seenMs;
    }

    void seen(long nowMs) {
        seenMs = nowMs;
    }

    void update(ApplicationSpec description, List<Wanted> total, Collection<Integer> released) {
        if (!description.equals(spec) || !total.equals(wanted)) {
            spec = description;
            wanted = List.copyOf(total);
            version++;
        }
        for (int id : released) {
            Executor executor = executors.get(id);
            if (executor != null && !executor.released()) {
                set(executor.release());
            }
        }
    }

    void end(String why, long nowMs) {
        if (ended.isEmpty()) {
            ended = why;
            endedMs = nowMs;
            wanted = List.of();
            waiting = "";
            live().forEach(executor -> set(executor.release()));
            version++;
        }
    }

    List<Executor> live() {
        return executors.values().stream()
                .filter(executor -> executor.state() != State.ENDED)
                .toList();
    }

    int cores() {
        return live().stream().mapToInt(executor -> executor.profile().cores()).sum();
    }

    boolean wantsExecutors() {
        return wanted.stream().anyMatch(one -> one.count() > 0);
    }

    /** The executors to launch now within {@code limit} cores; at least one executor is always allowed. */
    List<PendingExecutor> pending(int limit, long nowMs) {
        if (nowMs < notBeforeMs) {
            return List.of();
        }
        int cores = cores();
        List<PendingExecutor> pending = new ArrayList<>();
        for (Wanted one : wanted) {
            for (int number = 0; number < missing(one); number++) {
                cores += one.profile().cores();
                if (cores > limit && cores > one.profile().cores()) {
                    return pending;
                }
                pending.add(new PendingExecutor(spec, one.profile(), number));
            }
        }
        return pending;
    }

    /** How many executors are missing, whether they are allowed or not. */
    int missing() {
        return wanted.stream().mapToInt(this::missing).sum();
    }

    private int missing(Wanted one) {
        int profile = one.profile().id();
        long has = executors.values().stream()
                .filter(executor -> executor.isWanted() && executor.profile().id() == profile)
                .count();
        return (int) Math.max(0, one.count() - has);
    }

    Executor launch(String prefix, Profile profile, String agent, String host, long nowMs) {
        refusal = "";
        int id = nextExecutor++;
        Executor executor = new Executor(
                id, profile, prefix + spec.id() + "." + id, agent, host, State.STARTING, false, nowMs, null, "", false);
        set(executor);
        return executor;
    }

    void task(Executor executor, State state, @Nullable Integer exitCode, String message, long nowMs) {
        if (executor.state() == State.ENDED || executor.state() == state) {
            return;
        }
        if (executor.preempted()) {
            preempt(executor, state == State.ENDED, executor.message(), nowMs);
            return;
        }
        boolean failed = exitCode == null || exitCode != 0;
        if (state == State.ENDED && failed && !executor.released() && executor.state() != State.DRAINING) {
            boolean startedWell = executor.state() == State.RUNNING && nowMs - executor.sinceMs() >= STARTED_WELL_MS;
            failures = startedWell ? 0 : failures + 1;
            notBeforeMs = failures == 0
                    ? nowMs
                    : nowMs + Math.min(LONGEST_PAUSE_MS, FIRST_PAUSE_MS << Math.min(failures - 1, 6));
        }
        set(executor.in(state, nowMs, exitCode, message));
        forgetOld();
    }

    /** Its replacement waits at once, and without a pause. */
    void preempt(Executor executor, boolean ended, String why, long nowMs) {
        if (executor.state() != State.ENDED && (ended || !executor.preempted())) {
            set(executor.preempt(ended, nowMs, why));
            forgetOld();
        }
    }

    /** It goes on with the executors that it has; without any it ends. */
    void refuse(Executor executor, String why, long nowMs) {
        task(executor, State.ENDED, null, why, nowMs);
        refusal = FixedWording.EXECUTORS_REFUSED.with(why);
        notBeforeMs = nowMs + LONGEST_PAUSE_MS;
        if (live().isEmpty()) {
            end(refusal, nowMs);
        }
    }

    private void forgetOld() {
        List<Integer> old = executors.values().stream()
                .filter(one -> one.state() == State.ENDED)
                .map(Executor::id)
                .toList();
        old.subList(0, Math.max(0, old.size() - ENDED_KEPT)).forEach(executors::remove);
    }

    private void set(Executor executor) {
        executors.put(executor.id(), executor);
        version++;
    }

    void waiting(String shortage) {
        String reason = refusal.isEmpty() || shortage.isEmpty() ? shortage : refusal;
        if (!reason.equals(waiting)) {
            waiting = reason;
            version++;
        }
    }

    SavedApplication saved() {
        return new SavedApplication(spec, wanted, live(), nextExecutor, startedMs, endedMs, ended);
    }

    ApplicationView view(int allowedCores, Sharing defaults) {
        return new ApplicationView(
                spec,
                version,
                wanted,
                allowedCores,
                waiting,
                List.copyOf(executors.values()),
                startedMs,
                endedMs,
                ended,
                spec.sharing(defaults));
    }

    static SavedApplication fresh(ApplicationSpec spec, long nowMs) {
        return new SavedApplication(spec, List.of(), List.of(), spec.lastExecutor() + 1, nowMs, 0, "");
    }

    /** The executor with this task. */
    @Nullable
    Executor byTask(String task) {
        for (Map.Entry<Integer, Executor> one : executors.entrySet()) {
            if (one.getValue().task().equals(task)) {
                return one.getValue();
            }
        }
        return null;
    }
}
