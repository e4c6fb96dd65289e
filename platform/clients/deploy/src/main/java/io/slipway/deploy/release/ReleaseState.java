package io.slipway.deploy.release;

import io.slipway.client.App;
import io.slipway.client.QueueEntry;
import io.slipway.client.Task;
import io.slipway.client.TaskFailure;
import io.slipway.definitions.comparison.VersionHistory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The state of a release at one poll.
 *
 * @param apps the existing apps of the release, with their tasks
 * @param waiting what their instances are waiting for
 */
record ReleaseState(List<App> apps, List<QueueEntry> waiting) {
    /** Copies the lists. */
    ReleaseState {
        apps = List.copyOf(apps);
        waiting = List.copyOf(waiting);
    }

    /** Whether a task runs the current configuration of the app. The number of instances does not matter. */
    static boolean isCurrent(App app, Task task) {
        return isCurrent(app, task.version());
    }

    private static boolean isCurrent(App app, String version) {
        String since = VersionHistory.configuredAt(app.json());
        return since.isEmpty() || version.isEmpty() || !Instant.parse(version).isBefore(Instant.parse(since));
    }

    /** The failures of tasks of the current version, each once. If tasks fail quickly, some may be missing. */
    List<TaskFailure> failures() {
        List<TaskFailure> failures = new ArrayList<>();
        for (App app : apps) {
            Stream.concat(
                            app.lastFailure().stream(),
                            app.tasks().stream().flatMap(task -> task.lastFailures().stream()))
                    .filter(failure -> !failure.preempted())
                    .filter(failure ->
                            isCurrent(app, failure.json().get("version").text("")))
                    .filter(failure ->
                            failures.stream().noneMatch(known -> known.taskId().equals(failure.taskId())))
                    .forEach(failures::add);
        }
        return failures;
    }
}
