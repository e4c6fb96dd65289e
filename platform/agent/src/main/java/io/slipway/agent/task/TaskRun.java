package io.slipway.agent.task;

import io.slipway.agent.checkpoint.ReportRecord;
import io.slipway.agent.checkpoint.TaskRecord;
import io.slipway.agent.container.Container;
import io.slipway.agent.container.ContainerExit;
import io.slipway.agent.container.ContainerKind;
import io.slipway.agent.container.EndedContainer;
import io.slipway.agent.container.LaunchException;
import io.slipway.agent.restart.MasterContact;
import io.slipway.agent.restart.RestartRule;
import io.slipway.agent.restart.Restarter;
import io.slipway.agent.status.Reports;
import io.slipway.http.BearerToken;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.KillPolicy;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.mesosapi.TaskStatus.Reason;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.resources.Revocable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One task on this agent. Its {@link TaskMachine} decides what to do next; this class has it done and passes the result
 * back. Owner: the agent's loop.
 */
public final class TaskRun {
    private final TaskRecord record;
    private final TaskServices services;
    private final TaskThreads threads;
    private final TaskMachine machine;
    private final TaskReports reports;
    private final TaskSecrets secrets;
    private final TaskFetch fetch;
    private final TaskContainer container;
    private final TaskImageVolumes imageVolumes;
    private final TaskDump dump;
    private final Events events;
    private final Restarter restarter;
    private final boolean restartable;
    private final TaskChecks checks;
    private boolean recovered;

    /** Called on the agent's loop. */
    interface Events {
        /** The task can be started, and waits for the others of its group. */
        void awaitsGroup();

        /** The task has ended. */
        void ended();

        /** The executors of the agent. */
        TaskExecutors executors();

        /** The volumes of the agent in which a task loads a dump. */
        Set<Path> loading();

        /** See {@link TaskRegistry#admitBy}. */
        CompletableFuture<Optional<String>> admit(TaskRecord record);
    }

    /**
     * A task that does nothing yet.
     *
     * @param before its reports when the agent was last restarted
     * @param master sends a message to the master; drops it without a session
     */
    TaskRun(
            TaskRecord record,
            AgentId agentId,
            ReportRecord before,
            TaskServices services,
            Reports.Outlet outlet,
            Consumer<FromAgent> master,
            MasterContact contact,
            Events events) {
        this.record = record;
        this.services = services;
        this.events = events;
        this.restarter = new Restarter(services.loop(), contact, services.ids().random());
        this.restartable = RestartRule.allows(record.framework(), record.task());
        this.threads = new TaskThreads(services.loop(), services.blocking());
        this.imageVolumes = new TaskImageVolumes(record, services, before.latest());
        this.reports = new TaskReports(record, agentId, before, services, outlet, imageVolumes);
        this.secrets = new TaskSecrets(record, services, threads, master);
        this.fetch = new TaskFetch(record, services, threads);
        this.container =
                new TaskContainer(record, agentId, services, threads, secrets, imageVolumes, new ContainerEvents());
        this.machine = new TaskMachine(
                !record.task().ownSecretPaths().isEmpty(),
                !record.task().command().uris().isEmpty()
                        || !container.javaToFetch().isEmpty()
                        || ContainerKind.of(record.task()) != ContainerKind.PROCESS,
                record.framework().capabilities().contains(FrameworkInfo.Capability.TASK_KILLING_STATE),
                record.task().group() != null);
        this.dump = new TaskDump(record, services, threads, machine, this::perform, events.loading());
        this.checks = new TaskChecks(record, services, machine, reports, this::perform);
        if (!latest().state().terminal()) {
            secrets.renewWhile(() -> machine.phase() == TaskMachine.Phase.RUNNING);
        }
    }

    /** Starts it. */
    public void start() {
        perform(machine.start());
    }

    /** Starts it after a restart of the agent, which found no container of it. */
    public void startAgain() {
        if (restartable && latest().state() == TaskState.TASK_RUNNING) {
            // Nothing may be fetched into a sandbox that the task has had.
            resume(new EndedContainer(
                    record.containerId(),
                    record.accepted(),
                    new ContainerExit(null, null, "the agent ended while it restarted the task")));
        } else {
            perform(machine.startAgain());
        }
    }

    /** Starts its container, because all tasks of its group can be started. */
    void groupReady() {
        perform(machine.groupReady());
    }

