package io.slipway.mesosapi.executor;

import io.slipway.mesosapi.Bytes;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskStatus;
import java.util.List;

/**
 * What an executor sends to its agent.
 *
 * @see <a href="https://mesos.apache.org/documentation/latest/executor-http-api/">Mesos: executor API</a>
 */
public sealed interface ExecutorCall {
    /**
     * Opens its stream of events, also after the agent was restarted.
     *
     * @param tasks those that it has got, and of which no update was acknowledged
     * @param updates those that were not acknowledged
     */
    record Subscribe(List<TaskId> tasks, List<TaskStatus> updates) implements ExecutorCall {
        /** Copies the lists. */
        public Subscribe {
            tasks = List.copyOf(tasks);
            updates = List.copyOf(updates);
        }
    }

    /** A new status of one of its tasks; it has a UUID. */
    record Update(TaskStatus status) implements ExecutorCall {}

    /** Data for its framework. */
    record Message(Bytes data) implements ExecutorCall {}

    /** Keeps the connection open. */
    record Heartbeat() implements ExecutorCall {}
}
