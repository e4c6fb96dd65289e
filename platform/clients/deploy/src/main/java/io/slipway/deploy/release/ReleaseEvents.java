package io.slipway.deploy.release;

import io.slipway.client.App;
import io.slipway.client.Node;
import io.slipway.client.QueueEntry;
import io.slipway.client.Task;
import io.slipway.client.TaskFailure;
import io.slipway.deploy.watch.WaitReasons;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reports what has changed since the last poll, one line for each change of an instance. Progress that only counts up,
 * such as that of a download, is reported once. Does no IO. Not thread-safe.
 */
final class ReleaseEvents {
    /** Every start waits for an offer; only longer waits are reported. */
    private static final int LOOKS_BEFORE_REPORT = 4;

    private final boolean several;
    private final Map<String, Seen> tasks = new LinkedHashMap<>();
    private final Map<String, Integer> looksWaiting = new HashMap<>();
    private final Set<String> reported = new HashSet<>();
    private boolean waitingReported;

    /** @param several whether lines need the id of the app */
    ReleaseEvents(boolean several) {
        this.several = several;
    }

    private record Seen(String name, String state, boolean current) {}

    /** Sets the initial state, which is not reported. */
    void begin(ReleaseState state) {
        for (App app : state.apps()) {
            app.tasks().forEach(task -> tasks.put(task.id(), seen(app, task)));
        }
        state.failures().forEach(failure -> reported.add(failure.taskId()));
    }

    /** Why nodes get no tasks, for waiting apps: the scheduler only knows that there are no offers. */
    List<String> nodeEvents(List<Node> nodes) {
        return nodes.stream()
                .filter(node -> !node.notOffered().isEmpty())
                .map(node -> node.hostname() + " gets no new tasks: " + node.notOffered())
                .filter(line -> reported.add(line.replaceAll("[0-9]+", "#")))
                .toList();
    }

    /**
     * The new events.
     *
     * @param failureFilter selects the failures to report
     */
    List<String> newEvents(ReleaseState state, FailureFilter failureFilter) {
        List<String> lines = new ArrayList<>();
        waitingReported = false;
        Set<String> present = new HashSet<>();
        for (App app : state.apps()) {
            for (Task task : app.tasks()) {
                present.add(task.id());
                Seen now = seen(app, task);
                Seen before = tasks.put(task.id(), now);
                boolean events = before == null || !before.state.equals(now.state);
                if (events && !now.state.isEmpty()) {
                    lines.add(now.name + " " + now.state + (now.current ? "" : " (previous version)"));
                }
            }
        }
        state.failures().stream()
                .filter(failure -> failureFilter.isSince(failure) && reported.add(failure.taskId()))
                .forEach(failure -> lines.add(failed(failure)));
        tasks.entrySet().removeIf(entry -> {
            if (present.contains(entry.getKey())) {
                return false;
            }
            if (!entry.getValue().current) {
                lines.add(entry.getValue().name + " has stopped (previous version)");
            }
            return true;
        });
        state.waiting().forEach(entry -> waiting(entry, lines));
        return lines;
    }

    /** Whether the last call of {@link #newEvents} reported why instances wait. */
    boolean isWaiting() {
        return waitingReported;
    }

    private Seen seen(App app, Task task) {
        String name = (several ? app.id() + " " : "") + "instance " + task.instanceIndex();
        return new Seen(name, state(app, task), ReleaseState.isCurrent(app, task));
    }

    private static String state(App app, Task task) {
        return switch (task.state()) {
            case "TASK_STAGING", "TASK_STARTING" -> "is starting on " + task.host() + activity(task.message());
            case "TASK_RUNNING" -> running(app, task);
            case "TASK_KILLING" -> "is stopping";
            case "TASK_UNREACHABLE" -> "is unreachable: " + task.host() + " does not respond";
            default -> "";
        };
    }

    /** What a starting task does, without its progress. */
    static String activity(String message) {
        int colon = message.indexOf(": ");
        return colon <= 0 ? "" : ", " + message.substring(0, colon);
    }

    private static String running(App app, Task task) {
        String where = "is running on " + task.host()
                + (task.ports().isEmpty() ? "" : ":" + task.ports().get(0));
        if (!app.hasHealthChecks()) {
            return where;
        }
        return task.healthy()
                .map(healthy -> healthy ? "is healthy" : "fails its health check: " + task.lastHealthFailure())
                .orElse(task.message().isEmpty() ? where : where + ", " + task.message());
    }

    private String failed(TaskFailure failure) {
        Seen seen = tasks.get(failure.taskId());
        String name = seen == null ? "task " + failure.taskId() : seen.name;
        return name + " failed on " + failure.host() + ": " + reason(failure);
    }

    /** The reason for a failure. */
    static String reason(TaskFailure failure) {
        return failure.message().isEmpty() ? failure.state() : failure.message();
    }

    private void waiting(QueueEntry entry, List<String> lines) {
        int looks = entry.count() == 0 ? 0 : looksWaiting.merge(entry.appId(), 1, Integer::sum);
        if (looks == 0) {
            looksWaiting.remove(entry.appId());
        }
        if (looks < LOOKS_BEFORE_REPORT) {
            return;
        }
        for (String reason : WaitReasons.of(entry)) {
            if (reported.add(entry.appId() + reason.replaceAll("[0-9]+", "#"))) {
                lines.add((several ? entry.appId() + " " : "") + "waiting: " + reason);
                waitingReported = true;
            }
        }
    }
}
