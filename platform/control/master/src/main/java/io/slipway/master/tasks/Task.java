package io.slipway.master.tasks;

import io.slipway.allocator.Holder;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.KillPolicy;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.mesosapi.agent.TaskNetworks;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A task as known to the master. Immutable.
 *
 * @param state its latest state; may be newer than the last one sent to its framework
 * @param lastSent the last status update sent to its framework; null if there was none
 * @param statuses the status updates so far, one for each state and health, oldest first
 * @param kill set if it was killed
 */
public record Task(
        FrameworkId frameworkId,
        TaskInfo info,
        TaskState state,
        @Nullable TaskStatus lastSent,
        List<TaskStatus> statuses,
        @Nullable Kill kill) {
    private static final int STATUSES_MAX = 20;

    /** A kill, which each new session of the agent gets until the task has ended. */
    public record Kill(@Nullable KillPolicy policy) {}

    /** Copies the list. */
    public Task {
        statuses = List.copyOf(statuses);
    }

    /** Creates a task that is about to be launched. */
    public static Task staging(FrameworkId frameworkId, TaskInfo info) {
        return new Task(frameworkId, info, TaskState.TASK_STAGING, null, List.of(), null);
    }

    /** Creates a task that an agent reported. */
    public static Task found(FrameworkId frameworkId, TaskInfo info, TaskStatus latest) {
        return new Task(frameworkId, info, latest.state(), null, List.of(latest), null);
    }

    public TaskId id() {
        return info.taskId();
    }

    public AgentId agentId() {
        return info.agentId();
    }

    /** The framework and role that its resources are charged to. */
    public Holder holder() {
        return new Holder(frameworkId.value(), info.role());
    }

    /** The last state sent to its framework; the latest state if there was none. */
    public TaskState lastSentState() {
        return lastSent == null ? state : lastSent.state();
    }

    /** Whether its last status update is terminal and has this {@code uuid}. */
    public boolean isEndedBy(UUID uuid) {
        return lastSent != null && lastSent.state().terminal() && uuid.equals(lastSent.uuid());
    }

    /** Returns the task after a status update was forwarded. An ended task remains ended. */
    public Task reported(TaskStatus status, TaskState latest) {
        return new Task(frameworkId, info, state.terminal() ? state : latest, status, with(status), kill);
    }

    /** Returns the task in the state that its agent reported when it reregistered. An ended task remains ended. */
    public Task seen(TaskStatus latest) {
        return new Task(frameworkId, info, state.terminal() ? state : latest.state(), lastSent, with(latest), kill);
    }

    /** Returns the task after the master changed its state. */
    public Task moved(TaskStatus status) {
        return new Task(frameworkId, info, status.state(), status, with(status), kill);
    }

    /** Returns the task with this kill. */
    public Task withKill(Kill newKill) {
        return new Task(frameworkId, info, state, lastSent, statuses, newKill);
    }

    private List<TaskStatus> with(TaskStatus status) {
        List<TaskStatus> all = new ArrayList<>(statuses);
        int last = all.size() - 1;
        if (last >= 0
                && all.get(last).state() == status.state()
                && java.util.Objects.equals(all.get(last).healthy(), status.healthy())) {
            all.set(last, status);
        } else {
            all.add(status);
        }
        return all.size() > STATUSES_MAX ? all.subList(1, all.size()) : all;
    }

    /** Returns its address on the container network; empty without one. */
    public String address() {
        return statuses.stream()
                .flatMap(status -> Stream.ofNullable(status.attached().labels().get(TaskNetworks.ADDRESS_LABEL)))
                .reduce("", (earlier, later) -> later);
    }
}
