package io.slipway.scheduler.tasks;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.state.SchedulerCore;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.StreamSupport;

/**
 * Detects agents that were permanently removed; their tasks and persistent volumes are lost. Mesos answers this only
 * through task reconciliation, so the scheduler asks for the state of a task that does not exist there. The master
 * answers {@code TASK_GONE_BY_OPERATOR} if an operator removed the agent, {@code TASK_UNKNOWN} if it does not know the
 * agent, and {@code TASK_UNREACHABLE} or nothing if the agent may return. A master also reports the tasks of a removed
 * agent by itself, but only those that it knows.
 */
public final class GoneAgents {
    /** The id of the task that does not exist. */
    public static final TaskId QUESTION = new TaskId("is-the-agent-gone");

    private GoneAgents() {}

    /** All agents that have persistent volumes of instances. */
    static Set<AgentId> withVolumes(SchedulerCore core) {
        Set<AgentId> agents = new HashSet<>();
        core.volumes().forEach(volume -> agents.add(volume.agentId()));
        return agents;
    }

    /** Asks the master whether these agents were removed. */
    static Call question(Collection<AgentId> agents) {
        return new Call.Reconcile(
                agents.stream().map(agent -> new Call.TaskRef(QUESTION, agent)).toList());
    }

    /** Whether {@code status} answers a {@link #question} and reports the agent as removed or unreachable. */
    static boolean isLost(TaskStatus status) {
        return status.taskId().equals(QUESTION)
                && status.agentId() != null
                && (isGone(status) || status.state() == TaskState.TASK_UNREACHABLE);
    }

    /** Whether the agent was permanently removed. */
    static boolean isGone(TaskStatus answer) {
        return answer.state() == TaskState.TASK_UNKNOWN || answer.state() == TaskState.TASK_GONE_BY_OPERATOR;
    }

    /** The agent, if {@code status} answers a {@link #question} and reports it as connected. */
    public static Optional<AgentId> connectedAgent(TaskStatus status) {
        return status.taskId().equals(QUESTION) && status.state() == TaskState.TASK_GONE
                ? Optional.ofNullable(status.agentId())
                : Optional.empty();
    }

    /** The status update for an instance's task on such an agent. */
    static TaskStatus taskStatus(Instance instance, TaskStatus answer, Instant now) {
        String message =
                "Agent " + answer.agentId() + (isGone(answer) ? " was permanently removed" : " is unreachable");
        TaskState state = answer.state() == TaskState.TASK_UNKNOWN ? TaskState.TASK_GONE : answer.state();
        return TaskStatus.of(instance.taskId(), state, TaskStatus.Source.SOURCE_MASTER, now)
                .because(TaskStatus.Reason.REASON_AGENT_REMOVED, message)
                .on(answer.agentId());
    }

    /** Converts the answer for a single task in the same way. */
    static TaskStatus ended(TaskStatus status) {
        boolean gone = status.state() == TaskState.TASK_UNKNOWN && status.agentId() != null;
        return gone && !status.taskId().equals(QUESTION) ? status.withState(TaskState.TASK_GONE) : status;
    }

    /** Removes the agent's volumes, so that their instances can start on other agents with new volumes. */
    static void removeVolumes(DecisionBuilder builder, AgentId agent) {
        List<VolumeLocation> lost = StreamSupport.stream(
                        builder.core().volumes().spliterator(), false)
                .filter(volume -> volume.agentId().equals(agent))
                .toList();
        lost.forEach(volume -> builder.record(new Entry.VolumeRemoved(volume.persistenceId())));
        if (!lost.isEmpty()) {
            builder.reportLost(agent, lost);
        }
    }
}
