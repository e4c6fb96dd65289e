package io.slipway.simulation;

import io.slipway.mesosapi.TaskId;
import io.slipway.scheduler.instance.InstanceId;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Checks that running tasks are only killed for a reason: because users scaled in, or because tasks of the same app
 * were lost with their agents, since those are replaced and one of the two is killed when the agent returns.
 */
final class KillBudget {
    private final Map<String, Integer> allowed = new HashMap<>();
    private Consumer<TaskId> watcher = task -> {};
    private int killed;

    /** Allows to kill this number of tasks of an app. */
    void allow(String app, int tasks) {
        allowed.merge(app, tasks, Integer::sum);
    }

    /** Allows to kill one more task of this task's app. */
    void allowOneLike(TaskId task) {
        allow(app(task), 1);
    }

    /** Calls this for each running task that is killed. */
    void watch(Consumer<TaskId> observer) {
        watcher = watcher.andThen(observer);
    }

    /** Reports that a running task was killed. */
    void killed(TaskId task) {
        killed++;
        watcher.accept(task);
        int left = allowed.merge(app(task), -1, Integer::sum);
        if (left < 0) {
            throw new AssertionError("task " + task + " was running and was killed without a reason");
        }
    }

    /** The number of killed tasks. */
    int killed() {
        return killed;
    }

    private static String app(TaskId task) {
        return InstanceId.ofTask(task)
                .map(ref -> ref.instance().app().toString())
                .orElse(task.value());
    }
}
