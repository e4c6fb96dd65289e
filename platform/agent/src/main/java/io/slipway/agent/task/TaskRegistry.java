package io.slipway.agent.task;

import io.slipway.agent.checkpoint.ReportRecord;
import io.slipway.agent.checkpoint.TaskRecord;
import io.slipway.agent.container.ImageCatalog;
import io.slipway.agent.container.ImageSource;
import io.slipway.agent.exec.Listeners;
import io.slipway.agent.restart.MasterContact;
import io.slipway.agent.status.Reports;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.agent.FromAgent;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All tasks of an agent, from when it accepts them until their last report is acknowledged. Owner: the agent's loop.
 */
public final class TaskRegistry {
    private static final Logger LOG = LoggerFactory.getLogger(TaskRegistry.class);

    private final TaskServices services;
    private final Consumer<FromAgent> master;
    private final Map<TaskKey, TaskRun> tasks = new LinkedHashMap<>();
    private final Set<Path> loading = new HashSet<>();
    private final MasterContact contact;
    private final TaskGroups groups;
    private final TaskExecutors executors;
    private final List<Runnable> endListeners = new ArrayList<>();
    private Function<TaskRecord, CompletableFuture<Optional<String>>> admission =
            record -> CompletableFuture.completedFuture(Optional.empty());
    private Runnable onChange = () -> {};
    private @Nullable Runnable onIdle;

    private boolean closing;

    /**
     * @param master sends a message to the master; drops it without a session
     * @param confirmation see {@link MasterContact}
     */
    public TaskRegistry(TaskServices services, Consumer<FromAgent> master, Consumer<Runnable> confirmation) {
        this.contact = new MasterContact(services.loop().clock(), confirmation);
        this.services = services;
        this.master = master;
        this.executors = new TaskExecutors(services.loop(), master);
        this.groups = new TaskGroups(tasks.values(), executors);
    }

    /** Sets what is asked before a task with all its files starts: why its disk forbids that. It must not fail. */
    public void admitBy(Function<TaskRecord, CompletableFuture<Optional<String>>> check) {
        admission = check;
    }

    /** The executors among the tasks. */
    public TaskExecutors executors() {
        return executors;
    }

    /** All tasks, in the order in which they were accepted. */
    public Collection<TaskRun> all() {
        return tasks.values();
    }

    /** The task, if the agent has it. */
    Optional<TaskRun> find(FrameworkId frameworkId, TaskId taskId) {
        return Optional.ofNullable(tasks.get(new TaskKey(frameworkId, taskId)));
    }

    /**
     * Adds a task, which the caller starts or resumes.
     *
     * @param reports its reports when the agent was last restarted
     */
    public TaskRun add(TaskRecord record, ReportRecord reports, AgentId agentId) {
        TaskKey key = new TaskKey(record.frameworkId(), record.task().taskId());
        TaskRun run =
                new TaskRun(record, agentId, reports, services, new Outlet(), master, contact, new RunEvents(key));
        tasks.put(key, run);
        onChange.run();
        if (record.task().runsExecutor() && run.active()) {
            executors.add(run);
        }
        if (contact.isConnected()) {
            run.connected();
        }
        return run;
    }

    /** Whether a task runs, and others can connect to this port of it; 0 stands for any port of its own network. */
    public CompletableFuture<Boolean> accepts(TaskId task, int port, Duration timeout) {
        return tasks.values().stream()
                .filter(run -> run.active() && run.record().task().taskId().equals(task))
                .findFirst()
                .flatMap(TaskRun::container)
                .map(running -> port == 0
                        ? Listeners.anyIn(running, timeout, services.blocking())
                        : services.prober().accepts(services.host(), running, port, timeout))
                .orElse(CompletableFuture.completedFuture(false));
    }

    /** The running task that was given this token. */
    public Optional<TaskId> withToken(String token) {
        return tasks.values().stream()
                .filter(run -> run.hasToken(token))
                .findFirst()
                .map(run -> run.record().task().taskId());
    }

    /** The sandboxes of all tasks, and the folders that groups of tasks share. */
    public Set<Path> sandboxes() {
        Set<Path> sandboxes = new HashSet<>();
        for (TaskRun run : tasks.values()) {
            sandboxes.add(run.record().sandbox());
            services.groupFolders().of(run.record()).ifPresent(sandboxes::add);
        }
        return sandboxes;
    }

    /** The containers of all tasks. */
    public Set<ContainerId> containers() {
        Set<ContainerId> containers = new HashSet<>();
        tasks.values().forEach(run -> containers.add(run.record().containerId()));
        return containers;
    }

    /** A session with a master has started. */
    public void connected() {
        contact.connected();
        List.copyOf(tasks.values()).forEach(TaskRun::connected);
    }

    /** The session with the master has ended. */
    public void disconnected() {
        contact.disconnected();
        List.copyOf(tasks.values()).forEach(TaskRun::disconnected);
    }

    /** Kills all tasks without further reports and forgets them: the master has reported them as gone. */
    public void killAllSilently() {
        List.copyOf(tasks.values()).forEach(this::killSilently);
    }

    /** Kills a task without further reports, and forgets it. */
    public void killSilently(TaskRun run) {
        if (run.active()) {
            run.killSilently();
        } else {
            forget(run);
        }
    }

