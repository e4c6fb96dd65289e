package io.slipway.scheduler;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Bytes;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.CheckResults;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.HealthReport;
import io.slipway.mesosapi.ImageVolume;
import io.slipway.mesosapi.PreemptionNotice;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.time.Clock;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.instance.VolumeNames;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The tasks on the agents of a {@link FakeMaster}. Tests choose their behaviour. Status updates are repeated until
 * acknowledged. Checks that no instance ever has two live tasks.
 */
final class FakeTasks {
    private static final Duration RESEND = Duration.ofSeconds(10);

    final List<String> violations = new ArrayList<>();
    Function<TaskInfo, Behaviour> behaviour = task -> Behaviour.RUN;
    /** The state that is reported for tasks on removed agents. */
    TaskState stateOfGone = TaskState.TASK_GONE_BY_OPERATOR;

    /** The digest that all tags have in the registry; null if agents report none. */
    @Nullable
    String digest;

    /** False for agents that delete the volumes of images with their tasks. */
    boolean reportsVolumes = true;

    private final EventLoop loop;
    private final Clock clock;
    private final Map<AgentId, FakeAgent> agents;
    private final Consumer<Event> framework;
    private final Map<TaskId, FakeTask> tasks = new LinkedHashMap<>();
    private int numbers;

    /** The behaviour of a task. */
    enum Behaviour {
        /** Runs, and passes its health check a second later. */
        RUN,
        /** Runs, and never passes its health check. */
        RUN_UNHEALTHY,
        /** Runs without a health result, as during the grace period. */
        RUN_UNCHECKED,
        /** Exits with code 1 half a second after its start. */
        FAIL,
        /** Reports that it fetches files, and repeats that. */
        FETCH,
        /** Reports nothing. */
        SILENT
    }

    static final class FakeTask {
        final TaskInfo info;
        final String instance;
        TaskState state = TaskState.TASK_STAGING;
        boolean wasLost;

        /** What it runs, as {@code name@digest}. */
        @Nullable
        String image;

        @Nullable
        Boolean healthy;

        /** What its agent has created for the {@code VOLUME} of its image. */
        @Nullable
        ImageVolume created;

        int failures = 1;

        @Nullable
        Instant firstSuccess;

        /** Whether it passes its readiness check, if it has one. */
        boolean ready;

        @Nullable
        TaskStatus unacknowledged;

        FakeTask(TaskInfo info) {
            this.info = info;
            this.instance = instance(info.taskId());
        }

        boolean live() {
            return !state.terminal();
        }

        String index() {
            return info.command().environment().get("SLIPWAY_INSTANCE_INDEX");
        }
    }

    /** @param framework receives the events while it is connected */
    FakeTasks(EventLoop loop, Clock clock, Map<AgentId, FakeAgent> agents, Consumer<Event> framework) {
        this.loop = loop;
        this.clock = clock;
        this.agents = agents;
        this.framework = framework;
        loop.every(RESEND, this::resend);
    }

    void launch(TaskInfo info) {
        checkNoTwin(info);
        FakeTask task = new FakeTask(info);
        String image = info.container() == null ? null : info.container().image();
        if (digest != null && image != null) {
            task.image = image.contains("@") ? image : image + "@" + digest;
        }
        if (image != null && image.startsWith("store:") && reportsVolumes) {
            createVolume(task);
        }
        if (tasks.put(info.taskId(), task) != null) {
            violations.add("task " + info.taskId() + " launched twice");
        }
        switch (behaviour.apply(info)) {
            case RUN -> run(task, true);
            case RUN_UNHEALTHY -> run(task, false);
            case RUN_UNCHECKED -> run(task, null);
            case FAIL -> {
                run(task, false);
                loop.schedule(Duration.ofMillis(600), () -> end(task, TaskState.TASK_FAILED, "boom", 1));
            }
            case FETCH ->
                loop.schedule(
                        Duration.ofMillis(100), () -> move(task, TaskState.TASK_STARTING, "fetching, 12 of 40 MiB"));
            case SILENT -> {}
        }
    }

    /** The image {@code store} has the {@code VOLUME} {@code /data}. */
    private void createVolume(FakeTask task) {
        TaskInfo info = task.info;
        if (ImageVolume.isKept("/data", label -> info.labels().getOrDefault(label, ""))
                && info.container().mounts().stream()
                        .noneMatch(mount -> mount.containerPath().equals("/data"))) {
            String path = ImageVolume.MARK + "store:" + (info.group() == null ? "" : info.name() + ":") + "/data";
            String id = VolumeNames.id(
                    InstanceId.ofTask(info.taskId()).orElseThrow().instance().app(),
                    path,
                    Integer.parseInt(task.index()),
                    "%08x".formatted(++numbers));
            task.created = new ImageVolume("/data", id, "engine" + numbers);
        }
    }

