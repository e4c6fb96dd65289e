package io.slipway.cli.app;

import io.slipway.cli.terminal.Table;
import io.slipway.client.App;
import io.slipway.client.Deployment;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Task;
import io.slipway.deploy.watch.Obstacles;
import io.slipway.runtime.text.Format;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Describes the state of an app: its tasks, what it waits for, its last failure, and its deployments. */
public final class AppReport {

    private final SlipwayClient client;
    private final Instant now;
    private final int width;

    /**
     * @param now the reference for ages
     * @param width the room for tables
     */
    public AppReport(SlipwayClient client, Instant now, int width) {
        this.client = client;
        this.now = now;
        this.width = width;
    }

    /** The complete report. */
    public List<String> lines(App app) {
        List<String> lines = withoutDeployments(app);
        for (String id : app.deployments()) {
            client.deployments().find(id).ifPresent(deployment -> {
                lines.add(deployment(deployment));
                if (deployment.awaitsReadiness()) { // the table of tasks does not show that
                    lines.addAll(indented(deployment.reasons()));
                }
            });
        }
        return lines;
    }

    /** The report for a reader who sees the deployment already. */
    public List<String> withoutDeployments(App app) {
        Obstacles obstacles = new Obstacles(client, now);
        List<String> lines = new ArrayList<>();
        lines.add(app.id() + ": " + Obstacles.summary(app)
                + app.json()
                        .get("priority")
                        .number()
                        .map(level -> ", priority " + level)
                        .orElse(""));
        if (!app.tasks().isEmpty()) {
            lines.addAll(indented(
                    tasks(app.tasks(), new PortNames(client, List.of(app)), now).lines(width - 2)));
        }
        lines.addAll(obstacles.waiting(app.id()));
        lines.addAll(app.behind());
        app.lastFailure().ifPresent(failure -> lines.addAll(obstacles.failure(failure)));
        return lines;
    }

    /** The tasks as a table. */
    static Table tasks(List<Task> tasks, PortNames names, Instant now) {
        boolean numbered = tasks.stream()
                .noneMatch(task -> task.json().get("instanceIndex").isMissing());
        Table table = new Table("TASK", "STATE", "HOST", "PORTS", "AGE", numbered ? "INSTANCE" : "", "");
        Set<String> changing =
                tasks.stream().filter(names::isOutdated).map(Task::appId).collect(Collectors.toSet());
        for (Task task : tasks) {
            String from = task.startedAt().isEmpty() ? task.stagedAt() : task.startedAt();
            String version = !changing.contains(task.appId()) ? "" : names.isOutdated(task) ? " (old)" : " (new)";
            table.row(
                    task.id(),
                    Obstacles.stateOf(task),
                    task.host(),
                    names.describe(task),
                    Format.since(from, now),
                    numbered ? task.instanceIndex() + version : detail(task),
                    numbered ? detail(task) : "");
        }
        return table;
    }

    private static String detail(Task task) {
        if (task.running()
                && task.healthy().isEmpty()
                && Obstacles.stateOf(task).equals("starting")) {
            return task.message(); // why its health check does not pass yet
        } else if (task.running() && task.healthy().orElse(true)) {
            return "";
        }
        return task.running() ? task.lastHealthFailure() : task.message();
    }

    private static String deployment(Deployment deployment) {
        String actions = String.join(
                ", ",
                deployment.currentActions().stream()
                        .map(action -> action.action() + " " + action.app())
                        .toList());
        return "Deployment " + deployment.id() + ", step " + deployment.currentStep() + " of " + deployment.totalSteps()
                + (actions.isEmpty() ? "" : ": " + actions);
    }

    private static List<String> indented(List<String> lines) {
        return lines.stream().map(line -> "  " + line).toList();
    }
}
