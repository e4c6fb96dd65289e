package io.slipway.master;

import io.slipway.master.agents.Agent;
import io.slipway.master.frameworks.Framework;
import io.slipway.master.preemption.Victim;
import io.slipway.master.tasks.Task;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.Demand;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.KillPolicy;
import io.slipway.mesosapi.PreemptionNotice;
import io.slipway.mesosapi.TaskGroup;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskPriority;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import io.slipway.runtime.codes.FixedWording;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The tasks that can be preempted, and the way of each victim from its notice to its end. */
final class PreemptibleTasks {
    private static final Logger LOG = LoggerFactory.getLogger(PreemptibleTasks.class);

    /** So long after its grace period, nobody counts on the end of a task any more, and its kill is repeated. */
    static final Duration OVERDUE = Duration.ofSeconds(15);

    private final State state;
    private final Map<AgentId, Map<Key, Entry>> byAgent = new HashMap<>();
    /** The number of those that have not ended, by priority. */
    private final TreeMap<Integer, Integer> levels = new TreeMap<>();
    /** The victims that have not ended. */
    private final Set<Entry> going = new LinkedHashSet<>();

    private record Key(FrameworkId framework, TaskId task) {}

    /** The tasks of a framework with the same {@link TaskPriority#workload}. */
    record Workload(FrameworkId framework, String name) {}

    private static final class Entry {
        final TaskPriority priority;
        final Instant since;
        Task task;
        /** Whether its agent was told to kill it, within the longest grace period of a victim. */
        boolean killed;
        /** Set once it is chosen, with the times below. */
        @Nullable
        Victim victim;
        /** Null unless it got a notice. */
        @Nullable
        String message;

        long killNanos;
        long overdueNanos;

        Entry(Task task, TaskPriority priority, Instant since) {
            this.task = task;
            this.priority = priority;
            this.since = since;
        }

        boolean isLeaving() {
            return killed || (task.state() == TaskState.TASK_KILLING && isBrief(task, null));
        }
    }

    PreemptibleTasks(State state) {
        this.state = state;
    }

    /** Follows a change of the task table. */
    void changed(Task task, Instant now) {
        Key key = new Key(task.frameworkId(), task.id());
        Map<Key, Entry> here = byAgent.computeIfAbsent(task.agentId(), unused -> new LinkedHashMap<>());
        boolean present = state.tasks.find(key.framework, key.task) != null;
        Entry entry = present ? here.get(key) : here.remove(key);
        if (entry == null && present && !task.state().terminal() && isMovable(task.info())) {
            Instant since =
                    task.statuses().isEmpty() ? now : task.statuses().get(0).timestamp();
            TaskPriority.of(task.info()).ifPresent(priority -> {
                here.put(key, new Entry(task, priority, since));
                levels.merge(priority.level(), 1, Integer::sum);
            });
        } else if (entry != null && !entry.task.state().terminal()) {
            entry.task = task;
            if (!present || task.state().terminal()) {
                levels.computeIfPresent(
                        entry.priority.level(), (level, count) -> count == 1 ? null : Integer.valueOf(count - 1));
                going.remove(entry);
            }
        }
        if (here.isEmpty()) {
            byAgent.remove(task.agentId());
        }
    }

    /** Borrowers hold nothing that others could book. */
    private static boolean isMovable(TaskInfo task) {
        ContainerInfo container = task.container();
        return task.volumes().isEmpty()
                && !task.runsExecutor()
                && !Revocable.isIn(task.resources())
                && (container == null
                        || container.mounts().stream()
                                .noneMatch(mount -> mount.source() instanceof ContainerInfo.Source.EngineVolume))
                && task.resources().entries().stream()
                        .allMatch(one ->
                                one.traits().volume() == null && one.traits().claim() == null);
    }

    private @Nullable Entry find(AgentId agent, FrameworkId framework, TaskId task) {
        Map<Key, Entry> here = byAgent.get(agent);
        return here == null ? null : here.get(new Key(framework, task));
    }

    /** The lowest priority of all; the highest possible one if there are no tasks. */
    int lowest() {
        return levels.isEmpty() ? TaskPriority.MAX : levels.firstKey();
    }

