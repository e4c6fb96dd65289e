package io.slipway.mesosapi.agent;

import io.slipway.mesosapi.Bytes;
import io.slipway.mesosapi.ExecutorId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.resources.Resources;
import java.util.List;

/** A message from an agent to the master. */
public sealed interface FromAgent {
    /**
     * The first message of a session. An agent without an id is new; one with an id returns, and reports its tasks.
     *
     * @param info has the id from an earlier registration, if there was one
     * @param tasks all tasks except those whose terminal state was acknowledged
     * @param frameworks the frameworks of these tasks
     */
    record Register(AgentInfo info, List<RunningTask> tasks, List<FrameworkInfo> frameworks) implements FromAgent {
        /** Copies the lists. */
        public Register {
            tasks = List.copyOf(tasks);
            frameworks = List.copyOf(frameworks);
        }
    }

    /**
     * A status update of a task. If it has a uuid, it is sent again until acknowledged, in order, one at a time for
     * each task.
     *
     * @param frameworkId the task's framework
     * @param status the update
     * @param latestState the task's latest state, which may be newer than this update
     */
    record Update(FrameworkId frameworkId, TaskStatus status, TaskState latestState) implements FromAgent {}

    /** The response to {@link ToAgent.Ping}. */
    record Pong() implements FromAgent {}

    /**
     * The resource pressure on the agent's machine; empty if there is none. Sent after a registration and whenever it
     * changes.
     */
    record Conditions(List<Pressure> pressures) implements FromAgent {
        /** Copies the list. */
        public Conditions {
            pressures = List.copyOf(pressures);
        }
    }

    /**
     * A resource that the machine is running out of, or a probe of the agent that fails.
     *
     * @param words the available and the required amount, or what the agent cannot do, as a message
     */
    record Pressure(Kind kind, String words) {
        /** The type of resource pressure. */
        public enum Kind {
            /** Disk space for the work folder. */
            DISK,
            /** Memory of the machine. */
            MEMORY,
            /** Process ids of the machine. */
            PIDS,
            /** Inodes of the work folder's file system. */
            INODES,
            /** The agent cannot write a file in its work folder. */
            WRITES,
            /** The agent cannot start a process. */
            PROCESSES,
            /** The container engine does not answer. Tasks without an image can still start. */
            ENGINE
        }

        /** Whether no task of any kind should be sent to the agent. */
        public boolean closesAgent() {
            return kind != Kind.ENGINE;
        }

        /** The rest of a sentence that begins with the agent, such as {@code is low on disk: ...}. */
        public String predicate() {
            return switch (kind) {
                case DISK, MEMORY, PIDS, INODES -> "is low on " + words;
                case WRITES, PROCESSES, ENGINE -> words;
            };
        }
    }

    /** Requests the secrets of a task that the agent is about to start; the response is {@link ToAgent.Secrets}. */
    record AskSecrets(FrameworkId frameworkId, TaskId taskId) implements FromAgent {}

    /** The agent leaves permanently; its tasks have ended. */
    record Unregister() implements FromAgent {}

    /** A task on the agent. */
    record RunningTask(FrameworkId frameworkId, TaskInfo task, TaskStatus latest) {}

    /** Data from an executor for its framework. */
    record Message(FrameworkId frameworkId, ExecutorId executorId, Bytes data) implements FromAgent {}

    /**
     * What the agent's tasks really use. Sent after a registration and when it has changed; never stored.
     *
     * @param lendable the revocable resources of the agent, including those that are borrowed already
     * @param tasks those that have been measured
     */
    record Usage(Resources lendable, List<TaskUsage> tasks) implements FromAgent {
        /** Copies the list. */
        public Usage {
            tasks = List.copyOf(tasks);
        }
    }
}
