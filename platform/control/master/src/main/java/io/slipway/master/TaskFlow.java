package io.slipway.master;

import io.slipway.master.agents.Agent;
import io.slipway.master.frameworks.Framework;
import io.slipway.master.tasks.Task;
import io.slipway.master.tasks.TaskCheck;
import io.slipway.master.tasks.TaskVolumes;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Bytes;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.CheckResults;
import io.slipway.mesosapi.Confinement;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.ExecutorId;
import io.slipway.mesosapi.ExecutorInfo;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.PullLogin;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.mesosapi.TaskStatus.Reason;
import io.slipway.mesosapi.Unauthorized;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends tasks to agents, and their status updates to frameworks.
 *
 * <p>A task's resources are free when its latest state is terminal. The task is removed when its framework has
 * acknowledged that status update. Agents repeat updates with a UUID until they are acknowledged. The master's own
 * updates have no UUID and are sent once; a framework that misses one can use task reconciliation.
 */
final class TaskFlow {
    private static final Logger LOG = LoggerFactory.getLogger(TaskFlow.class);

    private final State state;
    private final Executors executors;

    TaskFlow(State state) {
        this.state = state;
        this.executors = new Executors(state);
    }

    Executors executors() {
        return executors;
    }

    /**
     * Launches tasks on accepted offers, and sends a status update for each that cannot be launched.
     *
     * @param left the unused resources of the offers, by role; updated by this method
     * @return whether a task was launched
     */
    boolean launch(Framework framework, Agent agent, List<TaskInfo> tasks, Map<String, Resources> left, Moment moment) {
        boolean launched = false;
        for (TaskInfo asked : tasks) {
            TaskInfo task = resolved(asked, left);
            String problem = problem(framework, agent, task, left);
            if (problem == null) {
                launched |= launchAllowed(framework, agent, List.of(task), left, moment);
            } else {
                refuse(framework, agent, task, Reason.REASON_TASK_INVALID, problem, moment);
            }
        }
        return launched;
    }

    /** As {@link #launch(Framework, Agent, List, Map, Moment)}, but launches either all tasks or none. */
    boolean launchGroup(
            Framework framework, Agent agent, List<TaskInfo> asked, Map<String, Resources> left, Moment moment) {
        List<TaskInfo> tasks = asked.stream().map(task -> resolved(task, left)).toList();
        Map<String, Resources> rest = new HashMap<>(left);
        Set<TaskId> ids = new HashSet<>();
        for (TaskInfo task : tasks) {
            String problem = ids.add(task.taskId())
                    ? problem(framework, agent, task, rest)
                    : "Task id " + task.taskId() + " is used twice in the group";
            if (problem == null
                    && Revocable.isIn(task.resources())
                            != Revocable.isIn(tasks.get(0).resources())) {
                problem = "The tasks of a group end together, so all or none must use revocable resources";
            }
            if (problem != null) {
                String message = "Task group is invalid: " + task.taskId() + ": " + problem;
                tasks.forEach(one -> refuse(framework, agent, one, Reason.REASON_TASK_GROUP_INVALID, message, moment));
                return false;
            }
            rest.computeIfPresent(task.role(), (role, free) -> free.minus(task.resources()));
        }
        return !tasks.isEmpty() && launchAllowed(framework, agent, tasks, left, moment);
    }

    /** Launches one valid task or all of a group, confined as the guard says, unless it refuses them. */
    private boolean launchAllowed(
            Framework framework, Agent agent, List<TaskInfo> tasks, Map<String, Resources> left, Moment moment) {
        Optional<Confinement> confinement;
        try {
            confinement = state.guard.admit(framework.info(), tasks);
            if (confinement.isPresent()) {
                checkConfinable(framework, tasks, confinement.get());
            }
        } catch (Unauthorized refused) {
            Reason reason = tasks.get(0).group() == null
                    ? Reason.REASON_TASK_UNAUTHORIZED
                    : Reason.REASON_TASK_GROUP_UNAUTHORIZED;
            String why = String.valueOf(refused.getMessage());
            state.out.note("task-refused", "task", tasks.get(0).taskId().value(), "reason", why);
            for (TaskInfo task : tasks) {
                if (refused.isTemporary()) {
                    dropForInvalidOffers(framework, task, why, moment);
                } else {
                    refuse(framework, agent, task, reason, why, moment);
                }
            }
            return false;
        }
        boolean launched = false;
        for (TaskInfo task : tasks) {
            launched |= launchValid(framework, agent, stamped(task, confinement), left, moment);
        }
        return launched;
    }

