package io.slipway.cli.forward;

import io.slipway.cli.app.Apps;
import io.slipway.cli.command.CommandException;
import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.client.Pod;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Task;
import io.slipway.client.json.Json;
import java.util.Comparator;
import java.util.stream.Stream;

/** A running task of an app, a pod or a job. */
record RunningTask(String agentId, String id) {
    /** @param prefix of the task's id; may be empty */
    static RunningTask of(SlipwayClient client, String name, String prefix) {
        return client.apps()
                .find(name)
                .map(RunningTask::ofApp)
                .or(() -> client.pods().find(name).map(pod -> ofPod(client, pod)))
                .orElseGet(() -> ofJob(client, name))
                .filter(task -> task.id().startsWith(prefix))
                .findFirst()
                .orElseThrow(() -> new CommandException(
                        "no task" + (prefix.isEmpty() ? "" : " '" + prefix + "'") + " of " + name + " is running."));
    }

    private static Stream<RunningTask> ofApp(App app) {
        return app.tasks().stream()
                .filter(Task::running)
                .sorted(Comparator.comparingInt(Task::instanceIndex))
                .map(task -> new RunningTask(task.agentId(), task.id()));
    }

    /** The id of a task is that of its instance, the name of its container and a number; only agents tell it. */
    private static Stream<RunningTask> ofPod(SlipwayClient client, Pod pod) {
        return pod.instanceList().stream()
                .flatMap(instance -> instance.containers().stream()
                        .filter(RunningTask::runs)
                        .map(container ->
                                instance.id() + "." + container.get("name").text("") + ".")
                        .flatMap(start -> client.nodes().taskIds(instance.agentId()).stream()
                                .filter(task -> task.startsWith(start))
                                .max(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
                                .stream())
                        .map(task -> new RunningTask(instance.agentId(), task)));
    }

    private static Stream<RunningTask> ofJob(SlipwayClient client, String name) {
        try {
            return client.jobs().get(name.replaceFirst("^/", "").replace('/', '.')).activeRuns().stream()
                    .flatMap(run -> run.tasks().stream())
                    .filter(RunningTask::runs)
                    .map(task -> new RunningTask(
                            task.get("agentId").text(""), task.get("id").text("")));
        } catch (ClientException e) {
            throw e.status() == 404 ? Apps.unknown(client, name) : e;
        }
    }

    private static boolean runs(Json task) {
        return task.get("status").text("").equals("TASK_RUNNING");
    }
}
