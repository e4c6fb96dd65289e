package io.slipway.master;

import io.slipway.master.agents.Agent;
import io.slipway.master.agents.DrainPace;
import io.slipway.master.agents.DrainPace.Candidate;
import io.slipway.master.agents.DrainPace.Count;
import io.slipway.master.agents.DrainPace.Ref;
import io.slipway.master.agents.DrainPace.Work;
import io.slipway.master.agents.Finishing;
import io.slipway.master.frameworks.Framework;
import io.slipway.master.journal.Deactivation;
import io.slipway.master.journal.RegistryRecord;
import io.slipway.master.tasks.Task;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.KillPolicy;
import io.slipway.mesosapi.TaskGroup;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus.Reason;
import io.slipway.mesosapi.agent.ToAgent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Agents that an operator has deactivated or drains.
 *
 * <p>At the start of a drain, the frameworks get a status update for each of their tasks on the agent, with the reason
 * {@code REASON_AGENT_DRAINING}. They can then start replacements before the tasks are killed. {@link DrainPace}
 * decides when to kill tasks. The last status update of a task has the same reason.
 *
 * <p>Tasks that run on every node, such as collectors of logs, serve the others. Their turn starts when those have
 * gone.
 *
 * <p>A drain with a finish limit waits for {@link Finishing} tasks. These may need a database or their controller on
 * the same agent, which cannot move. So the turn of tasks with data starts after them, or at half of the deadline.
 */
final class Drains {
    private static final Logger LOG = LoggerFactory.getLogger(Drains.class);

    private static final Duration NOTE_EVERY = Duration.ofMinutes(1);

    /** The pool of a build agent may have missed the notice, and would go on giving it builds. */
    private static final Duration REMIND_EVERY = Duration.ofSeconds(30);

    private final State state;
    private final Offering offering;
    private final TaskFlow taskFlow;
    private final AgentMonitor agentMonitor;
    private final Map<AgentId, DrainPace> paces = new HashMap<>();
    /** When the drain started, in this master's monotonic time. The deadline continues under each new master. */
    private final Map<AgentId, Long> startedAt = new HashMap<>();

    /** The agents whose present pace includes the tasks that run on every node. */
    private final Set<AgentId> inLastTurn = new HashSet<>();

    /** The agents whose present pace leaves out the tasks with data. */
    private final Set<AgentId> sparingData = new HashSet<>();

    /** When frameworks were last told of the drain. */
    private final Map<AgentId, Long> notifiedAt = new HashMap<>();

    Drains(State state, Offering offering, TaskFlow taskFlow, AgentMonitor agentMonitor) {
        this.state = state;
        this.offering = offering;
        this.taskFlow = taskFlow;
        this.agentMonitor = agentMonitor;
    }

    /** Deactivates or drains an agent, or changes its drain. Returns false if it is unknown. */
    boolean put(AgentId id, Deactivation deactivation) {
        if (!isKnown(id)) {
            return false;
        }
        LOG.info(
                "agent {} is {}",
                id,
                deactivation.drain() == null ? "deactivated" : "draining: " + deactivation.drain());
        store(id, deactivation);
        state.out.note(deactivation.drain() == null ? "agent-deactivated" : "agent-drain", "agent", id.value());
        paces.remove(id);
        startedAt.remove(id);
        review(id);
        return true;
    }

    private void store(AgentId id, Deactivation deactivation) {
        state.out.record(new RegistryRecord.AgentDeactivation(id, deactivation));
        state.deactivations.put(id, deactivation);
    }

    /** Reactivates an agent. Returns false if it is unknown. */
    boolean reactivate(AgentId id) {
        if (!isKnown(id)) {
            return false;
        }
        LOG.info("agent {} is reactivated", id);
        state.out.note("agent-activated", "agent", id.value());
        if (state.deactivations.remove(id) != null) {
            state.out.record(new RegistryRecord.AgentDeactivation(id, null));
        }
        paces.remove(id);
        startedAt.remove(id);
        review(id);
        return true;
    }

