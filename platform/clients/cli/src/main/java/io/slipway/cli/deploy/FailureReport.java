package io.slipway.cli.deploy;

import io.slipway.cli.app.LastOutput;
import io.slipway.client.App;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Task;
import io.slipway.client.TaskFailure;
import io.slipway.client.json.Json;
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

    /**
     * A task that failed or is not healthy.
     *
     * @param reason the reason
     * @param host its node
     * @param outputs its last output
     */
    record FailedTask(String task, String reason, String host, List<LastOutput> outputs) {
        /** Copies the list. */
        FailedTask {
            outputs = List.copyOf(outputs);
        }

        Json json() {
            LastOutput first = outputs.isEmpty() ? new LastOutput("stderr", List.of()) : outputs.get(0);
            return Json.object()
                    .with("task", task)
                    .with("why", reason)
                    .with("host", host)
                    .with("file", first.file())
                    .with("lines", Json.texts(first.lines()))
                    .with(
                            "outputs",
                            Json.array(outputs.stream().map(FailedTask::json).toList()));
        }

        private static Json json(LastOutput output) {
            return Json.object().with("file", output.file()).with("lines", Json.texts(output.lines()));
        }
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
