package io.slipway.deploy.release;

import io.slipway.client.App;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Task;
import io.slipway.client.TaskFailure;
import io.slipway.deploy.ReleaseResult.FailedTask;
import io.slipway.deploy.watch.LastOutput;
import java.util.ArrayList;
import java.util.List;

/** Finds the instances that made a release fail, and their last output. */
final class FailureReport {
    private static final int LINES = 20;
    private static final int CULPRITS_MAX = 3;

    private final SlipwayClient client;

    FailureReport(SlipwayClient client) {
        this.client = client;
    }

    /** The latest failures; if there are none, the tasks that are not healthy. */
    List<FailedTask> failedTasks(List<TaskFailure> failures, ReleaseState last) {
        List<FailedTask> failedTasks = new ArrayList<>();
        for (TaskFailure failure : failures.subList(Math.max(0, failures.size() - CULPRITS_MAX), failures.size())) {
            failedTasks.add(
                    failedTask(failure.taskId(), ReleaseEvents.reason(failure), failure.host(), failure.agentId()));
        }
        for (App app : failedTasks.isEmpty() ? last.apps() : List.<App>of()) {
            app.tasks().stream()
                    .filter(task -> ReleaseState.isCurrent(app, task) && !isHealthy(app, task))
                    .limit(CULPRITS_MAX)
                    .forEach(task -> failedTasks.add(failedTask(task.id(), reason(task), task.host(), task.agentId())));
        }
        return failedTasks;
    }

    private static boolean isHealthy(App app, Task task) {
        return task.running() && (!app.hasHealthChecks() || task.healthy().orElse(false));
    }

    private static String reason(Task task) {
        if (!task.running()) {
            return "it is still " + task.state() + (task.message().isEmpty() ? "" : ": " + task.message());
        }
        return "it is not healthy" + (task.lastHealthFailure().isEmpty() ? "" : ": " + task.lastHealthFailure());
    }

    private FailedTask failedTask(String task, String reason, String host, String agent) {
        return new FailedTask(task, reason, host, LastOutput.of(client, agent, task, LINES));
    }
}
