package io.slipway.mesosapi;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How a task takes part in preemption. It is written as labels, so every framework can set it, and agents keep it for
 * the next master.
 *
 * @param level from 0 to {@link #MAX}; only work of a higher level preempts the task
 * @param workload what the task belongs to, as in {@link Demand#workload}
 * @param notice the time that its framework gets to stop the task, before the master does
 */
public record TaskPriority(int level, String workload, Duration notice) {
    /** The label with the level. A task without it is never preempted. */
    public static final String LABEL = "SLIPWAY_PRIORITY";

    /** The label with the workload; the default is the task's name. */
    public static final String WORKLOAD_LABEL = "SLIPWAY_PRIORITY_WORKLOAD";

    /** The label with the notice in seconds; the default is 0. */
    public static final String NOTICE_LABEL = "SLIPWAY_PREEMPTION_NOTICE";

    /** The highest level. */
    public static final int MAX = 1000;

    /** The longest notice, and the longest grace period of a preempted task. */
    public static final Duration WAIT_MAX = Duration.ofMinutes(2);

    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");

    /** Shortens the notice to {@link #WAIT_MAX}. */
    public TaskPriority {
        notice = notice.compareTo(WAIT_MAX) > 0 ? WAIT_MAX : notice;
    }

    /** Empty for a task without a priority, or with a {@link #problem}. */
    public static Optional<TaskPriority> of(TaskInfo task) {
        Map<String, String> labels = task.labels();
        String level = labels.get(LABEL);
        if (level == null || problem(labels) != null) {
            return Optional.empty();
        }
        return Optional.of(new TaskPriority(
                Integer.parseInt(level),
                labels.getOrDefault(WORKLOAD_LABEL, task.name()),
                Duration.ofSeconds(Long.parseLong(labels.getOrDefault(NOTICE_LABEL, "0")))));
    }

    /** What is wrong with the labels of a task; null if nothing is. */
    public static @Nullable String problem(Map<String, String> labels) {
        String level = labels.get(LABEL);
        if (level == null) {
            return null;
        }
        if (!NUMBER.matcher(level).matches() || Integer.parseInt(level) > MAX) {
            return "Label " + LABEL + " is '" + level + "'; expected a whole number from 0 to " + MAX;
        }
        String notice = labels.getOrDefault(NOTICE_LABEL, "0");
        return NUMBER.matcher(notice).matches()
                ? null
                : "Label " + NOTICE_LABEL + " is '" + notice + "'; expected whole seconds";
    }

    /** The labels to add to a task. */
    public Map<String, String> labels() {
        return Map.of(
                LABEL,
                String.valueOf(level),
                WORKLOAD_LABEL,
                workload,
                NOTICE_LABEL,
                String.valueOf(notice.toSeconds()));
    }
}