    /** Whether it waits for the other tasks of its group. */
    boolean awaitsGroup() {
        return machine.phase() == TaskMachine.Phase.AWAITING_GROUP;
    }

    /** Finds the container that an earlier agent process launched; empty when it launched none. */
    public CompletableFuture<Optional<Container>> recoverContainer() {
        if (record.task().runsExecutor()) {
            return CompletableFuture.runAsync(() -> TaskPreparation.openExecutorPort(services), services.blocking())
                    .thenComposeAsync(open -> container.recover(), services.loop());
        }
        return dump.mayHaveVolumes()
                ? CompletableFuture.runAsync(dump::look, services.blocking())
                        .thenComposeAsync(seen -> container.recover(), services.loop())
                : container.recover();
    }

    /** Continues with a recovered container. */
    public void resume(Container found) {
        recovered = true;
        container.resume(found);
        @Nullable TaskStatus latest = reports.latest();
        boolean killing = latest != null && latest.state() == TaskState.TASK_KILLING;
        if (killing && latest != null && latest.reason() == Reason.REASON_CONTAINER_PREEMPTED) {
            machine.markEvicted(latest.message());
        }
        boolean reported = killing || (latest != null && latest.state() == TaskState.TASK_RUNNING);
        if (!reported && dump.isPending()) { // the earlier command may still run, so the next task begins anew
            dump.claim();
            perform(machine.loading());
            found.stop(grace(null));
            return;
        }
        perform(machine.recovered(reported, killing, grace(null), latest == null ? null : latest.check()));
        ownExecutor().ifPresent(ExecutorLink::started);
    }

    /** Continues with a task that has an executor, after a restart of the agent. */
    public void resumeDelegated() {
        recovered = true;
        perform(machine.delegated());
    }

    /**
     * Passes on an update of its executor.
     *
     * @param container that of the executor
     * @param saved runs when the update is on disk
     */
    void reportOfExecutor(TaskStatus status, ContainerId container, Runnable saved) {
        String eviction = machine.eviction(status.state());
        String overDisk = status.state().terminal() ? machine.overDisk() : null;
        TaskStatus own = overDisk == null ? status : status.because(Reason.REASON_CONTAINER_LIMITATION_DISK, overDisk);
        reports.forward(
                eviction == null ? own : status.because(Reason.REASON_CONTAINER_PREEMPTED, eviction), container, saved);
        if (status.state().terminal()) {
            machine.endedByExecutor();
            events.ended();
        }
    }

    /** Ends a task whose executor will not do that. */
    void endWithoutExecutor(Reason reason, String message) {
        perform(machine.endedWithoutExecutor(reason, message));
    }

    /** Whatever ends it from now on counts as a kill. */
    void markKilled() {
        machine.markKilled();
    }

    /** Whether it is being killed. */
    public boolean isEnding() {
        return machine.killing();
    }

    /** Its end from now on is an eviction, for this reason. */
    public void markEvicted(String message) {
        machine.markEvicted(message);
    }

    /** Empty unless it is being killed. */
    Optional<Duration> killGrace() {
        return Optional.ofNullable(machine.killGrace());
    }

    private Optional<ExecutorLink> ownExecutor() {
        return record.task().runsExecutor() ? events.executors().of(this) : Optional.empty();
    }

    /** Fails it, because its container cannot be found: if it were started again, it might run twice. */
    public void lost(String message) {
        perform(machine.exited(new ContainerExit(null, null, message)));
    }

    /** Reports it as gone: it ended with the machine. */
    public void gone(String message) {
        perform(machine.gone(message));
    }

    /** Kills it. The grace is that of {@code policy}, else the task's own, else 3 s. */
    public void kill(@Nullable KillPolicy policy) {
        restarter.release();
        perform(machine.kill(grace(policy)));
    }

    /** Stops it as failed because of its disk. A further call can shorten the grace. */
    public void stopForDisk(String message, Duration maxGrace) {
        restarter.release();
        perform(machine.exceededDisk(message, Collections.min(List.of(grace(null), maxGrace))));
    }

    /** Whether the volume with this id was created for its image. */
    boolean hasImageVolume(String id) {
        return imageVolumes.all().stream().anyMatch(volume -> volume.id().equals(id));
    }

    /** Whether it is being stopped because of its disk. */
    public boolean exceedsDisk() {
        return machine.overDisk() != null;
    }

