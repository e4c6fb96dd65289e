package io.slipway.mesosapi.agent;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Bytes;
import io.slipway.mesosapi.ExecutorId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.KillPolicy;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A message from the master to an agent. */
public sealed interface ToAgent {
    /** The response to {@link FromAgent.Register}; tasks may follow. */
    record Registered(AgentId agentId) implements ToAgent {}

    /** The response to {@link FromAgent.Register} if the master refuses this agent. */
    record Refused(String reason) implements ToAgent {}

    /**
     * The response to {@link FromAgent.Register} if this agent was declared gone: its tasks were reported as gone and
     * perhaps replaced. The agent kills them without a status update, discards its id and registers as a new agent. Its
     * persistent volumes are kept.
     */
    record Gone(String reason) implements ToAgent {}

    /**
     * After the end of the session, the agent waits a random part of {@code window} before the next one, so that the
     * agents of a large cluster do not all connect to a new master at once.
     */
    record Spread(Duration window) implements ToAgent {
        /** Must not be negative. */
        public Spread {
            if (window.isNegative()) {
                throw new IllegalArgumentException("window: " + window + " is negative");
            }
        }
    }

    /** Starts a task. */
    record Run(FrameworkInfo framework, TaskInfo task) implements ToAgent {}

    /** Kills a task; if there is no such task, the agent reports it as gone. */
    record Kill(
            FrameworkId frameworkId,
            TaskId taskId,
            @Nullable KillPolicy killPolicy) implements ToAgent {}

    /** The framework has acknowledged a status update. */
    record Acknowledge(FrameworkId frameworkId, TaskId taskId, UUID uuid) implements ToAgent {}

    /** Kills all tasks of a framework and removes it. */
    record ShutdownFramework(FrameworkId frameworkId) implements ToAgent {}

    /** Deletes persistent volumes that no task uses. */
    record DestroyVolumes(FrameworkId frameworkId, List<String> persistenceIds) implements ToAgent {
        /** Copies the list. */
        public DestroyVolumes {
            persistenceIds = List.copyOf(persistenceIds);
        }
    }

    /**
     * The response to {@link FromAgent.AskSecrets}: the values by path, without secrets that do not exist. Must never
     * be stored or logged.
     */
    record Secrets(FrameworkId frameworkId, TaskId taskId, Map<String, String> values) implements ToAgent {
        /** Copies the map. */
        public Secrets {
            values = Map.copyOf(values);
        }

        @Override
        public String toString() {
            return "secrets of task " + taskId + ": " + values.keySet();
        }
    }

    /** Checks whether the agent responds. */
    record Ping() implements ToAgent {}

    /** Data from a framework for its executor. */
    record Message(FrameworkId frameworkId, ExecutorId executorId, Bytes data) implements ToAgent {}
}