    /** Lets the agents be upgraded, so that they find the volumes of running tasks. */
    void findVolumes() {
        reportsVolumes = true;
        tasks.values().stream().filter(FakeTask::live).forEach(task -> {
            createVolume(task);
            move(task, task.state, "");
        });
    }

    private void checkNoTwin(TaskInfo info) {
        FakeTask task = new FakeTask(info);
        for (FakeTask other : tasks.values()) {
            if (!other.live() || (info.group() != null && info.group().equals(other.info.group()))) {
                continue;
            }
            if (other.instance.equals(task.instance)) {
                violations.add("instance " + task.instance + " has two live tasks");
            }
            boolean sameApp = other.info.name().equals(info.name());
            if (sameApp && !other.wasLost && other.index().equals(task.index())) {
                violations.add("index " + other.index() + " of " + info.name() + " has two live tasks");
            }
        }
    }

    private static String instance(TaskId task) {
        return InstanceId.ofTask(task).orElseThrow().instance().value();
    }

    private void run(FakeTask task, @Nullable Boolean healthy) {
        loop.schedule(Duration.ofMillis(100), () -> {
            move(task, TaskState.TASK_RUNNING, "");
            if (task.info.healthCheck() != null && healthy != null) {
                loop.schedule(Duration.ofSeconds(1), () -> health(task, healthy));
            }
        });
    }

    private void health(FakeTask task, boolean healthy) {
        if (task.state != TaskState.TASK_RUNNING) {
            return;
        }
        task.healthy = healthy;
        move(task, TaskState.TASK_RUNNING, "");
    }

    /** It has passed its check before, unless that is its first result. */
    void failCheck(FakeTask task, int times) {
        task.firstSuccess = Boolean.TRUE.equals(task.healthy) ? Instant.EPOCH : task.firstSuccess;
        task.failures = times;
        health(task, false);
    }

    private void move(FakeTask task, TaskState state, String message) {
        if (task.live()) {
            task.state = state;
            report(status(task).because(null, message).withUuid(new UUID(7, ++numbers)));
        }
    }

    void end(FakeTask task, TaskState state, String message, @Nullable Integer exitCode) {
        if (!task.live()) {
            return;
        }
        task.state = state;
        if (task.info.group() != null && state != TaskState.TASK_FINISHED) {
            for (TaskId sibling : task.info.group().tasks()) { // the agent kills the others
                loop.execute(() -> end(
                        Objects.requireNonNull(tasks.get(sibling)),
                        TaskState.TASK_KILLED,
                        "ended with its group",
                        null));
            }
        }
        TaskStatus plain = status(task);
        report(new TaskStatus(
                plain.taskId(),
                state,
                TaskStatus.Source.SOURCE_EXECUTOR,
                null,
                message,
                plain.agentId(),
                plain.timestamp(),
                new UUID(7, ++numbers),
                null,
                null,
                exitCode,
                null));
    }

    private TaskStatus status(FakeTask task) {
        Map<String, String> labels = new LinkedHashMap<>();
        if (task.image != null) {
            labels.put(ContainerInfo.IMAGE_LABEL, task.image);
        }
        if (task.created != null) {
            labels.putAll(Map.ofEntries(task.created.label()));
        }
        HealthReport report = task.healthy == null
                ? null
                : new HealthReport(task.healthy, task.healthy ? 0 : task.failures, task.firstSuccess, null, null, null);
        return new TaskStatus(
                task.info.taskId(),
                task.state,
                TaskStatus.Source.SOURCE_EXECUTOR,
                null,
                "",
                task.info.agentId(),
                clock.now(),
                null,
                task.healthy,
                report,
                null,
                null,
                task.info.options().readiness() == null
                        ? CheckResults.NONE
                        : new CheckResults(
                                null, new CheckResults.Readiness(task.ready, task.ready ? "" : "answered 503", null)),
                new TaskStatus.Attached(null, Bytes.NONE, labels));
    }

    void makeReady(FakeTask task) {
        task.ready = true;
        move(task, task.state, "");
    }

    private void report(TaskStatus status) {
        FakeTask task = tasks.get(status.taskId());
        if (task != null && status.uuid() != null) {
            task.unacknowledged = status;
        }
        boolean reachable = status.agentId() == null || agents.get(status.agentId()).reachable;
        if (reachable) {
            framework.accept(new Event.Update(status));
        }
    }

    private void resend() {
        tasks.values().forEach(task -> {
            if (task.unacknowledged != null && agents.get(task.info.agentId()).reachable) {
                framework.accept(new Event.Update(task.unacknowledged));
            }
        });
    }

    void kill(Call.Kill kill) {
        FakeTask task = tasks.get(kill.taskId());
        if (task == null) {
            if (kill.agentId() != null && agents.get(kill.agentId()).reachable) {
                report(TaskStatus.of(kill.taskId(), TaskState.TASK_GONE, TaskStatus.Source.SOURCE_MASTER, clock.now())
                        .on(kill.agentId()));
            }
            return;
        }
        if (agents.get(task.info.agentId()).reachable) {
            loop.schedule(Duration.ofMillis(200), () -> end(task, TaskState.TASK_KILLED, "killed", 143));
        }
    }

