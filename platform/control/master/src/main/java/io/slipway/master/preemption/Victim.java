package io.slipway.master.preemption;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskId;
import io.slipway.resources.Resources;
import java.time.Duration;
import java.util.List;

/**
 * A task, or a group of tasks, that could be preempted.
 *
 * @param working for how long it has done work that would be lost
 */
public record Victim(
        FrameworkId framework,
        AgentId agent,
        List<TaskId> tasks,
        String workload,
        String role,
        int priority,
        Resources resources,
        Activity activity,
        Duration working) {
    /** Copies the list. */
    public Victim {
        tasks = List.copyOf(tasks);
    }

    /** What it does. */
    public enum Activity {
        /** It is being stopped anyway, so it only has to be waited for. */
        LEAVING,
        IDLE,
        BUSY
    }

    Cost cost() {
        return switch (activity) {
            case LEAVING -> new Cost(-1, 0, 0, 0);
            case IDLE -> new Cost(priority, 0, 1, resources.milli(Resources.CPUS));
            case BUSY -> new Cost(priority, 1, 1, (1 + working.toSeconds()) * resources.milli(Resources.CPUS));
        };
    }
}
