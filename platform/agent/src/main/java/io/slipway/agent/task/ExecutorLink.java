package io.slipway.agent.task;

import io.slipway.agent.container.Container;
import io.slipway.agent.container.ContainerLimits;
import io.slipway.mesosapi.Bytes;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.KillPolicy;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskOptions;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.mesosapi.TaskStatus.Reason;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.executor.ExecutorCall;
import io.slipway.mesosapi.executor.ExecutorEvent;
import io.slipway.resources.Resources;
import io.slipway.runtime.loop.EventLoop;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One executor with its tasks and its connection. Tasks wait until it has subscribed. Its updates are acknowledged when
 * they are on disk; from then on the agent delivers them. When it ends, so do its tasks. Owner: the agent's loop.
 */
public final class ExecutorLink {
    /** An executor that runs without a subscription for so long is killed. */
    static final Duration SUBSCRIBE_TIMEOUT = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(ExecutorLink.class);
    private static final Duration HEARTBEAT = Duration.ofSeconds(15);

    private final TaskRun own;
    private final EventLoop loop;
    private final Consumer<FromAgent> master;

    /** Its tasks that have not ended. */
    private final Map<TaskId, TaskRun> tasks = new LinkedHashMap<>();

    /** Those of them that it has got. */
    private final Set<TaskId> delivered = new HashSet<>();

    private CompletableFuture<Void> resizing = CompletableFuture.completedFuture(null);
    private @Nullable Connection connection;
    private EventLoop.@Nullable Timer timer;
    private boolean shuttingDown;
    private boolean timedOut;

    /** The stream of events to an executor. */
    public interface Connection {
        /** Does not block. */
        void send(ExecutorEvent event);

        /** Ends it. */
        void close();
    }

    /** @param own the task that runs the executor */
    ExecutorLink(TaskRun own, EventLoop loop, Consumer<FromAgent> master) {
        this.own = own;
        this.loop = loop;
        this.master = master;
    }

    /** The container in which it runs. */
    public ContainerId container() {
        return own.record().containerId();
    }

    /** Whether it is kept apart from the tasks of other users. */
    public boolean isConfined() {
        return own().record().confinement() != null;
    }

    /** Whether it has a connection. */
    public boolean isSubscribed() {
        return connection != null;
    }

    TaskRun own() {
        return own;
    }

    /** Its container runs. */
    void started() {
        deliver();
        if (connection == null) {
            awaitSubscription();
        }
    }

    private void awaitSubscription() {
        setTimer(loop.schedule(SUBSCRIBE_TIMEOUT, () -> {
            timedOut = true;
            own.kill(null);
        }));
    }

    private void setTimer(EventLoop.@Nullable Timer next) {
        if (timer != null) {
            timer.cancel();
        }
        timer = next;
    }

    /** It has subscribed, perhaps again. A task that it neither lists nor has reported has not arrived. */
    public void subscribed(Connection opened, ExecutorCall.Subscribe call, AgentInfo agent) {
        if (connection != null) {
            connection.close();
        }
        if (!own.active()) {
            opened.close();
            return;
        }
        connection = opened;
        setTimer(loop.every(HEARTBEAT, () -> send(new ExecutorEvent.Heartbeat())));
        send(new ExecutorEvent.Subscribed(own.record().framework(), own.record().task(), agent, container()));
        call.updates().forEach(this::update);
        delivered.clear();
        for (TaskRun task : List.copyOf(tasks.values())) {
            TaskId id = task.record().task().taskId();
            if (call.tasks().contains(id) || task.latest().state() != TaskState.TASK_STAGING) {
                delivered.add(id);
            }
        }
        for (TaskRun task : List.copyOf(tasks.values())) {
            task.killGrace().filter(grace -> task.active()).ifPresent(grace -> kill(task, grace));
        }
        if (shuttingDown) {
            send(new ExecutorEvent.Shutdown());
        }
        deliver();
    }

    /** A connection has ended; it may have been replaced already. */
    public void disconnected(Connection closed) {
        if (closed.equals(connection)) {
            connection = null;
            awaitSubscription();
        }
    }

    /** @param recovered whether an earlier process of the agent may have delivered it */
    void add(TaskRun task, boolean recovered) {
        tasks.put(task.record().task().taskId(), task);
        if (recovered) {
            delivered.add(task.record().task().taskId());
        }
        deliver();
    }