    private void checkConfinable(Framework framework, List<TaskInfo> tasks, Confinement confinement) {
        for (TaskInfo task : tasks) {
            Task executor = executors.running(framework.id(), task);
            if (executor != null
                    && Confinement.of(executor.info())
                            .filter(its -> its.uid() == confinement.uid())
                            .isEmpty()) {
                throw new Unauthorized("its executor was not started as " + confinement.user()
                        + "; shut it down, or use another executor id");
            }
        }
    }

    private TaskInfo stamped(TaskInfo given, Optional<Confinement> confinement) {
        TaskInfo task = PullLogin.addTo(given, path -> state.secrets.apply(path).isPresent());
        return confinement.isPresent() ? confinement.get().stamp(task) : Confinement.strip(task);
    }

    /** Launches a task, after its executor if that does not run yet. Returns false if the executor has just ended. */
    private boolean launchValid(
            Framework framework, Agent agent, TaskInfo task, Map<String, Resources> left, Moment moment) {
        Task executor = executors.running(framework.id(), task);
        if (executor != null && executor.state().terminal()) {
            TaskStatus dropped = byMaster(task.taskId(), framework.visibleState(TaskState.TASK_DROPPED), moment)
                    .because(Reason.REASON_EXECUTOR_TERMINATED, "Its executor has just ended; launch it again")
                    .on(agent.id());
            state.out.send(framework, new Event.Update(dropped));
            return false;
        }
        Optional.ofNullable(executors.toStart(framework.id(), task))
                .ifPresent(first -> launch(framework, agent, stamped(first, Confinement.of(task)), left));
        launch(framework, agent, task, left);
        return true;
    }

    private @Nullable String problem(Framework framework, Agent agent, TaskInfo task, Map<String, Resources> left) {
        boolean idTaken = state.tasks.find(framework.id(), task.taskId()) != null
                || state.tasks.findUnreachable(framework.id(), task.taskId()) != null;
        Resources free = left.get(task.role());
        String problem = TaskCheck.problem(task, agent.id(), free, idTaken, () -> state.tasks.on(agent.id()));
        return problem != null || free == null ? problem : executors.problem(framework.id(), task, free);
    }

    private void refuse(Framework framework, Agent agent, TaskInfo task, Reason reason, String problem, Moment moment) {
        state.metrics.count("master.tasks.invalid");
        TaskStatus error = byMaster(task.taskId(), TaskState.TASK_ERROR, moment)
                .because(reason, problem)
                .on(agent.id());
        state.out.send(framework, new Event.Update(error));
    }

    private void launch(Framework framework, Agent agent, TaskInfo given, Map<String, Resources> left) {
        TaskInfo task = state.seals.sealed(agent, framework.id(), given);
        left.computeIfPresent(task.role(), (role, free) -> free.minus(task.resources()));
        state.tasks.put(Task.staging(framework.id(), task));
        state.metrics.count("master.tasks.launched");
        state.out.send(agent, new ToAgent.Run(framework.info(), task));
    }

    private static TaskInfo resolved(TaskInfo asked, Map<String, Resources> left) {
        TaskInfo task = withRole(asked, left);
        return TaskVolumes.resolved(task, left.getOrDefault(task.role(), Resources.EMPTY));
    }

    /** A task without a role gets that of the offers; frameworks with a single role do not send it. */
    private static TaskInfo withRole(TaskInfo task, Map<String, Resources> left) {
        if (left.containsKey(task.role()) || !task.role().equals(Resources.UNRESERVED)) {
            return task;
        }
        return task.withRole(left.keySet().iterator().next());
    }

    /** Sends an agent the secrets for a task that it starts. It only gets the secrets of its own tasks. */
    void sendSecrets(Agent agent, FromAgent.AskSecrets ask) {
        Task task = state.tasks.find(ask.frameworkId(), ask.taskId());
        if (task == null || !task.agentId().equals(agent.id()) || !state.seals.isGenuine(agent, task)) {
            LOG.warn(
                    "refusing agent {} the secrets of task {}, which has no proof that a master has launched it there;"
                            + " if it is a task of this cluster, restart it",
                    agent,
                    ask.taskId());
            state.metrics.count("master.agents.messages.ignored");
            return;
        }

        Map<String, String> values = new HashMap<>();
        task.info()
                .ownSecretPaths()
                .forEach(path -> state.secrets.apply(path).ifPresent(value -> values.put(path, value)));
        state.out.send(agent, new ToAgent.Secrets(ask.frameworkId(), ask.taskId(), values));
    }

    /** Reports that a task was not launched because its offers were invalid. */
    void dropForInvalidOffers(Framework framework, TaskInfo task, String problem, Moment moment) {
        TaskStatus dropped = byMaster(task.taskId(), framework.visibleState(TaskState.TASK_DROPPED), moment)
                .because(Reason.REASON_INVALID_OFFERS, "Task launched with invalid offers: " + problem)
                .on(task.agentId());
        state.out.send(framework, new Event.Update(dropped));
    }

