package io.slipway.master.view;

import io.slipway.allocator.Quota;
import io.slipway.master.journal.Deactivation;
import io.slipway.master.journal.Maintenance;
import io.slipway.master.journal.Registry;
import io.slipway.master.tasks.Task;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Survivors;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.mesosapi.agent.FromAgent;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A snapshot of the leading master.
 *
 * @param masterId the master's id, which changes with every leadership
 * @param startedAt when its leadership started
 * @param takenAt the time of the snapshot
 * @param agents the registered agents
 * @param awaited the agents of an earlier master that have not reregistered yet
 * @param unreachable the unreachable agents
 * @param frameworks the frameworks that have not ended
 * @param ended the last frameworks that ended, oldest first
 * @param tasksEnded the number of tasks that ended during this leadership, by final state
 * @param quotas the quotas by role
 * @param weights the weights of roles; the default is 1
 * @param maintenance what operators have planned
 * @param inverseAnswers what frameworks have said about it
 * @param deactivations of all agents that have one, also of those that are away
 */
public record MasterView(
        String masterId,
        Instant startedAt,
        Instant takenAt,
        List<AgentView> agents,
        Map<AgentId, AgentInfo> awaited,
        List<Registry.Unreachable> unreachable,
        List<FrameworkView> frameworks,
        List<FrameworkView> ended,
        Map<TaskState, Long> tasksEnded,
        Map<String, Quota> quotas,
        Map<String, Double> weights,
        Maintenance maintenance,
        List<InverseAnswer> inverseAnswers,
        Map<AgentId, Deactivation> deactivations) {
    /** Copies the collections. */
    public MasterView {
        agents = List.copyOf(agents);
        awaited = Map.copyOf(awaited);
        unreachable = List.copyOf(unreachable);
        frameworks = List.copyOf(frameworks);
        ended = List.copyOf(ended);
        tasksEnded = Map.copyOf(tasksEnded);
        quotas = Map.copyOf(quotas);
        weights = Map.copyOf(weights);
        inverseAnswers = List.copyOf(inverseAnswers);
        deactivations = Map.copyOf(deactivations);
    }

    /** What the agents have reported, for masters that were restored from a backup. */
    public Survivors survivors() {
        return new Survivors(
                agents().stream().collect(Collectors.toMap(AgentView::id, AgentView::info)),
                frameworks().stream()
                        .flatMap(framework -> framework.tasks().stream())
                        .filter(task -> !task.statuses().isEmpty())
                        .map(task -> new FromAgent.RunningTask(task.frameworkId(), task.info(), latest(task)))
                        .toList());
    }

    /** After its registration an agent repeats earlier updates that were not acknowledged. */
    private static TaskStatus latest(Task task) {
        return task.statuses().stream()
                .max(Comparator.comparing((TaskStatus status) -> status.state() == task.state())
                        .thenComparing(TaskStatus::timestamp))
                .orElseThrow();
    }
}
