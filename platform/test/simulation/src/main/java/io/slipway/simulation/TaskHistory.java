package io.slipway.simulation;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.PreemptionNotice;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.scheduler.tasks.GoneAgents;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Records what really happens to tasks, as reported directly by simulated agents and frameworks, and checks the rules
 * for them. Throws at the first violation.
 */
public final class TaskHistory {
    private final Map<Key, AgentId> started = new HashMap<>();
    private final Map<Key, List<UUID>> reported = new LinkedHashMap<>();
    private final Map<Key, List<UUID>> received = new HashMap<>();
    private final Map<Key, TaskState> last = new HashMap<>();

    private final Map<ReportKey, TaskState> reportedGone = new HashMap<>();
    private final List<Long> registrations = new ArrayList<>();
    /** The running task by instance. */
    private final Map<String, TaskId> running = new HashMap<>();

    private final Map<TaskId, Instant> noticeDeadlines = new HashMap<>();
    private final Set<Key> forgotten = new HashSet<>();
    private @Nullable KillBudget killBudget;

    private record Key(FrameworkId framework, TaskId task) {}

    /** Per agent, because a task id can be reconciled on several agents. */
    private record ReportKey(
            FrameworkId framework, TaskId task, @Nullable AgentId agent) {}

    /** Reports that a process of the task was started. */
    void started(FrameworkId framework, TaskId task, AgentId agent) {
        AgentId before = started.putIfAbsent(new Key(framework, task), agent);
        if (before != null && !forgotten.remove(new Key(framework, task))) {
            throw new AssertionError(
                    "task " + task + " is started on " + agent + " but was started on " + before + " before");
        }
        runs(framework, task);
    }

    private void runs(FrameworkId framework, TaskId task) {
        TaskId other = running.putIfAbsent(instance(framework, task), task);
        if (other != null) {
            throw new AssertionError(
                    "task " + task + " is started while " + other + " of the same instance is running");
        }
    }

    /** The instance of a task, or the task itself for frameworks without instances. */
    private static String instance(FrameworkId framework, TaskId task) {
        int end = task.value().indexOf("._app");
        return framework + " " + (end < 0 ? task.value() : task.value().substring(0, end));
    }

    /** Whether a task has a notice of preemption that ends after this time. */
    boolean hasNotice(TaskId task, Instant time) {
        return noticeDeadlines.getOrDefault(task, Instant.MIN).isAfter(time);
    }

    /** From now on running tasks must only be killed as {@code budget} allows. */
    void checkKills(KillBudget budget) {
        killBudget = budget;
    }

    /** Creates an observer for one task. */
    SimulatedTask.Observer observer(FrameworkId framework, TaskId task) {
        return new SimulatedTask.Observer() {
            @Override
            public void made(TaskStatus status) {
                reported(framework, status);
            }

            @Override
            public void killed(TaskState state) {
                if (killBudget != null && state == TaskState.TASK_RUNNING) {
                    killBudget.killed(task);
                }
            }

            @Override
            public void over() {
                running.remove(instance(framework, task), task);
            }

            @Override
            public void restarted() {
                runs(framework, task);
            }
        };
    }

    /** Reports that an agent was marked as gone and kills this task without a status update. */
    void endedWithAgent(FrameworkId framework, TaskId task, boolean alive) {
        if (killBudget != null
                && alive
                && reportedGone.keySet().stream()
                        .noneMatch(reportedToFramework -> reportedToFramework.framework.equals(framework)
                                && reportedToFramework.task.equals(task))) {
            throw new AssertionError("task " + task + " is killed with its agent, but its framework was not notified");
        }
    }

    /** Reports that a task is killed with its framework. */
    void endedWithFramework(TaskId task, boolean alive) {
        if (killBudget != null && alive) {
            killBudget.killed(task);
        }
    }

    /** Reports that an agent created a status update that needs an acknowledgement. */
    void reported(FrameworkId framework, TaskStatus status) {
        Key key = new Key(framework, status.taskId());
        reported.computeIfAbsent(key, unused -> new ArrayList<>()).add(Objects.requireNonNull(status.uuid()));
        last.put(key, status.state());
    }

    /** Reports that a framework received a status update that needs an acknowledgement, possibly again. */
    void received(FrameworkId framework, TaskStatus status) {
        UUID uuid = Objects.requireNonNull(status.uuid());
        Key key = new Key(framework, status.taskId());
        List<UUID> got = received.computeIfAbsent(key, unused -> new ArrayList<>());
        if (got.contains(uuid)) {
            return;
        }
        List<UUID> made = reported.getOrDefault(key, List.of());
        if (got.size() >= made.size() || !made.get(got.size()).equals(uuid)) {
            throw new AssertionError("task " + status.taskId() + ": its framework received the status update"
                    + " " + status.state() + " before an earlier one; created " + made + ", received " + got + ","
                    + " now " + uuid);
        }
        got.add(uuid);
    }

    /**
     * Reports that a partition-aware framework got a status update. A task that was reported as gone must stay gone,
     * because the framework has replaced it. That does not hold for an id that was never launched: with such an id the
     * scheduler asks for the state of an agent, which can change.
     */
    void reportedToFramework(FrameworkId framework, TaskStatus status) {
        PreemptionNotice.of(status).ifPresent(notice -> noticeDeadlines.put(status.taskId(), notice.deadline()));
        ReportKey key = new ReportKey(framework, status.taskId(), status.agentId());
        TaskState before = reportedGone.get(key);
        if (before != null && !status.state().terminal() && status.state() != TaskState.TASK_UNKNOWN) {
            throw new AssertionError("task " + status.taskId() + " was reported as " + before + ", and now as "
                    + status.state() + ": " + status.message());
        }
        boolean gone = status.state() == TaskState.TASK_GONE || status.state() == TaskState.TASK_GONE_BY_OPERATOR;
        if (gone && !status.taskId().equals(GoneAgents.QUESTION)) {
            reportedGone.put(key, status.state());
        }
    }

    /** Masters from a backup do not know of the tasks that have ended since, and may use their ids again. */
    void mastersWereRestored() {
        reportedGone.clear();
        started.keySet().stream()
                .filter(key -> !running.containsValue(key.task))
                .forEach(forgotten::add);
    }

    /** Reports that an agent registered. */
    void registered(long nanos) {
        registrations.add(nanos);
    }

    /** The times of registrations since {@code sinceNanos}, in order. */
    public List<Long> registrations(long sinceNanos) {
        return registrations.stream().filter(nanos -> nanos >= sinceNanos).toList();
    }

    /** The status updates that their framework never received. */
    public List<String> undelivered() {
        List<String> missing = new ArrayList<>();
        reported.forEach((key, made) -> {
            int got = received.getOrDefault(key, List.of()).size();
            if (got < made.size()) {
                missing.add(key.task + ": " + got + " of " + made.size() + " status updates, last " + last.get(key));
            }
        });
        return missing;
    }

    /** All tasks that were ever started. */
    public List<TaskId> startedTasks() {
        return started.keySet().stream().map(Key::task).toList();
    }

    /** The number of tasks ever started. */
    public int starts() {
        return started.size();
    }
}
