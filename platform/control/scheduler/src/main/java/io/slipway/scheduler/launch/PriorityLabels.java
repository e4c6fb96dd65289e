package io.slipway.scheduler.launch;

import io.slipway.marathonapi.DrainLabels;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskPriority;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;

/** Passes on to tasks what decides when the master ends them: the priority, and running on every node. */
final class PriorityLabels {
    /** The time to record that a task has to go, and for proxies to finish its requests. */
    private static final Duration NOTICE = Duration.ofSeconds(5);

    private PriorityLabels() {}

    /** The labels of a task. Only the definition's field gives it a priority, never one of its {@code own} labels. */
    static Map<String, String> of(RunSpec app, Map<String, String> own) {
        Map<String, String> labels = withPriority(app, own);
        if (!app.scheduling().everyNode()) {
            return labels;
        }
        Map<String, String> marked = new HashMap<>(labels);
        marked.put(TaskInfo.EVERY_NODE_LABEL, "true");
        return Map.copyOf(marked);
    }

    private static Map<String, String> withPriority(RunSpec app, Map<String, String> own) {
        OptionalInt priority = app.scheduling().priority();
        if (priority.isEmpty() && !own.containsKey(TaskPriority.LABEL)) {
            return own;
        }
        Duration notice = NOTICE.plus(
                        DrainLabels.seconds(app, DrainLabels.DELAY).orElse(Duration.ZERO))
                .plus(DrainLabels.seconds(app, DrainLabels.TIMEOUT).orElse(Duration.ZERO));
        Map<String, String> labels = new HashMap<>(own);
        labels.remove(TaskPriority.LABEL);
        priority.ifPresent(
                level -> labels.putAll(new TaskPriority(level, app.id().toString(), notice).labels()));
        return Map.copyOf(labels);
    }
}
