package io.slipway.cli.app;

import io.slipway.cli.command.CommandException;
import io.slipway.client.Task;
import java.util.function.Predicate;
import picocli.CommandLine.Option;

/** The options that choose among the tasks of an app, a pod or a job. */
public final class TaskChoice {
    @Option(
            names = {"--task", "--instance"},
            paramLabel = "TASK",
            description = "The number of an instance, the id of a job's run, or the beginning of a task's id.")
    private String task = "";

    @Option(
            names = {"-c", "--container"},
            paramLabel = "NAME",
            description = "The container of a pod.")
    private String container = "";

    /** The first chosen task that runs. */
    public Task running(Workload workload) {
        return first(workload, Task::running, "is running");
    }

    /** The first chosen task that has a node, also one that is starting. */
    Task placed(Workload workload) {
        return first(workload, one -> !one.agentId().isEmpty(), "is on a node");
    }

    private Task first(Workload workload, Predicate<Task> usable, String state) {
        Predicate<String> chosen = of(workload);
        return workload.tasks().stream()
                .filter(one -> usable.test(one) && chosen.test(one.id()))
                .findFirst()
                .orElseThrow(() -> new CommandException("no task" + quoted() + " of " + workload.id() + " " + state
                        + "; 'slipway " + workload.noun() + " tasks " + workload.id() + "' lists its tasks."));
    }

    /** Tests the ids of tasks. */
    Predicate<String> of(Workload workload) {
        if (workload instanceof PodWorkload pod && !container.isEmpty()) {
            pod.requireContainer(container);
        } else if (!container.isEmpty()) {
            throw CommandException.usage(workload.id() + " is no pod, so it has no container to choose.");
        }
        String start = workload.taskIdStart(task);
        return id -> id.startsWith(start)
                && (container.isEmpty() || id.replaceFirst("\\.\\d+$", "").endsWith("." + container));
    }

    String task() {
        return task;
    }

    String container() {
        return container;
    }

    void chooseContainer(String name) {
        container = name;
    }

    /** For messages; with a space in front unless it is empty. */
    String quoted() {
        return task.isEmpty() ? "" : " '" + task + "'";
    }
}
