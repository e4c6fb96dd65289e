package io.slipway.cli.app;

import io.slipway.cli.terminal.Table;
import io.slipway.client.App;
import io.slipway.client.Deployment;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Task;
import io.slipway.client.TaskFailure;
import io.slipway.runtime.text.EscapedText;
import io.slipway.runtime.text.Format;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the state of an app: its tasks, what it waits for, its last failure, and its deployments. */
public final class AppReport {
    /** How many lines of a failed task's output are shown. */
    private static final int ERROR_LINES = 5;

    /** Some programs write very long lines. */
    private static final int LINE_SHOWN = 500;

    private final SlipwayClient client;
    private final Instant now;

    /** @param now the reference for ages */
    public AppReport(SlipwayClient client, Instant now) {
        this.client = client;
        this.now = now;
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
        List<String> lines = new ArrayList<>();
        lines.add(app.id() + ": " + summary(app)
                + app.json()
                        .get("priority")
                        .number()
                        .map(level -> ", priority " + level)
                        .orElse(""));
        if (!app.tasks().isEmpty()) {
            lines.addAll(indented(tasks(app.tasks(), new PortNames(client, List.of(app)), now)));
        }
        lines.addAll(waiting(app.id()));
        lines.addAll(app.behind());
        app.lastFailure().ifPresent(failure -> lines.addAll(failure(failure)));
        return lines;
    }

    /** What keeps an app from running: the reasons why it waits and the last failure. Empty if nothing is known. */
    public List<String> obstacles(String appId) {
        List<String> lines = new ArrayList<>(waiting(appId));
        Optional<App> app = client.apps().find(appId);
        app.ifPresent(found -> lines.addAll(UpdatePlan.obstacles(client, found)));
        app.ifPresent(found -> found.tasks().stream()
                .filter(task -> !task.running() && !task.message().isEmpty())
                .forEach(task -> lines.add(task.id() + " is " + stateOf(task) + ": " + task.message())));
        app.flatMap(App::lastFailure).ifPresent(failure -> lines.addAll(failure(failure)));
        return lines;
    }

    /** The nodes that the deployment of an app or pod on every node did not wait for, with the reasons. */
    public List<String> passedOver(String id, List<String> behind) {
        Stream<String> waiting = client.queue().find(id).stream()
                .flatMap(entry -> WaitReasons.of(entry).stream())
                .map(reason -> "an instance waits: " + reason);
        return Stream.concat(waiting, behind.stream())
                .map(line -> id + ": " + line)
                .toList();
    }

    /** A summary in one line: how many instances run, are healthy, and are starting. */
    public static String summary(App app) {
        StringBuilder text = new StringBuilder();
        if (app.instances() == 0) {
            text.append("stopped (0 instances requested)");
        } else if (app.ended() > 0) {
            text.append(app.ended())
                    .append(" of ")
                    .append(Format.count(app.instances(), "instance"))
                    .append(" ended");
            text.append(app.wanted() > 0 ? ", " + app.running() + " running" : "");
        } else {
            text.append(app.running()).append(" of ").append(Format.count(app.wanted(), "instance"));
            text.append(" running");
            if (app.json().get("everyNode").flag(false)) {
                text.append(
                        app.wanted() == 0 && app.deployments().isEmpty()
                                ? " (no node matches)"
                                : " (one on every node)");
            }
        }
        if (app.hasHealthChecks() && app.running() > 0) {
            text.append(", ").append(app.healthy()).append(" healthy");
        }
        if (app.unhealthy() > 0) {
            text.append(", ").append(app.unhealthy()).append(" unhealthy");
        }
        if (app.staged() > 0) {
            text.append(", ").append(app.staged()).append(" starting");
        }
        return text.append(app.deployments().isEmpty() ? "" : ", deploying").toString();
    }

    /** The tasks as a table. */
    static List<String> tasks(List<Task> tasks, PortNames names, Instant now) {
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
                    stateOf(task),
                    task.host(),
                    names.describe(task),
                    Format.since(from, now),
                    numbered ? task.instanceIndex() + version : detail(task),
                    numbered ? detail(task) : "");
        }
        return table.lines();
    }

    /** The cluster's word. The tasks of pods, of jobs and of older clusters have none. */
    static String stateOf(Task task) {
        return task.json().get("instanceState").text(States.ofTask(task.state(), task.healthy()));
    }

    private static String detail(Task task) {
        if (task.running() && task.healthy().orElse(true)) {
            return "";
        }
        return task.running() ? task.lastHealthFailure() : task.message();
    }

    private List<String> waiting(String appId) {
        return client.queue()
                .find(appId)
                .map(entry -> {
                    List<String> lines = new ArrayList<>();
                    lines.add(Format.count(entry.count(), "instance")
                            + (entry.count() == 1 ? " is waiting" : " are waiting")
                            + (entry.since().isEmpty() ? ":" : " since " + Format.since(entry.since(), now) + ":"));
                    WaitReasons.of(entry).forEach(reason -> lines.add("  " + reason));
                    return lines;
                })
                .orElse(new ArrayList<>());
    }

    private List<String> failure(TaskFailure failure) {
        if (failure.preempted()) {
            return List.of(
                    "Last preemption, " + Format.since(failure.timestamp(), now) + " ago on " + failure.host() + ": "
                            + failure.message(),
                    "  task " + failure.taskId());
        }
        List<String> lines = new ArrayList<>();
        lines.add("Last failure, " + Format.since(failure.timestamp(), now) + " ago on " + failure.host() + ": "
                + (failure.message().isEmpty() ? failure.state() : failure.message()));
        lines.add("  task " + failure.taskId()
                + failure.exitCode().map(code -> ", exit code " + code).orElse(""));
        for (LastOutput output : LastOutput.of(client, failure.agentId(), failure.taskId(), ERROR_LINES)) {
            if (output.file().equals("stdout")) {
                lines.add("  stdout:");
            }
            output.lines().forEach(line -> lines.add("  | " + shortened(EscapedText.output(line))));
        }
        return lines;
    }

    private static String shortened(String line) {
        return line.length() <= LINE_SHOWN
                ? line
                : line.substring(0, LINE_SHOWN) + "... (" + Format.count(line.length() - LINE_SHOWN, "more character")
                        + ")";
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