    /** Kills it without further reports: its framework is gone, or knows already that the task is. */
    void killSilently() {
        reports.silence();
        kill(null);
    }

    /** The framework has acknowledged a report. */
    void acknowledge(UUID uuid) {
        reports.acknowledge(uuid);
    }

    /** A session with a master has started. */
    void connected() {
        reports.connected();
        restarter.release();
        if (machine.phase() == TaskMachine.Phase.AWAITING_SECRETS
                || (machine.phase() == TaskMachine.Phase.RUNNING
                        && ((restartable && !hasSecrets()) || secrets.renews()))) {
            secrets.request();
        }
    }

    /** The session with the master has ended. */
    void disconnected() {
        reports.disconnected();
    }

    /** The master has sent the task's secrets, as far as they exist. */
    void receiveSecrets(ToAgent.Secrets message) {
        if (machine.phase() != TaskMachine.Phase.AWAITING_SECRETS) {
            if (machine.phase() == TaskMachine.Phase.RUNNING) {
                secrets.receiveAgain(message.values());
            }
            return;
        }
        try {
            secrets.receive(message.values());
        } catch (LaunchException e) {
            launchFailed(String.valueOf(e.getMessage()));
            return;
        }
        perform(machine.secretsReceived());
    }

    /** Stops managing the task without stopping it: the next agent process will find it. */
    void detach() {
        threads.detach();
        restarter.cancel();
        reports.close();
        checks.stop();
        fetch.cancel();
    }

    /** The task as the agent accepted it. */
    public TaskRecord record() {
        return record;
    }

    /** Its container; empty before it was started. */
    public Optional<Container> container() {
        return Optional.ofNullable(container.running());
    }

    /** Whether something of it may still run. */
    public boolean active() {
        return machine.phase() != TaskMachine.Phase.ENDED && !endedBeforeRestart();
    }

    /** The latest report. */
    public TaskStatus latest() {
        return reports.latestOrStaging();
    }

    /** The task as the agent reports it when it registers. */
    public FromAgent.RunningTask running() {
        return reports.running();
    }

    /** Whether the task had already ended when this agent process started. */
    public boolean endedBeforeRestart() {
        return machine.phase() == TaskMachine.Phase.STAGING && latest().state().terminal();
    }

    /** Whether its framework gets no more reports. */
    public boolean isSilent() {
        return reports.isSilent();
    }

    /** Whether it has ended and its framework has acknowledged that. */
    boolean finished() {
        return reports.finished();
    }

    /** Whether {@code token} is the one that this task was given. Once the task has ended, no token is. */
    boolean hasToken(String token) {
        @Nullable String own = record.token();
        return own != null && active() && new BearerToken(own).isSameAs(token);
    }

    private Duration grace(@Nullable KillPolicy policy) {
        if (policy != null) {
            return policy.grace();
        }
        KillPolicy own = record.task().killPolicy();
        return own == null ? KillPolicy.DEFAULT.grace() : own.grace();
    }

    private void perform(List<TaskAction> actions) {
        for (TaskAction action : actions) {
            switch (action) {
                case TaskAction.Prepare _ -> prepare();
                case TaskAction.RequestSecrets _ -> secrets.request();
                case TaskAction.Fetch _ -> fetch.start(container, new FetchEvents());
                case TaskAction.CancelFetch _ -> fetch.cancel();
                case TaskAction.AwaitGroup _ -> events.awaitsGroup();
                case TaskAction.Launch _ -> launch();
                case TaskAction.Relaunch _ -> {
                    recovered = false;
                    container.relaunch();
                }
                case TaskAction.ReportRestart restart ->
                    reports.restarted(restart.exit(), restart.cause(), machine.health(), container.running());
                case TaskAction.Stop stop -> stop(stop.grace());
                case TaskAction.Delegate _ -> {
                    container.delegated();
                    events.executors().delegate(this, recovered);
                }
                case TaskAction.StartChecks _ -> startChecks();
                case TaskAction.StopChecks _ -> checks.stop();
                case TaskAction.Report report -> report(report);
            }
        }
    }

