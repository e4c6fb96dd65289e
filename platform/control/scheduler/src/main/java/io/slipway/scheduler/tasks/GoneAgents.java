package io.slipway.scheduler.tasks;

import io.slipway.marathonapi.ServiceLabels;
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
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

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

    /**
     * Marks the volumes of these agents as lost, so that their users wait for a person. A node of a replicated service
     * gets new ones at once if another node of it still has its data.
     */
    static void loseVolumes(DecisionBuilder builder, Set<AgentId> gone) {
        Map<AgentId, List<VolumeLocation>> lost = new TreeMap<>();
        for (VolumeLocation volume : builder.core().volumes()) {
            if (gone.contains(volume.agentId()) && !volume.lost()) {
                boolean stays = !volume.doomed() && !isReplicated(builder, volume, gone);
                builder.record(
                        stays ? new Entry.VolumePut(volume.asLost()) : new Entry.VolumeRemoved(volume.persistenceId()));
                lost.computeIfAbsent(volume.agentId(), any -> new ArrayList<>()).add(volume);
            }
        }
        lost.forEach(builder::reportLost);
        endWriters(builder, writer -> gone.contains(writer.agent()));
    }

    private static boolean isReplicated(DecisionBuilder builder, VolumeLocation volume, Set<AgentId> gone) {
        return volume.index() != VolumeLocation.NO_INSTANCE
                && builder.core()
                        .runSpec(volume.app())
                        .filter(ServiceLabels::isUpdatedByPlan)
                        .filter(app -> builder.core().volumes(app.id()).stream()
                                .anyMatch(other -> other.index() < app.instances()
                                        && !other.lost()
                                        && !gone.contains(other.agentId())
                                        && builder.data().isConnected(other.agentId())))
                        .isPresent();
    }

    /** Records that these abandoned writers have ended. */
    static void endWriters(DecisionBuilder builder, Predicate<Entry.WriterAbandoned> ended) {
        builder.core().abandonedWriters().stream()
                .filter(ended)
                .forEach(writer -> builder.record(new Entry.WriterEnded(writer.task())));
    }
}