    /** Kills the tasks whose turn it is. */
    void tick(Moment moment) {
        paces.keySet().retainAll(state.deactivations.keySet());
        inLastTurn.retainAll(paces.keySet());
        sparingData.retainAll(paces.keySet());
        notifiedAt.keySet().retainAll(paces.keySet());
        startedAt.keySet().retainAll(state.deactivations.keySet());
        for (Map.Entry<AgentId, Deactivation> entry : List.copyOf(state.deactivations.entrySet())) {
            Agent agent = state.agents.find(entry.getKey());
            Deactivation.Drain drain = entry.getValue().drain();
            if (drain == null || entry.getValue().drained()) {
                continue;
            }
            Stream.of(drain.deadline(), drain.finishLimit())
                    .filter(limit -> limit != null && limit.compareTo(drain.spent()) > 0)
                    .min(Comparator.naturalOrder())
                    .ifPresent(limit -> recordElapsed(entry.getKey(), drain, limit, moment));
            if (agent != null) {
                advance(agent, drain, moment);
            }
        }
    }

    /** Records the time that has passed, for the next master: every minute, or every tenth of a shorter limit. */
    private void recordElapsed(AgentId id, Deactivation.Drain drain, Duration limit, Moment moment) {
        Duration passed = Duration.ofNanos(moment.nanos() - startedAt(id, drain, moment));
        Duration step = limit.dividedBy(10);
        Duration often = step.compareTo(NOTE_EVERY) < 0 ? step : NOTE_EVERY;
        if (passed.minus(drain.spent()).compareTo(often) >= 0) {
            store(id, new Deactivation(drain.withSpent(passed), false));
        }
    }

    private long startedAt(AgentId id, Deactivation.Drain drain, Moment moment) {
        return startedAt.computeIfAbsent(id, _ -> moment.nanos() - State.nanos(drain.spent()));
    }

    private void advance(Agent agent, Deactivation.Drain drain, Moment moment) {
        List<Task> all = state.tasks.on(agent.id());
        if (all.isEmpty()) {
            finish(agent, drain, moment);
            return;
        }
        long taken = startedAt(agent.id(), drain, moment);
        long deadline = drain.deadline() == null ? Long.MAX_VALUE : taken + State.nanos(drain.deadline());
        List<Task> finishing = all.stream()
                .filter(task -> drain.finishLimit() != null
                        && Finishing.of(task, moment.now(), null).isPresent())
                .toList();
        long finishBy = taken + State.nanos(finishTime(drain));
        boolean waits = !finishing.isEmpty() && moment.nanos() < finishBy;
        boolean early = drain.deadline() == null || moment.nanos() < taken + (deadline - taken) / 2;
        List<Task> tasks = turn(agent.id(), all, waits && early ? finishing : List.of(), moment.nanos() >= deadline);
        DrainPace pace = paces.get(agent.id());
        if (pace == null) {
            if (isFleetIncomplete(moment) && moment.nanos() < deadline) {
                return;
            }
            pace = new DrainPace(drain.maxParallel(), moment.nanos(), deadline);
            paces.put(agent.id(), pace);
            notifyFrameworks(tasks, agent, moment);
        } else if (waits && moment.nanos() - notifiedAt.getOrDefault(agent.id(), taken) >= REMIND_EVERY.toNanos()) {
            notifyFrameworks(finishing, agent, moment);
        }
        for (Task task : finishing) {
            pace.letFinish(ref(task), finishBy);
        }
        kill(agent, tasks, pace, drain, moment);
    }

    /** After this time from its start, a drain no longer waits for tasks to finish. */
    private static Duration finishTime(Deactivation.Drain drain) {
        Duration limit = Objects.requireNonNullElse(drain.finishLimit(), Duration.ZERO);
        return drain.deadline() != null && drain.deadline().compareTo(limit) < 0 ? drain.deadline() : limit;
    }

