package io.slipway.mesosapi;

import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A status update of a task.
 *
 * @param taskId the task
 * @param state its state
 * @param source who created the update
 * @param reason the reason, if there is one
 * @param message a description of the reason; may be empty
 * @param agentId the agent, if known
 * @param timestamp when the update was created, in whole milliseconds
 * @param uuid set if the update must be acknowledged; it is sent again until then
 * @param healthy the latest result of the health check; null if there is none
 * @param check the state of the health check
 * @param exitCode the exit code of the task's process, if it has exited or was killed by a signal (128 + signal)
 * @param containerId the container, if known
 * @param checks the results of its other checks
 * @param attached what the task's executor has added
 */
public record TaskStatus(
        TaskId taskId,
        TaskState state,
        Source source,
        @Nullable Reason reason,
        String message,
        @Nullable AgentId agentId,
        Instant timestamp,
        @Nullable UUID uuid,
        @Nullable Boolean healthy,
        @Nullable HealthReport check,
        @Nullable Integer exitCode,
        @Nullable ContainerId containerId,
        CheckResults checks,
        Attached attached) {
    /** The label of an update with the task's address on the container network. */
    public static final String ADDRESS_LABEL = "SLIPWAY_ADDRESS";

    /** The label of an update that says that the agent has restarted the task; its value is how often so far. */
    public static final String RESTARTS_LABEL = "SLIPWAY_RESTARTS";

    /** An update without results of other checks, and not of an executor. */
    public TaskStatus(
            TaskId taskId,
            TaskState state,
            Source source,
            @Nullable Reason reason,
            String message,
            @Nullable AgentId agentId,
            Instant timestamp,
            @Nullable UUID uuid,
            @Nullable Boolean healthy,
            @Nullable HealthReport check,
            @Nullable Integer exitCode,
            @Nullable ContainerId containerId) {
        this(
                taskId,
                state,
                source,
                reason,
                message,
                agentId,
                timestamp,
                uuid,
                healthy,
                check,
                exitCode,
                containerId,
                CheckResults.NONE,
                Attached.NONE);
    }

    /**
     * What an executor adds to its updates.
     *
     * @param executor null for a task without one
     */
    public record Attached(@Nullable ExecutorId executor, Bytes data, Map<String, String> labels) {
        /** For a task without an executor. */
        public static final Attached NONE = new Attached(null, Bytes.NONE, Map.of());

        /** Copies the map. */
        public Attached {
            labels = Map.copyOf(labels);
        }
    }

    /** Who created an update. */
    public enum Source {
        SOURCE_MASTER,
        SOURCE_AGENT,
        SOURCE_EXECUTOR
    }

    /** The reason for a state; {@link #number()} is the protobuf number. */
    public enum Reason {
        REASON_COMMAND_EXECUTOR_FAILED(0),
        REASON_EXECUTOR_TERMINATED(1),
        REASON_FRAMEWORK_REMOVED(3),
        REASON_GC_ERROR(4),
        REASON_INVALID_FRAMEWORKID(5),
        REASON_INVALID_OFFERS(6),
        REASON_MASTER_DISCONNECTED(7),
        REASON_CONTAINER_LIMITATION_MEMORY(8),
        REASON_RECONCILIATION(9),
        REASON_AGENT_DISCONNECTED(10),
        REASON_AGENT_REMOVED(11),
        REASON_AGENT_RESTARTED(12),
        REASON_AGENT_UNKNOWN(13),
        REASON_TASK_INVALID(14),
        REASON_TASK_UNAUTHORIZED(15),
        REASON_TASK_UNKNOWN(16),
        REASON_CONTAINER_PREEMPTED(17),
        REASON_RESOURCES_UNKNOWN(18),
        REASON_CONTAINER_LIMITATION(19),
        REASON_CONTAINER_LIMITATION_DISK(20),
        REASON_CONTAINER_LAUNCH_FAILED(21),
        REASON_CONTAINER_UPDATE_FAILED(22),
        REASON_EXECUTOR_REGISTRATION_TIMEOUT(23),
        REASON_EXECUTOR_REREGISTRATION_TIMEOUT(24),
        REASON_TASK_GROUP_INVALID(25),
        REASON_TASK_GROUP_UNAUTHORIZED(26),
        REASON_IO_SWITCHBOARD_EXITED(27),
        REASON_TASK_CHECK_STATUS_UPDATED(28),
        REASON_TASK_HEALTH_CHECK_STATUS_UPDATED(29),
        REASON_TASK_KILLED_DURING_LAUNCH(30),
        REASON_AGENT_REMOVED_BY_OPERATOR(31),
        REASON_AGENT_REREGISTERED(32),
        REASON_MAX_COMPLETION_TIME_REACHED(33),
        REASON_AGENT_DRAINING(34);

        private final int number;

        Reason(int number) {
            this.number = number;
        }

        /** The protobuf number. */
        public int number() {
            return number;
        }
    }

    /** The value of {@link #RESTARTS_LABEL}; 0 if this update is not about a restart. */
    public int restarts() {
        String count = attached.labels().get(RESTARTS_LABEL);
        return count != null && count.matches("[0-9]{1,9}") ? Integer.parseInt(count) : 0;
    }

    /** Its address on the container network; empty without one, and for an executor, which could name any. */
    public String containerAddress() {
        return attached.executor() == null ? attached.labels().getOrDefault(ADDRESS_LABEL, "") : "";
    }

    /** A copy with another state. */
    public TaskStatus withState(TaskState other) {
        return copy(other, reason, message, agentId, uuid, containerId);
    }

    /** A copy with another uuid for acknowledgement. */
    public TaskStatus withUuid(@Nullable UUID other) {
        return copy(state, reason, message, agentId, other, containerId);
    }

    /** An update with only a state and its source. */
    public static TaskStatus of(TaskId taskId, TaskState state, Source source, Instant timestamp) {
        return new TaskStatus(taskId, state, source, null, "", null, timestamp, null, null, null, null, null);
    }

    /** A copy with a reason and a message. */
    public TaskStatus because(@Nullable Reason why, String words) {
        return copy(state, why, words, agentId, uuid, containerId);
    }

    /** A copy with other results and additions. */
    public TaskStatus with(CheckResults results, Attached added) {
        return new TaskStatus(
                taskId,
                state,
                source,
                reason,
                message,
                agentId,
                timestamp,
                uuid,
                healthy,
                check,
                exitCode,
                containerId,
                results,
                added);
    }

    /** A copy with the container. */
    public TaskStatus in(ContainerId container) {
        return copy(state, reason, message, agentId, uuid, container);
    }

    /** A copy with the agent. */
    public TaskStatus on(@Nullable AgentId agent) {
        return copy(state, reason, message, agent, uuid, containerId);
    }

    private TaskStatus copy(
            TaskState state,
            @Nullable Reason reason,
            String message,
            @Nullable AgentId agentId,
            @Nullable UUID uuid,
            @Nullable ContainerId containerId) {
        return new TaskStatus(
                taskId,
                state,
                source,
                reason,
                message,
                agentId,
                timestamp,
                uuid,
                healthy,
                check,
                exitCode,
                containerId,
                checks,
                attached);
    }
}
