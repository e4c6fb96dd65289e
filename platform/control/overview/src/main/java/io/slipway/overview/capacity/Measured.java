package io.slipway.overview.capacity;

import io.slipway.master.tasks.Task;
import io.slipway.master.view.AgentView;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.agent.TaskUsage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What the connected agents last reported about their tasks. No agent is asked, so none can delay an answer. */
final class Measured {
    private final Map<Key, TaskUsage> tasks = new HashMap<>();

    private record Key(FrameworkId framework, TaskId task) {}

    Measured(List<AgentView> agents) {
        agents.stream()
                .filter(AgentView::connected)
                .flatMap(agent -> Stream.ofNullable(agent.usage()))
                .flatMap(usage -> usage.tasks().stream())
                .forEach(task -> tasks.put(new Key(task.frameworkId(), task.taskId()), task));
    }

    Optional<TaskUsage> of(Task task) {
        return of(task.frameworkId(), task.id());
    }

    Optional<TaskUsage> of(FrameworkId framework, TaskId task) {
        return Optional.ofNullable(tasks.get(new Key(framework, task)));
    }
}