    /** What could make room on an agent: tasks of a lower priority, and those of the workload that are leaving. */
    List<Victim> candidates(AgentId agent, int priority, Workload waiting, Instant now) {
        List<Victim> all = new ArrayList<>();
        for (Entry entry : byAgent.getOrDefault(agent, Map.of()).values()) {
            boolean own = entry.priority.workload().equals(waiting.name)
                    && entry.task.frameworkId().equals(waiting.framework);
            if (own ? entry.isLeaving() : entry.priority.level() < priority) {
                List<Entry> members = members(entry);
                Victim victim = members.isEmpty() || members.get(0) != entry ? null : victim(members, now);
                if (victim != null && (own || victim.priority() < priority)) {
                    all.add(victim);
                }
            }
        }
        return all;
    }

    /** The tasks of its group that have not ended; none if one of them cannot be preempted. */
    private List<Entry> members(Entry entry) {
        TaskGroup group = entry.task.info().group();
        if (group == null) {
            return entry.task.state().terminal() ? List.of() : List.of(entry);
        }
        List<Entry> members = new ArrayList<>();
        for (TaskId id : group.tasks()) {
            Task task = state.tasks.find(entry.task.frameworkId(), id);
            if (task != null && !task.state().terminal()) {
                Entry member = find(entry.task.agentId(), task.frameworkId(), id);
                if (member == null) {
                    return List.of();
                }
                members.add(member);
            }
        }
        return members;
    }

    /** Null if they are victims already, or their framework keeps them or could not get the notice that it wants. */
    private @Nullable Victim victim(List<Entry> members, Instant now) {
        Entry first = members.get(0);
        Framework framework = state.frameworks.find(first.task.frameworkId());
        if (framework == null
                || !(framework.isConnected() || first.priority.notice().isZero())) {
            return null;
        }
        Call.PreemptionTerms terms = framework.terms();
        List<TaskId> ids = new ArrayList<>(members.size());
        Resources resources = Resources.EMPTY;
        int level = 0;
        for (Entry member : members) {
            if (member.victim != null || terms.kept().contains(member.task.id())) {
                return null;
            }
            ids.add(member.task.id());
            resources = resources.plus(member.task.info().resources());
            level = Math.max(level, member.priority.level());
        }
        Victim.Activity activity = first.isLeaving()
                ? Victim.Activity.LEAVING
                : terms.idle().containsAll(ids) ? Victim.Activity.IDLE : Victim.Activity.BUSY;
        Instant since = terms.workingSince().getOrDefault(first.task.id(), first.since);
        return new Victim(
                framework.id(),
                first.task.agentId(),
                ids,
                first.priority.workload(),
                first.task.info().role(),
                level,
                resources,
                activity,
                Duration.ofSeconds(Math.max(0, now.getEpochSecond() - since.getEpochSecond())));
    }

    /** Gives notice to a victim's framework, unless it is leaving anyway. */
    void preempt(Agent agent, Victim victim, Demand waiting, Moment moment) {
        Framework framework = Objects.requireNonNull(state.frameworks.find(victim.framework()));
        String message = FixedWording.PREEMPTED.with(waiting.workload()) + " (priority " + waiting.priority()
                + "); this task has priority " + victim.priority();
        for (TaskId id : victim.tasks()) {
            Entry entry = Objects.requireNonNull(find(agent.id(), victim.framework(), id));
            Duration notice = entry.priority.notice();
            entry.victim = victim;
            entry.killNanos = moment.nanos() + notice.toNanos();
            entry.overdueNanos = entry.killNanos
                    + bounded(entry.task, null).grace().plus(OVERDUE).toNanos();
            going.add(entry);
            if (victim.activity() != Victim.Activity.LEAVING) {
                entry.message = message;
                LOG.info("task {} on agent {}: {}", id, agent, message);
                state.metrics.count("master.preemption.tasks");
                state.out.note(
                        "task-preempted",
                        "task",
                        id.value(),
                        "framework",
                        framework.id().value(),
                        "agent",
                        agent.id().value(),
                        "for",
                        waiting.workload(),
                        "reason",
                        message);
                TaskStatus status =
                        TaskFlow.byMaster(entry.task, framework.visibleState(entry.task.lastSentState()), moment);
                state.out.send(
                        framework,
                        new Event.Update(
                                new PreemptionNotice(message, moment.now().plus(notice)).in(status)));
            }
        }
    }