    /** An executor is told to end, and gets no signal before its grace is over. */
    private void stop(Duration grace) {
        if (record.task().isDelegated()) {
            events.executors().of(this).ifPresent(link -> link.kill(this, grace));
        } else if (ownExecutor().map(ExecutorLink::shutdown).orElse(false)) {
            services.loop()
                    .schedule(
                            grace,
                            () -> threads.onLoop(() -> container().ifPresent(running -> running.stop(Duration.ZERO))));
        } else {
            container().ifPresent(running -> running.stop(grace));
        }
    }

    private void prepare() {
        if (record.task().isDelegated()) {
            write(() -> TaskPreparation.prepare(record, services), () -> perform(machine.delegated()));
            return;
        }
        try {
            container.check();
        } catch (LaunchException e) {
            launchFailed(String.valueOf(e.getMessage()));
            return;
        }
        write(
                () -> {
                    TaskPreparation.prepare(record, services);
                    container.provideJdk();
                    dump.look();
                },
                dump::admit);
    }

    private void launch() {
        dump.claim();
        CompletableFuture<Optional<String>> admission = events.admit(record);
        if (admission.isDone()) {
            launchUnless(admission.join());
        } else {
            var _ = admission.thenAccept(refusal -> threads.onLoop(() -> launchUnless(refusal)));
        }
    }

    private void launchUnless(Optional<String> refusal) {
        if (refusal.isPresent()) {
            perform(machine.failed(Reason.REASON_CONTAINER_LIMITATION_DISK, refusal.get()));
        } else if (secrets.hasFiles()) {
            Map<String, String> environment = container.plainVariables();
            write(() -> secrets.writeFiles(environment), container::launch);
        } else {
            container.launch();
        }
    }

    /** Writes files that the task needs, then continues with {@code next} on the loop. If that fails, the task ends. */
    private void write(Runnable files, Runnable next) {
        threads.blocking(() -> {
            try {
                files.run();
                threads.onLoop(next);
            } catch (IllegalArgumentException e) {
                threads.onLoop(() -> perform(machine.invalid(String.valueOf(e.getMessage()))));
            } catch (LaunchException e) {
                threads.onLoop(() -> launchFailed(String.valueOf(e.getMessage())));
            }
        });
    }

    /** Whether it could be started again without a master. */
    private boolean hasSecrets() {
        container().ifPresent(running -> secrets.recover(running.secrets()));
        return secrets.hasVariables();
    }

    private void launchFailed(String message) {
        perform(machine.failed(Reason.REASON_CONTAINER_LAUNCH_FAILED, message));
    }

    private void startChecks() {
        container()
                .ifPresent(running -> checks.start(
                        running, dump.loadedAt().orElse(running.started()), recovered, new KillPolicy(grace(null))));
    }

    private void report(TaskAction.Report report) {
        reports.report(report, container.running());
        if (report.state().terminal()) {
            secrets.remove();
            dump.release();
            events.ended();
        }
    }

    private final class FetchEvents implements TaskFetch.Listener {
        @Override
        public void progress(String message) {
            perform(machine.progress(message, services.loop().clock().now()));
        }

        @Override
        public void fetched() {
            perform(machine.fetched());
        }

        @Override
        public void failed(String message) {
            launchFailed(message);
        }
    }

    private final class ContainerEvents implements TaskContainer.Listener {
        @Override
        public void launched() {
            if (dump.isPending()) {
                perform(machine.loading());
                container().ifPresent(dump::load);
                return;
            }
            dump.release();
            perform(machine.launched());
            ownExecutor().ifPresent(ExecutorLink::started);
        }

        @Override
        public void failed(String message) {
            launchFailed(message);
        }

        @Override
        public void exited(ContainerExit exit) {
            boolean borrows = Revocable.isIn(record.task().resources());
            Runnable report = () -> perform(borrows ? machine.borrowerExited(exit) : machine.exited(exit));
            boolean evicted =
                    borrows && exit.outOfMemory() != null && exit.outOfMemory().ofMachine();
            boolean done = RestartRule.mayEnd(record.task()) && !machine.killing() && Objects.equals(exit.code(), 0);
            if (restartable && machine.isWanted() && !machine.isLoading() && !evicted && !done && hasSecrets()) {
                checks.stop();
                restarter.ended(
                        report,
                        () -> perform(
                                machine.restart(exit, services.loop().clock().now())));
            } else {
                report.run();
            }
        }

        @Override
        public void warned(String message) {
            perform(machine.warned(message));
        }

        @Override
        public void foundVolumes() {
            perform(machine.checked(""));
        }
    }
}