    void acknowledge(Call.Acknowledge ack) {
        FakeTask task = tasks.get(ack.taskId());
        if (task != null && task.unacknowledged != null && ack.uuid().equals(task.unacknowledged.uuid())) {
            task.unacknowledged = null;
        }
    }

    /** The offer is no longer valid. */
    void drop(TaskInfo info) {
        report(TaskStatus.of(info.taskId(), TaskState.TASK_DROPPED, TaskStatus.Source.SOURCE_MASTER, clock.now())
                .because(TaskStatus.Reason.REASON_INVALID_OFFERS, "the offer is no longer valid")
                .on(info.agentId()));
    }

    void reconcile(Call.Reconcile reconcile) {
        if (reconcile.tasks().isEmpty()) {
            tasks.values().stream().filter(FakeTask::live).forEach(this::answer);
        }
        for (Call.TaskRef ref : reconcile.tasks()) {
            FakeTask task = tasks.get(ref.taskId());
            if (task != null) {
                answer(task);
            } else {
                FakeAgent agent = agents.get(ref.agentId());
                TaskState state = agent == null
                        ? stateOfGone
                        : agent.reachable ? TaskState.TASK_GONE : TaskState.TASK_UNREACHABLE;
                framework.accept(new Event.Update(
                        TaskStatus.of(ref.taskId(), state, TaskStatus.Source.SOURCE_MASTER, clock.now())
                                .because(TaskStatus.Reason.REASON_RECONCILIATION, "")
                                .on(ref.agentId())));
            }
        }
    }

    private void answer(FakeTask task) {
        boolean reachable = agents.get(task.info.agentId()).reachable;
        TaskStatus status = reachable ? status(task) : status(task).withState(TaskState.TASK_UNREACHABLE);
        framework.accept(new Event.Update(status.because(TaskStatus.Reason.REASON_RECONCILIATION, "")));
    }

    /** Ends all tasks without status updates, because their framework was torn down. */
    void removeAll() {
        tasks.values().forEach(task -> task.state = TaskState.TASK_KILLED);
        tasks.clear();
    }

    /** The agent becomes unreachable. */
    void lose(AgentId agent) {
        liveOn(agent)
                .forEach(task -> report(status(task)
                        .withState(TaskState.TASK_UNREACHABLE)
                        .because(TaskStatus.Reason.REASON_AGENT_REMOVED, "the agent is unreachable")));
        on(agent).forEach(task -> task.wasLost = true);
    }

    /** The agent is removed permanently. */
    void remove(AgentId agent) {
        liveOn(agent).forEach(task -> {
            task.wasLost = true;
            end(task, TaskState.TASK_GONE_BY_OPERATOR, "the agent was marked gone", 0);
        });
        forget(agent);
    }

    /** Removes the agent's tasks from the master's memory. */
    void forget(AgentId agent) {
        tasks.values().removeIf(task -> task.info.agentId().equals(agent));
    }

    /** The agent is being drained. */
    void drain(AgentId agent) {
        liveOn(agent)
                .forEach(task ->
                        report(status(task).because(TaskStatus.Reason.REASON_AGENT_DRAINING, "Agent is draining")));
    }

    /** Gives notice to all tasks of an agent, whatever their apps can spare. */
    void preempt(AgentId agent) {
        PreemptionNotice notice = new PreemptionNotice("Preempted for /high", Instant.EPOCH);
        liveOn(agent)
                .forEach(task -> report(notice.in(TaskStatus.of(
                                status(task).taskId(),
                                status(task).state(),
                                TaskStatus.Source.SOURCE_MASTER,
                                Instant.EPOCH)
                        .on(agent))));
    }

    /** The agent is reachable again. */
    void bringBack(AgentId agent) {
        liveOn(agent).forEach(task -> report(status(task)));
    }

    // For assertions

    Collection<FakeTask> all() {
        return Collections.unmodifiableCollection(tasks.values());
    }

    FakeTask get(TaskId id) {
        return tasks.get(id);
    }

    private List<FakeTask> on(AgentId agent) {
        return tasks.values().stream()
                .filter(task -> task.info.agentId().equals(agent))
                .toList();
    }

    List<FakeTask> liveOn(AgentId agent) {
        return on(agent).stream().filter(FakeTask::live).toList();
    }

    List<FakeTask> live(String name) {
        return tasks.values().stream()
                .filter(task -> task.live() && task.info.name().equals(name))
                .toList();
    }

    List<FakeTask> launched(String name) {
        return tasks.values().stream()
                .filter(task -> task.info.name().equals(name))
                .toList();
    }
}