    /** Forgets a task that has ended: deletes its checkpoint. Its sandbox stays for a while. */
    public void forget(TaskRun run) {
        run.detach();
        if (run.record().task().runsExecutor()) {
            executors.ended(run);
        }
        tasks.remove(new TaskKey(run.record().frameworkId(), run.record().task().taskId()));
        ContainerId id = run.record().containerId();
        services.blocking().execute(() -> {
            try {
                services.checkpoints().forget(id);
            } catch (IOException e) {
                LOG.warn("cannot delete the checkpoint of container {}; the agent retries at its next start", id, e);
            }
        });
    }

    /** Runs {@code listener} after each end of a task. */
    void onEnd(Runnable listener) {
        endListeners.add(listener);
    }

    /** Runs {@code listener} whenever a task has been added or has ended. There is only one. */
    public void onChange(Runnable listener) {
        onChange = listener;
    }

    /** Whether the agent accepts no more tasks. */
    public boolean isClosing() {
        return closing;
    }

    /** Accepts no more tasks; kills all that run if {@code kill}. Runs {@code then} when that is done. */
    public void close(boolean kill, Runnable then) {
        closing = true;
        if (!kill) {
            then.run();
            return;
        }
        onIdle = then;
        for (TaskRun run : List.copyOf(tasks.values())) {
            if (run.active()) {
                run.kill(null);
            }
        }
        checkIdle();
    }

    /** Stops managing all tasks without stopping them: the next agent process will find them. */
    public void detach() {
        tasks.values().forEach(TaskRun::detach);
        executors.detach();
    }

    /** Kills the tasks whose group broke up while the agent was away. */
    public void endBrokenGroups() {
        List.copyOf(tasks.values()).stream().filter(run -> !run.active()).forEach(groups::ended);
    }

    private void ended(TaskKey key) {
        TaskRun run = tasks.get(key);
        if (run != null) {
            groups.ended(run);
            if (run.record().task().runsExecutor()) {
                executors.ended(run);
            }
            if (run.isSilent() || run.finished()) {
                forget(run);
            }
        }
        endListeners.forEach(Runnable::run);
        onChange.run();
        checkIdle();
    }

    private void checkIdle() {
        if (onIdle != null && tasks.values().stream().noneMatch(TaskRun::active)) {
            Runnable then = onIdle;
            onIdle = null;
            then.run();
        }
    }

    private final class RunEvents implements TaskRun.Events {
        private final TaskKey key;

        RunEvents(TaskKey key) {
            this.key = key;
        }

        @Override
        public void awaitsGroup() {
            find(key.frameworkId(), key.taskId()).ifPresent(groups::startIfReady);
        }

        @Override
        public void ended() {
            TaskRegistry.this.ended(key);
        }

        @Override
        public TaskExecutors executors() {
            return executors;
        }

        @Override
        public Set<Path> loading() {
            return loading;
        }

        @Override
        public CompletableFuture<Optional<String>> admit(TaskRecord record) {
            return admission.apply(record);
        }
    }

    /** Where the reports of all tasks go. */
    private final class Outlet implements Reports.Outlet {
        @Override
        public void send(FromAgent.Update update) {
            master.accept(update);
        }

        @Override
        public CompletableFuture<Void> save(ContainerId id, ReportRecord record) {
            CompletableFuture<Void> saved = new CompletableFuture<>();
            services.blocking().execute(() -> {
                try {
                    services.checkpoints().saveReports(id, record);
                    saved.complete(null);
                } catch (IOException | RuntimeException e) {
                    services.metrics().count("agent.checkpoint.failures");
                    saved.completeExceptionally(e);
                }
            });
            return saved;
        }

        @Override
        public void finished(FrameworkId frameworkId, TaskId taskId) {
            find(frameworkId, taskId).filter(run -> !run.active()).ifPresent(TaskRegistry.this::forget);
        }
    }

    /**
     * Gets the image for the successor of a task, with the logins that this task has fetched. Does nothing if the task
     * has gone.
     */
    public CompletableFuture<Void> pullNext(NextImage next) {
        ImageCatalog images = services.containerizers()
                .catalog()
                .orElseThrow(() -> new IllegalStateException("the agent has no container engine for " + next.image()));
        return tasks.values().stream()
                .map(TaskRun::record)
                .filter(record -> record.task().taskId().value().equals(next.task()))
                .findFirst()
                .map(record -> images.pull(
                                next.image(),
                                next.force(),
                                record.sandbox(),
                                new ImageSource(
                                        next.logins(), null, TaskFetch.bundled(next.labels(), record, services)))
                        .thenCompose(_ -> next.checkVolumes(images)))
                .orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    /** Whether a task that may still run has this persistent volume, by itself or through its group. */
    public boolean usesVolume(String id) {
        return usersOf(id).findAny().isPresent();
    }

    /** Returns the tasks that {@link #usesVolume} finds. */
    public Stream<TaskRun> usersOf(String id) {
        return all().stream()
                .filter(run -> run.active() && (hasVolume(run.record().task(), id) || run.hasImageVolume(id)));
    }

    private static boolean hasVolume(TaskInfo task, String id) {
        return task.volumes().stream().anyMatch(volume -> volume.persistenceId().equals(id))
                || sharesVolume(task.container(), id)
                || task.namedVolumes().stream().anyMatch(volume -> volume.id().equals(id));
    }

    private static boolean sharesVolume(@Nullable ContainerInfo container, String id) {
        return container != null
                && container.mounts().stream()
                        .anyMatch(mount -> mount.source() instanceof ContainerInfo.Source.GroupFolder folder
                                && id.equals(folder.volume()));
    }
}
