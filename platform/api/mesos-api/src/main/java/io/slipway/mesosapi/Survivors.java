package io.slipway.mesosapi;

import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.mesosapi.agent.FromAgent;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What the agents have reported to masters that were restored from a backup.
 *
 * @param agents those that have registered
 * @param tasks all tasks on them, also ended ones whose end no framework has heard of
 */
public record Survivors(Map<AgentId, AgentInfo> agents, List<FromAgent.RunningTask> tasks) {
    /** Copies the collections. */
    public Survivors {
        agents = Map.copyOf(agents);
        tasks = List.copyOf(tasks);
    }

    /** The tasks of a framework; none if it has no id yet. */
    public List<FromAgent.RunningTask> of(@Nullable FrameworkId framework) {
        return tasks.stream()
                .filter(task -> task.frameworkId().equals(framework))
                .toList();
    }

    /** The agent of one of the tasks. */
    public AgentInfo agentOf(TaskInfo task) {
        return Objects.requireNonNull(agents.get(task.agentId()));
    }
}