    /** Kills the victims whose notice is over. */
    void killDue(Moment moment) {
        for (Entry entry : going) {
            boolean needed = !entry.killed || moment.nanos() >= entry.overdueNanos;
            if (needed && moment.nanos() >= entry.killNanos) {
                entry.killed = true;
                entry.killNanos = moment.nanos() + OVERDUE.toNanos();
                state.kill(entry.task, bounded(entry.task, null));
            }
        }
    }

    /** Its framework kills a task. Returns the policy to use. */
    @Nullable
    KillPolicy killed(Task task, @Nullable KillPolicy asked) {
        Entry entry = find(task.agentId(), task.frameworkId(), task.id());
        if (entry == null) {
            return asked;
        }
        entry.killed |= entry.victim != null || isBrief(task, asked);
        return entry.victim == null ? asked : bounded(task, asked);
    }

    private static KillPolicy policy(Task task, @Nullable KillPolicy asked) {
        return asked != null ? asked : Objects.requireNonNullElse(task.info().killPolicy(), KillPolicy.DEFAULT);
    }

    private static boolean isBrief(Task task, @Nullable KillPolicy asked) {
        return policy(task, asked).grace().compareTo(TaskPriority.WAIT_MAX) <= 0;
    }

    private static KillPolicy bounded(Task task, @Nullable KillPolicy asked) {
        return isBrief(task, asked) ? policy(task, asked) : new KillPolicy(TaskPriority.WAIT_MAX);
    }

    /** Adds the preemption as the reason of a victim's end; its agent only knows that it was killed. */
    TaskStatus explained(@Nullable Task task, TaskStatus status) {
        boolean ends = status.state() == TaskState.TASK_KILLING
                || status.state() == TaskState.TASK_KILLED
                || status.state() == TaskState.TASK_FAILED;
        Entry entry = ends && task != null ? find(task.agentId(), task.frameworkId(), task.id()) : null;
        return entry == null || entry.message == null
                ? status
                : status.because(TaskStatus.Reason.REASON_CONTAINER_PREEMPTED, entry.message);
    }

    /** Withdraws the notices of the tasks that a framework keeps, and of their groups. Returns their agents. */
    Set<AgentId> withdraw(Framework framework) {
        Set<AgentId> agents = new LinkedHashSet<>();
        for (Entry entry : List.copyOf(going)) {
            Victim victim = Objects.requireNonNull(entry.victim);
            if (!entry.killed
                    && victim.framework().equals(framework.id())
                    && !Collections.disjoint(framework.terms().kept(), victim.tasks())) {
                going.remove(entry);
                entry.victim = null;
                entry.message = null;
                agents.add(entry.task.agentId());
                state.out.note(
                        "preemption-withdrawn",
                        "task",
                        entry.task.id().value(),
                        "framework",
                        framework.id().value());
            }
        }
        return agents;
    }

    /** The victims whose end is expected. */
    List<Task> going(Moment moment) {
        return going.stream()
                .filter(entry -> moment.nanos() < entry.overdueNanos)
                .map(entry -> entry.task)
                .toList();
    }

    /** When the last victim on an agent is overdue. */
    long overdueNanos(AgentId agent, Moment moment) {
        return byAgent.getOrDefault(agent, Map.of()).values().stream()
                .filter(going::contains)
                .mapToLong(entry -> entry.overdueNanos)
                .reduce(moment.nanos() + OVERDUE.toNanos(), Math::max);
    }

    /** How many victims of each workload count against what it can spare. */
    Map<Workload, Integer> losses() {
        Map<Workload, Integer> losses = new HashMap<>();
        Set<Victim> counted = new HashSet<>();
        for (Entry entry : going) {
            Victim victim = Objects.requireNonNull(entry.victim);
            Framework framework = state.frameworks.find(victim.framework());
            if (framework != null && !framework.terms().idle().contains(entry.task.id()) && counted.add(victim)) {
                losses.merge(new Workload(victim.framework(), victim.workload()), 1, Integer::sum);
            }
        }
        return losses;
    }
}
