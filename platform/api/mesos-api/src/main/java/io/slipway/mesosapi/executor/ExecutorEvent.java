package io.slipway.mesosapi.executor;

import io.slipway.mesosapi.Bytes;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.KillPolicy;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.agent.AgentInfo;
import java.util.List;
import java.util.UUID;

/** What an agent sends to an executor. */
public sealed interface ExecutorEvent {
    /** @param own the task that runs the executor */
    record Subscribed(FrameworkInfo framework, TaskInfo own, AgentInfo agent, ContainerId container)
            implements ExecutorEvent {}

    /** A task for it. */
    record Launch(FrameworkId framework, TaskInfo task) implements ExecutorEvent {}

    /** The tasks of one group, which it is to start together. */
    record LaunchGroup(FrameworkId framework, List<TaskInfo> tasks) implements ExecutorEvent {
        /** Copies the list. */
        public LaunchGroup {
            tasks = List.copyOf(tasks);
        }
    }

    /** It is to end a task, and report that. */
    record Kill(TaskId task, KillPolicy policy) implements ExecutorEvent {}

    /** The agent has saved an update, and will deliver it. */
    record Acknowledged(TaskId task, UUID uuid) implements ExecutorEvent {}

    /** Data from its framework. */
    record Message(Bytes data) implements ExecutorEvent {}

    /** It is to end its tasks and itself. */
    record Shutdown() implements ExecutorEvent {}

    /** Keeps the connection open. */
    record Heartbeat() implements ExecutorEvent {}
}
