package io.slipway.problems;

import io.slipway.mesosapi.TaskId;
import io.slipway.scheduler.instance.InstanceId;
import java.util.Optional;

/** Reads the ids of tasks that nodes and load balancers report. */
final class TaskOwners {
    private TaskOwners() {}

    /** The app or pod of a task; empty for tasks of other frameworks, and for text that is no task's id. */
    static Optional<String> app(String task) {
        try {
            return InstanceId.ofTask(new TaskId(task))
                    .map(found -> found.instance().app().toString());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