    /** Forwards a status update of an agent. */
    void update(Agent agent, FromAgent.Update update) {
        Framework framework = state.frameworks.find(update.frameworkId());
        if (framework == null) {
            LOG.info(
                    "agent {} reports a task of the unknown framework {}; telling it to kill that framework's tasks",
                    agent,
                    update.frameworkId());
            state.out.send(agent, new ToAgent.ShutdownFramework(update.frameworkId()));
            return;
        }
        TaskStatus reported = update.status().on(agent.id());
        Task task = state.tasks.find(framework.id(), reported.taskId());
        TaskStatus status = withDrainReason(
                task, state.preemptible.explained(task, reported).withState(framework.visibleState(reported.state())));
        if (task == null) {
            updateUnknownTask(agent, framework, update, status);
        } else if (task.agentId().equals(agent.id())) {
            state.metrics.count("master.task.updates", "state", status.state().name());
            change(task, task.reported(status, update.latestState()));
            state.out.send(framework, new Event.Update(status));
            endWithoutUuid(framework.id(), status);
        } else {
            LOG.warn(
                    "ignoring a status update of agent {} for task {}, which is on agent {}",
                    agent,
                    task.id(),
                    task.agentId());
            state.metrics.count("master.task.updates.ignored");
            return;
        }
        ExecutorId.runBy(status.taskId()).ifPresent(id -> executors.reported(agent, framework, id, status));
    }

    /** Adds the drain as the reason; the agent only knows that the task was killed. */
    private TaskStatus withDrainReason(@Nullable Task task, TaskStatus status) {
        boolean drained = task != null && status.state() == TaskState.TASK_KILLED && state.endedByDrain.test(task);
        return drained ? status.because(Reason.REASON_AGENT_DRAINING, status.message()) : status;
    }

    /**
     * A status update for an unknown task. It is forwarded, because only the framework can acknowledge it. If the task
     * has not ended, it is killed, because its resources are not accounted for.
     */
    private void updateUnknownTask(Agent agent, Framework framework, FromAgent.Update update, TaskStatus status) {
        state.metrics.count("master.task.updates.unknown");
        state.out.send(framework, new Event.Update(status));
        if (!update.latestState().terminal()) {
            LOG.warn("agent {} runs the unknown task {}; killing it", agent, status.taskId());
            state.out.send(agent, new ToAgent.Kill(framework.id(), status.taskId(), null));
        }
    }

    private void endWithoutUuid(FrameworkId framework, TaskStatus status) {
        Task task = state.tasks.find(framework, status.taskId());
        if (task != null
                && status.uuid() == null
                && status.state().terminal()
                && !task.info().runsExecutor()) {
            state.tasks.complete(task);
        }
    }

    /** A framework acknowledges a status update. */
    void acknowledge(Framework framework, Call.Acknowledge acknowledge) {
        Agent agent = state.connected(acknowledge.agentId());
        if (agent == null) {
            return; // the agent repeats the update after it reconnects, and the framework acknowledges it again
        }
        state.out.send(agent, new ToAgent.Acknowledge(framework.id(), acknowledge.taskId(), acknowledge.uuid()));
        Task task = state.tasks.find(framework.id(), acknowledge.taskId());
        if (task != null && task.agentId().equals(agent.id()) && task.isEndedBy(acknowledge.uuid())) {
            state.tasks.complete(task);
        }
    }

    /** Kills a task. For an unknown task, the framework gets the state that is known. */
    void kill(Framework framework, Call.Kill kill, Moment moment) {
        Task task = state.tasks.find(framework.id(), kill.taskId());
        if (task == null) {
            reconcile(framework, new Call.TaskRef(kill.taskId(), kill.agentId()), moment);
            return;
        }
        state.kill(task, state.preemptible.killed(task, kill.killPolicy()));
    }

    /** Sends the states of the given tasks, or of all known tasks if none is given. */
    void reconcile(Framework framework, Call.Reconcile reconcile, Moment moment) {
        if (reconcile.tasks().isEmpty()) {
            framework.reconciliation().askForAll();
            state.tasks.present(framework.id()).forEach(task -> sendLatestState(framework, task, moment));
        } else {
            reconcile.tasks().forEach(ref -> reconcile(framework, ref, moment));
        }
    }

    /** Answers what frameworks have asked about the tasks of an agent before it registered. */
    void completeReconciliation(AgentId agent, Moment moment) {
        for (Framework framework : state.frameworks.all()) {
            framework
                    .reconciliation()
                    .take(agent)
                    .forEach(task -> reconcile(framework, new Call.TaskRef(task, agent), moment));
        }
    }

