package io.slipway.agent.container.process;

import io.slipway.agent.container.CommandOutcome;
import io.slipway.agent.container.Container;
import io.slipway.agent.container.ContainerExit;
import io.slipway.agent.container.ContainerExit.OutOfMemory;
import io.slipway.agent.container.ContainerLimits;
import io.slipway.agent.container.ContainerSpec;
import io.slipway.agent.container.ContainerUsage;
import io.slipway.agent.container.Exec;
import io.slipway.agent.container.Freezer;
import io.slipway.mesosapi.ContainerId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches one container. Its states are: running, leader ended, empty, done.
 *
 * <p>Running to leader ended: the supervisor's exit record appears, or neither supervisor nor task are alive. Leader
 * ended to empty: the remaining processes of the task are killed; when the task is being stopped, only after its grace,
 * so that a program keeps its grace although the shell that started it has ended. Empty to done: the pumps have copied
 * the rest of the output and the cgroups are removed.
 *
 * <p>INVARIANT: the mutable fields are touched only under {@code this}, on threads that may block.
 */
final class ProcessContainer implements Container {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessContainer.class);
    private static final Duration SLOW = Duration.ofSeconds(1);

    /** For recovered containers: the end of a supervisor that is not our child is not signalled. */
    private static final Duration RECOVERED = Duration.ofMillis(200);

    private static final Duration FAST = Duration.ofMillis(20);
    private static final int PUMP_CHECKS = 100;
    private static final int REMOVE_CHECKS = 50;

    /** A warning is logged after so many attempts to kill the processes. */
    private static final int KILLS_PER_WARNING = 250;

    private final ProcessRuntime runtime;
    private final ContainerSpec spec;
    private final Freezer freezer;
    private final SupervisorFiles records;
    private final SupervisorFiles.TaskProcess recorded;
    private final ContainerProcesses processes;
    private final boolean sameBoot;
    private final boolean terminal;
    private final Instant started;
    private final Optional<TaskNetwork.Address> address;
    private final Optional<String> atGateway;
    private final Duration period;
    private final CompletableFuture<ContainerExit> exited = new CompletableFuture<>();
    private final AtomicBoolean checking = new AtomicBoolean();

    /** Only the newest series of checks goes on. */
    private final AtomicLong series = new AtomicLong();

    private volatile boolean unwatched;
    private final CompletableFuture<String> warning = new CompletableFuture<>();

    private boolean keepsAccounts;
    private boolean leaderEnded;
    private boolean empty;
    private @Nullable Integer code;
    private String problem = "";
    private @Nullable OutOfMemory outOfMemory;
    private @Nullable Long stopDeadlineNanos;
    private int kills;
    private int pumpChecks;
    private int removeChecks;

    /** @param recovered whether an earlier agent process launched it */
    ProcessContainer(
            ProcessRuntime runtime,
            ContainerSpec spec,
            @Nullable Cgroup cgroup,
            SupervisorFiles.TaskProcess recorded,
            boolean recovered)
            throws IOException {
        this.runtime = runtime;
        this.spec = spec;
        this.records = new SupervisorFiles(spec.records());
        this.recorded = recorded;
        this.address = new TaskNetwork(spec.records()).address();
        this.atGateway = new TaskNetwork(spec.records()).atGateway();
        this.sameBoot = recorded.bootId().equals(runtime.table().bootId());
        // If the task ended while no agent watched, its id may by now be that of a stranger's session.
        boolean ownsId = !recovered || (sameBoot && runtime.table().alive(recorded.task(), recorded.taskStart()));
        this.processes = new ContainerProcesses(
                runtime.table(), cgroup, ProcessContainerizer.marker(spec), ownsId ? recorded.task() : 0);
        this.freezer = new Freezer(new StopSignals(processes::processes));
        this.terminal = Files.exists(records.keys());
        this.keepsAccounts = new TaskView(spec.records()).exists();
        this.started = records.started();
        this.period = recovered ? RECOVERED : SLOW;
    }

    @Override
    public ContainerId id() {
        return spec.id();
    }

    @Override
    public Optional<InetSocketAddress> direct(int port) {
        return address.map(own -> own.of(port));
    }

    @Override
    public Optional<String> atGateway() {
        return atGateway;
    }

    @Override
    public long pid() {
        return recorded.task();
    }

    @Override
    public CompletableFuture<ContainerExit> exited() {
        return exited;
    }

    @Override
    public CompletableFuture<String> warning() {
        return warning;
    }

    @Override
    public Instant started() {
        return started;
    }

    @Override
    public Map<String, String> secrets() {
        Map<String, String> values = new HashMap<>(spec.environment());
        values.keySet().retainAll(spec.secrets());
        return values;
    }

    Path records() {
        return spec.records();
    }

    /** Stops watching; the container keeps running. */
    void stopWatching() {
        unwatched = true;
    }

    @Override
    public void stop(Duration grace) {
        runtime.run(() -> {
            freezer.cancel();
            stopNow(grace);
            checkSoon();
        });
        runtime.after(grace, this::check);
    }

    private synchronized void stopNow(Duration grace) {
        boolean first = stopDeadlineNanos == null;
        long deadline = runtime.loop().clock().nanoTime() + grace.toNanos();
        stopDeadlineNanos = stopDeadlineNanos == null ? deadline : Math.min(stopDeadlineNanos, deadline);
        if (first && !grace.isZero() && !exited.isDone()) {
            (terminal ? processes.insideTerminal() : processes).terminate();
        }
    }

    @Override
    public CompletableFuture<ContainerUsage> usage() {
        CompletableFuture<ContainerUsage> result = new CompletableFuture<>();
        runtime.run(() -> result.complete(usageNow()));
        return result;
    }

    private ContainerUsage usageNow() {
        @Nullable
        ContainerUsage accounted =
                processes.cgroup() == null ? null : processes.cgroup().usage();
        if (accounted != null) {
            return accounted;
        }
        List<ProcessTable.Entry> entries = runtime.table().belonging(processes.leader(), processes.marker());
        return new ContainerUsage(
                entries.size(),
                entries.stream().mapToDouble(ProcessTable.Entry::userSeconds).sum(),
                entries.stream().mapToDouble(ProcessTable.Entry::systemSeconds).sum(),
                entries.stream().mapToLong(ProcessTable.Entry::memoryBytes).sum(),
                0,
                0,
                0,
                0);
    }

    @Override
    public CompletableFuture<CommandOutcome> execute(String command, Duration timeout) {
        return new ContainerCommand(runtime, spec, command, timeout).run();
    }

    @Override
    public int exec(Exec exec) throws IOException, InterruptedException {
        return new ProcessExec(runtime, spec).run(exec);
    }

    @Override
    public boolean hasTerminal() {
        return terminal;
    }

    @Override
    public void attach(Exec.Input input, Exec.Output output) throws IOException, InterruptedException {
        new ProcessAttach(spec, pid(), exited::isDone).run(input, output);
    }

    @Override
    public CompletableFuture<Void> raise(ContainerLimits limits) {
        CompletableFuture<Void> raised = new CompletableFuture<>();
        runtime.run(() -> {
            try {
                if (processes.cgroup() != null) {
                    processes.cgroup().raise(limits);
                }
                raised.complete(null);
            } catch (IOException e) {
                raised.completeExceptionally(e);
            }
        });
        return raised;
    }

    /** Checks the container as soon as a thread is free, and from then on as often as its state needs. */
    void checkSoon() {
        long own = series.incrementAndGet();
        runtime.run(() -> keepChecking(own));
    }

    private void keepChecking(long own) {
        if (!unwatched && !exited.isDone() && series.get() == own) {
            runtime.after(check(), () -> keepChecking(own));
        }
    }

    private Duration check() {
        if (unwatched || exited.isDone()) {
            return period;
        }
        if (!checking.compareAndSet(false, true)) {
            return FAST; // the running check may have looked too early
        }
        try {
            return advance();
        } catch (IOException | RuntimeException e) {
            LOG.error("cannot check container {}; retrying", spec.id(), e);
            return SLOW;
        } finally {
            checking.set(false);
        }
    }

    /** Moves the container to the latest state that it can reach now. Returns the delay before the next check. */
    private synchronized Duration advance() throws IOException {
        if (!leaderEnded) {
            leaderEnded = hasLeaderEnded();
            if (!leaderEnded) {
                return watchRunning();
            }
        }
        if (!empty) {
            List<Long> left = processes.processes();
            left = left.isEmpty() ? processes.strays() : left;
            if (!left.isEmpty()) {
                return killAfterGrace(left);
            }
            empty = true;
        }
        if (supervisorAlive() && pumpChecks++ < PUMP_CHECKS) {
            return FAST; // the pumps still copy the task's last output
        }
        detectOutOfMemory();
        if (!processes.removeGroups() && removeChecks++ < REMOVE_CHECKS) {
            return FAST;
        }
        exited.complete(new ContainerExit(code, outOfMemory, problem));
        return period;
    }

    private Duration watchRunning() {
        if (detectOutOfMemory() || graceIsOver()) {
            return killAfterGrace(processes.processes());
        }
        keepsAccounts =
                keepsAccounts && supervisorAlive() && new TaskView(spec.records()).keepAccounts(recorded.supervisor());
        return stopDeadlineNanos == null ? period : FAST;
    }

    private Duration killAfterGrace(List<Long> left) {
        if (stopDeadlineNanos != null && !graceIsOver() && outOfMemory == null) {
            return FAST;
        }
        if (++kills % KILLS_PER_WARNING == 0) {
            LOG.warn("container {}: processes {} survive SIGKILL; retrying", spec.id(), left);
        }
        processes.kill();
        return kills < KILLS_PER_WARNING ? FAST : SLOW;
    }

    private boolean graceIsOver() {
        return stopDeadlineNanos != null && runtime.loop().clock().nanoTime() >= stopDeadlineNanos;
    }

    private boolean detectOutOfMemory() {
        if (outOfMemory == null && processes.cgroup() != null) {
            outOfMemory = processes.cgroup().outOfMemory();
        }
        return outOfMemory != null;
    }

    private boolean hasLeaderEnded() throws IOException {
        // The order matters: a supervisor that ends between these two lines has written the exit code.
        boolean supervised = supervisorAlive();
        Optional<Integer> exitCode = records.exitCode();
        if (exitCode.isPresent()) {
            code = exitCode.get();
            return true;
        }
        if (supervised) {
            return false;
        }
        boolean running = sameBoot && runtime.table().alive(recorded.task(), recorded.taskStart());
        if (!sameBoot) {
            problem = "the machine was restarted while the task ran";
        } else if (!warning.isDone()) {
            problem = "the task's supervisor (process " + recorded.supervisor()
                    + ") was killed, so the exit code is not known";
            warning.complete("the task's supervisor (process " + recorded.supervisor()
                    + ") was killed; its exit code will not be known");
            LOG.error("container {}: {}{}", spec.id(), problem, running ? "; the task keeps running" : "");
        }
        return !running;
    }

    private boolean supervisorAlive() {
        return sameBoot && runtime.table().alive(recorded.supervisor(), recorded.supervisorStart());
    }

    @Override
    public List<Long> processIds() {
        return processes.processes();
    }

    @Override
    public Freezer freezer() {
        return freezer;
    }
}