    /** Sends the waiting tasks, after the container's limits were raised for them. */
    private void deliver() {
        Container container = own.container().orElse(null);
        List<TaskRun> waiting = tasks.values().stream()
                .filter(task -> canLaunch(task.record().task()))
                .toList();
        if (container == null || waiting.isEmpty() || shuttingDown) {
            return;
        }
        Resources all = own.record().task().resources();
        for (TaskRun task : tasks.values()) {
            all = all.plus(task.record().task().resources());
        }
        ContainerLimits limits = ContainerLimits.of(all, TaskOptions.NONE);
        resizing = resizing.thenCompose(before -> container.raise(limits))
                .handleAsync(
                        (done, failure) -> {
                            if (failure != null) {
                                LOG.warn("cannot raise the limits of container {} for its tasks", container(), failure);
                            }
                            waiting.forEach(this::launch);
                            return null;
                        },
                        loop);
    }

    private void launch(TaskRun task) {
        TaskInfo info = task.record().task();
        if (connection == null || !task.equals(tasks.get(info.taskId())) || !canLaunch(info)) {
            return;
        }
        List<TaskInfo> all = together(info).stream()
                .map(id -> Objects.requireNonNull(tasks.get(id)).record().task())
                .toList();
        delivered.addAll(together(info));
        FrameworkId framework = task.record().frameworkId();
        send(
                info.group() == null
                        ? new ExecutorEvent.Launch(framework, info)
                        : new ExecutorEvent.LaunchGroup(framework, all));
    }

    /** A group is sent as a whole, when all of its tasks are on disk. */
    private boolean canLaunch(TaskInfo task) {
        return together(task).stream().allMatch(id -> tasks.containsKey(id) && !delivered.contains(id));
    }

    private static List<TaskId> together(TaskInfo task) {
        return task.group() == null ? List.of(task.taskId()) : task.group().tasks();
    }

    /** Whether the executor has got the task, so that it decides about its end. */
    boolean has(TaskRun task) {
        return delivered.contains(task.record().task().taskId());
    }

    /** Without a connection, the kill is sent when there is one again. */
    void kill(TaskRun task, Duration grace) {
        TaskId id = task.record().task().taskId();
        if (delivered.contains(id)) {
            send(new ExecutorEvent.Kill(id, new KillPolicy(grace)));
        } else {
            tasks.remove(id);
            task.endWithoutExecutor(Reason.REASON_TASK_KILLED_DURING_LAUNCH, "killed before its executor got it");
        }
    }

    /** An update of a task that has ended is a repetition, and is only acknowledged. */
    public void update(TaskStatus status) {
        TaskRun task = tasks.get(status.taskId());
        ExecutorEvent saved = new ExecutorEvent.Acknowledged(status.taskId(), Objects.requireNonNull(status.uuid()));
        if (task == null) {
            send(saved);
            return;
        }
        if (status.state().terminal()) {
            tasks.remove(status.taskId());
            delivered.remove(status.taskId());
        }
        task.reportOfExecutor(status, container(), () -> send(saved));
    }

    /** Data for its framework. */
    public void forward(Bytes data) {
        master.accept(new FromAgent.Message(
                own.record().frameworkId(),
                Objects.requireNonNull(own.record().task().executor()).id(),
                data));
    }

    /** Dropped without a connection. */
    void send(ExecutorEvent event) {
        if (connection != null) {
            connection.send(event);
        }
    }

    /** Tells it to end. Returns false if it cannot be told. */
    boolean shutdown() {
        if (!shuttingDown) {
            send(new ExecutorEvent.Shutdown());
        }
        shuttingDown = true;
        return connection != null;
    }

    /** Its process has ended, or could not be started. */
    void ended() {
        detach();
        TaskStatus last = own.latest();
        boolean limited = last.reason() == Reason.REASON_CONTAINER_LIMITATION_MEMORY
                || last.reason() == Reason.REASON_CONTAINER_LIMITATION_DISK
                || last.reason() == Reason.REASON_CONTAINER_LAUNCH_FAILED;
        Reason reason = timedOut
                ? Reason.REASON_EXECUTOR_REGISTRATION_TIMEOUT
                : limited ? Objects.requireNonNull(last.reason()) : Reason.REASON_EXECUTOR_TERMINATED;
        String message = timedOut
                ? "its executor did not subscribe within " + SUBSCRIBE_TIMEOUT.toSeconds()
                        + " s; see stderr in its sandbox"
                : "its executor has ended: " + last.message();
        List<TaskRun> left = List.copyOf(tasks.values());
        tasks.clear();
        for (TaskRun task : left) {
            if (last.reason() == Reason.REASON_CONTAINER_PREEMPTED) { // perhaps by the kernel, which tells no task
                task.markEvicted(last.message());
                task.markKilled();
            } else if (shuttingDown && !timedOut) {
                task.markKilled();
            }
            task.endWithoutExecutor(reason, message);
        }
    }

    /** Closes the connection; the executor subscribes again at the next process of the agent. */
    void detach() {
        setTimer(null);
        Connection open = connection;
        connection = null;
        if (open != null) {
            open.close();
        }
    }
}