    /**
     * The tasks whose turn has started. Each turn gets a new pace.
     *
     * @param awaited the tasks for which those with data wait
     */
    private List<Task> turn(AgentId id, List<Task> all, List<Task> awaited, boolean late) {
        List<Task> first = all.stream().filter(task -> !isOnEveryNode(task)).toList();
        List<Task> tasks = first.isEmpty() || late ? all : first;
        List<Task> now = tasks.stream()
                .filter(task -> awaited.isEmpty() || awaited.contains(task) || !hasData(task, all))
                .toList();
        if (now.size() < tasks.size()) {
            sparingData.add(id);
        } else if (sparingData.remove(id)) {
            paces.remove(id);
        }
        if (tasks.size() > first.size() && inLastTurn.add(id)) {
            paces.remove(id);
        }
        return now;
    }

    /** Whether the task, or another of its group, has a volume or writes to a path of the machine. */
    private static boolean hasData(Task task, List<Task> all) {
        TaskGroup group = task.info().group();
        return (group == null
                        ? Stream.of(task)
                        : all.stream().filter(one -> group.equals(one.info().group())))
                .map(Task::info)
                .anyMatch(info -> !info.volumes().isEmpty()
                        || Stream.ofNullable(info.container())
                                .flatMap(container -> container.mounts().stream())
                                .anyMatch(mount -> !mount.readOnly()
                                        && !(mount.source() instanceof ContainerInfo.Source.GroupFolder)));
    }

    private void kill(Agent agent, List<Task> tasks, DrainPace pace, Deactivation.Drain drain, Moment moment) {
        List<Candidate> candidates = new ArrayList<>();
        for (Task task : tasks) {
            if (!task.state().terminal() && !Executors.isBusy(task, tasks)) {
                candidates.add(new Candidate(ref(task), work(task)));
            }
            Framework framework = state.frameworks.find(task.frameworkId());
            if (framework != null
                    && framework.isBuiltIn()
                    && framework.terms().kept().contains(task.id())) {
                pace.leaveToFramework(work(task));
            }
        }
        for (Ref ref : pace.end(candidates, counts(candidates), moment.nanos())) {
            LOG.info("killing task {}: agent {} is being drained", ref.task(), agent);
            state.metrics.count("master.drain.kills");
            state.out.note(
                    "task-kill",
                    "task",
                    ref.task().value(),
                    "framework",
                    ref.framework().value(),
                    "agent",
                    agent.id().value(),
                    "reason",
                    "its agent is being drained");
            KillPolicy policy = drain.maxGrace() == null ? null : new KillPolicy(drain.maxGrace());
            state.out.send(agent, new ToAgent.Kill(ref.framework(), ref.task(), policy));
        }
    }

    /** A new master does not know all tasks yet, and would underestimate how many are wanted. */
    boolean isFleetIncomplete(Moment moment) {
        return !state.agents.awaited().isEmpty()
                && moment.nanos() - state.begin.nanos()
                        < state.config.reregisterTimeout().toNanos();
    }

    private void notifyFrameworks(List<Task> tasks, Agent agent, Moment moment) {
        notifiedAt.put(agent.id(), moment.nanos());
        for (Task task : tasks) {
            Framework framework = state.frameworks.find(task.frameworkId());
            if (framework != null && !task.state().terminal()) {
                taskFlow.sendUpdate(
                        framework, task, Reason.REASON_AGENT_DRAINING, "Agent " + agent + " is draining", moment);
            }
        }
    }

    /** The tasks of an agent that end by themselves, the oldest first. */
    List<Finishing> finishing(AgentId id, Moment moment) {
        Deactivation.Drain drain =
                state.deactivations.getOrDefault(id, Deactivation.WITHOUT_DRAIN).drain();
        Duration left = drain == null
                ? Duration.ZERO
                : finishTime(drain)
                        .minusNanos(moment.nanos()
                                - startedAt.getOrDefault(id, moment.nanos() - State.nanos(drain.spent())));
        Duration stopsIn = left.isNegative() || left.isZero() ? null : left;
        return state.tasks.on(id).stream()
                .flatMap(task -> Finishing.of(task, moment.now(), stopsIn).stream())
                .sorted(Comparator.comparing(Finishing::age).reversed())
                .toList();
    }

