package io.slipway.deploy.watch;

import io.slipway.client.App;
import io.slipway.client.Pod;
import io.slipway.client.PodInstance;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Task;
import io.slipway.client.TaskFailure;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.EscapedText;
import io.slipway.runtime.text.Format;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Says how far an app or a pod is, and what keeps it from running.
 *
 * @param now the reference for ages
 */
public record Obstacles(SlipwayClient client, Instant now) {
    /** How many lines of a failed task's output are shown. */
    private static final int ERROR_LINES = 5;

    /** Some programs write very long lines. */
    private static final int LINE_SHOWN = 500;

    /** What keeps an app from running: the reasons why it waits and the last failure. Empty if nothing is known. */
    public List<String> ofApp(String appId) {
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

    /** The cluster's word. The tasks of pods and of jobs have none. */
    public static String stateOf(Task task) {
        return task.json().get("instanceState").text(stateOf(task.state(), task.healthy()));
    }

    /** Why its instances wait; nothing if none does. */
    public List<String> waiting(String appId) {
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

    /** A failure with the last output of its task. */
    public List<String> failure(TaskFailure failure) {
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
        return List.copyOf(lines);
    }

    private static String shortened(String line) {
        return line.length() <= LINE_SHOWN
                ? line
                : line.substring(0, LINE_SHOWN) + "... (" + Format.count(line.length() - LINE_SHOWN, "more character")
                        + ")";
    }

    /** A task state of Mesos, in the words that the cluster has for instances. */
    public static String stateOf(String state, Optional<Boolean> healthy) {
        return switch (state) {
            case "TASK_RUNNING" ->
                healthy.map(is -> is ? "healthy" : "unhealthy").orElse("running");
            case "TASK_STAGING" -> "starting";
            case "TASK_KILLING" -> "stopping";
            default -> state.replaceFirst("^TASK_", "").toLowerCase(Locale.ROOT);
        };
    }

    /** What keeps a pod from running, the most telling first; nothing if all instances run. */
    public static List<String> ofPod(SlipwayClient client, Pod pod) {
        List<String> lines = new ArrayList<>(pod.behind());
        if (pod.running() >= pod.wanted()) {
            return List.copyOf(lines);
        }
        for (PodInstance instance : pod.instanceList()) {
            for (Json container : instance.containers()) {
                String message = container.get("message").text("");
                if (!message.isEmpty() && !instance.status().equals("STABLE")) {
                    lines.add(container.get("name").text("") + ": " + message);
                }
            }
        }
        pod.lastFailure()
                .ifPresent(failure -> lines.add((failure.preempted() ? "" : "the last failure: ") + failure.message()));
        client.queue()
                .find(pod.id())
                .filter(entry -> entry.count() > 0)
                .ifPresent(entry -> WaitReasons.of(entry).forEach(reason -> lines.add("waiting: " + reason)));
        return lines.stream().distinct().map(EscapedText::line).toList();
    }
}