    private void reconcile(Framework framework, Call.TaskRef ref, Moment moment) {
        Task known = state.tasks.find(framework.id(), ref.taskId());
        Task away = state.tasks.findUnreachable(framework.id(), ref.taskId());
        if (known != null) {
            sendLatestState(framework, known, moment);
            return;
        }
        AgentId agentId = ref.agentId() != null ? ref.agentId() : away == null ? null : away.agentId();
        Agent there = agentId == null ? null : state.agents.find(agentId);
        boolean undecided = agentId == null
                ? !state.agents.awaited().isEmpty()
                : state.agents.awaited().containsKey(agentId) || (there != null && !there.isConnected());
        if (undecided) {
            if (agentId != null) {
                framework.reconciliation().ask(agentId, ref.taskId());
            }
            return;
        }
        TaskState found;
        String message;
        if (there != null) {
            found = TaskState.TASK_GONE;
            message = "Reconciliation: Task is unknown to the agent";
        } else if (agentId != null && state.registry.unreachable().containsKey(agentId)) {
            found = TaskState.TASK_UNREACHABLE;
            message = "Reconciliation: Task is unreachable";
        } else if (agentId != null && state.registry.isGone(agentId)) {
            found = TaskState.TASK_GONE_BY_OPERATOR;
            message = "Reconciliation: Task is gone with its agent";
        } else {
            found = TaskState.TASK_UNKNOWN;
            message = "Reconciliation: Task is unknown";
        }
        TaskStatus answer = byMaster(ref.taskId(), framework.visibleState(found), moment)
                .because(Reason.REASON_RECONCILIATION, message)
                .on(agentId);
        state.out.send(framework, new Event.Update(answer));
    }

    private void sendLatestState(Framework framework, Task task, Moment moment) {
        if (task.state().terminal() && task.lastSent() == null) {
            return; // its agent has just registered and repeats its updates in order, which the end must not overtake
        }
        TaskStatus answer = byMaster(task, framework.visibleState(task.lastSentState()), moment)
                .because(Reason.REASON_RECONCILIATION, "Reconciliation: Latest task state");
        state.out.send(framework, new Event.Update(answer));
    }

    /** Sends a status update with a task's unchanged state and a new reason. */
    void sendUpdate(Framework framework, Task task, Reason reason, String message, Moment moment) {
        TaskStatus status = byMaster(task, framework.visibleState(task.lastSentState()), moment)
                .because(reason, message);
        state.out.send(framework, new Event.Update(status));
    }

    /** Changes a task's state by a decision of the master, and informs its framework. */
    Task move(Task task, TaskState to, Reason reason, String message, Moment moment) {
        Framework framework = state.frameworks.find(task.frameworkId());
        TaskState visible = framework == null ? to : framework.visibleState(to);
        TaskStatus status = byMaster(task, visible, moment).because(reason, message);
        Task moved = task.moved(status);
        change(task, moved);
        if (framework != null) {
            state.out.send(framework, new Event.Update(status));
        }
        return moved;
    }

    /** Stores a changed task, and frees its resources if it has ended. */
    void change(Task before, Task after) {
        boolean charged = !before.state().terminal() && state.tasks.find(before.frameworkId(), before.id()) != null;
        state.tasks.put(after);
        if (charged && after.state().terminal()) {
            state.tasksEnded.merge(after.state(), after.info().runsExecutor() ? 0L : 1L, Long::sum);
            state.allocator.release(
                    after.holder(), after.agentId().value(), after.info().resources());
        }
    }

    /** A status update of the master, with the health and container that the agent last reported. */
    static TaskStatus byMaster(Task task, TaskState state, Moment moment) {
        TaskStatus last = task.statuses().isEmpty()
                ? null
                : task.statuses().get(task.statuses().size() - 1);
        ExecutorInfo executor = task.info().executor();
        return new TaskStatus(
                task.id(),
                state,
                TaskStatus.Source.SOURCE_MASTER,
                null,
                "",
                task.agentId(),
                moment.now(),
                null,
                last == null ? null : last.healthy(),
                last == null ? null : last.check(),
                last == null ? null : last.exitCode(),
                last == null ? null : last.containerId(),
                last == null ? CheckResults.NONE : last.checks(),
                new TaskStatus.Attached(executor == null ? null : executor.id(), Bytes.NONE, Map.of()));
    }

    private static TaskStatus byMaster(TaskId task, TaskState state, Moment moment) {
        return TaskStatus.of(task, state, TaskStatus.Source.SOURCE_MASTER, moment.now());
    }
}