    /** Why tasks of a draining agent were not killed yet: the reasons with the tasks that they apply to. */
    List<String> waitReasons(AgentId id, Moment moment) {
        DrainPace pace = paces.get(id);
        if (pace == null) {
            return List.of();
        }
        Map<TaskId, String> awaited = new LinkedHashMap<>();
        finishing(id, moment).stream()
                .filter(one -> one.stopsIn() != null)
                .forEach(one -> awaited.put(one.task(), one.sentence()));
        Map<String, List<Task>> reasons = new TreeMap<>();
        List<Task> all = state.tasks.on(id);
        for (Task task : all) {
            if (!task.state().terminal() && !awaited.containsKey(task.id())) {
                String why = isOnEveryNode(task) && !inLastTurn.contains(id)
                        ? "runs on every node, and ends after the other tasks"
                        : sparingData.contains(id) && hasData(task, all)
                                ? "has data here, and stops after the builds and jobs"
                                : pace.why(new Candidate(ref(task), work(task)), moment.nanos());
                reasons.computeIfAbsent(why, _ -> new ArrayList<>()).add(task);
            }
        }
        return Stream.concat(
                        awaited.values().stream(),
                        reasons.entrySet().stream().map(one -> describe(one.getValue()) + " " + one.getKey()))
                .toList();
    }

    private String describe(List<Task> tasks) {
        Task first = tasks.get(0);
        Framework framework = state.frameworks.find(first.frameworkId());
        String app = first.info().command().environment().get("MARATHON_APP_ID");
        Object owner =
                framework == null ? first.frameworkId() : framework.info().name();
        return (app == null ? "task " + first.id() + " of framework " + owner : "a task of " + app)
                + (tasks.size() == 1 ? "" : ", like " + (tasks.size() - 1) + " more,");
    }

    /** The number of tasks per workload in the whole cluster, without those being killed. */
    private Map<Work, Count> counts(List<Candidate> candidates) {
        Map<Work, Count> counts = new HashMap<>();
        Set<FrameworkId> frameworks = new HashSet<>();
        for (Candidate candidate : candidates) {
            counts.put(candidate.work(), new Count(0, 0));
            frameworks.add(candidate.work().framework());
        }
        for (FrameworkId framework : frameworks) {
            for (Task task : state.tasks.present(framework)) {
                if (!task.state().terminal() && !isEnding(task)) {
                    int healthy = isHealthy(task) ? 1 : 0;
                    counts.computeIfPresent(
                            work(task), (work, count) -> new Count(count.healthy() + healthy, count.present() + 1));
                }
            }
        }
        return counts;
    }

    /** Whether a drain is killing the task. */
    boolean isEnding(Task task) {
        DrainPace pace = paces.get(task.agentId());
        return pace != null && pace.isEnding(ref(task));
    }

    private void finish(Agent agent, Deactivation.Drain drain, Moment moment) {
        LOG.info("agent {} is drained", agent);
        state.out.note("agent-drained", "agent", agent.id().value());
        store(agent.id(), new Deactivation(drain, true));
        paces.remove(agent.id());
        if (drain.markGone()) {
            agentMonitor.removeByOperator(agent.id(), moment);
        }
    }

    private boolean isKnown(AgentId id) {
        return state.agents.find(id) != null
                || state.agents.awaited().containsKey(id)
                || state.registry.unreachable().containsKey(id);
    }

    private void review(AgentId id) {
        Agent agent = state.agents.find(id);
        if (agent != null) {
            offering.review(agent);
        }
    }

    private static boolean isOnEveryNode(Task task) {
        return task.info().labels().containsKey(TaskInfo.EVERY_NODE_LABEL);
    }

    private static boolean isHealthy(Task task) {
        if (task.state() != TaskState.TASK_RUNNING) {
            return false;
        }
        Boolean healthy = task.statuses().isEmpty()
                ? null
                : task.statuses().get(task.statuses().size() - 1).healthy();
        return healthy == null ? task.info().healthCheck() == null : healthy;
    }

    private static Ref ref(Task task) {
        return new Ref(task.frameworkId(), task.id());
    }

    private static Work work(Task task) {
        return new Work(task.frameworkId(), task.info().name());
    }
}
