package io.slipway.universe.framework;

import io.slipway.mesosapi.TaskPriority;
import io.slipway.runtime.config.Problems;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How tasks share the cluster with other work.
 *
 * @param priority null if they neither preempt nor are preempted
 * @param revocable whether they run on lent resources
 * @param notice the time to hand their work over before they are preempted
 */
public record Sharing(@Nullable Integer priority, boolean revocable, Duration notice) {
    /** Without a priority, on booked resources. */
    public static final Sharing NONE = new Sharing(null, false, Duration.ofSeconds(30));

    /** The default of the packages' option, which has to be a number. */
    private static final String NO_PRIORITY = "-1";

    /**
     * Reads the defaults of a service: {@code TASKS_PRIORITY}, {@code TASKS_REVOCABLE}, {@code TASKS_NOTICE_SECONDS}.
     */
    static Sharing of(Environment environment, Problems problems) {
        String level = environment.text("TASKS_PRIORITY", "");
        try {
            return NONE.with(
                            level.equals(NO_PRIORITY) ? null : priority("TASKS_PRIORITY", level),
                            revocable("TASKS_REVOCABLE", environment.text("TASKS_REVOCABLE", "")))
                    .withNotice("TASKS_NOTICE_SECONDS", environment.text("TASKS_NOTICE_SECONDS", ""));
        } catch (IllegalArgumentException e) {
            problems.add(String.valueOf(e.getMessage()));
            return NONE;
        }
    }

    /** A copy with the values that are not null. */
    public Sharing with(@Nullable Integer level, @Nullable Boolean borrows) {
        return new Sharing(level == null ? priority : level, borrows == null ? revocable : borrows, notice);
    }

    /**
     * A copy with this notice, unless it is empty.
     *
     * @throws IllegalArgumentException if the setting is invalid
     */
    public Sharing withNotice(String setting, String seconds) {
        return seconds.isEmpty()
                ? this
                : new Sharing(
                        priority,
                        revocable,
                        Duration.ofSeconds(number(setting, seconds, TaskPriority.WAIT_MAX.toSeconds())));
    }

    /**
     * Reads a priority; null for an empty text.
     *
     * @throws IllegalArgumentException if the setting is invalid
     */
    public static @Nullable Integer priority(String setting, String text) {
        return text.isEmpty() ? null : number(setting, text, TaskPriority.MAX);
    }

    /**
     * Reads whether tasks borrow; null for an empty text.
     *
     * @throws IllegalArgumentException if the setting is invalid
     */
    public static @Nullable Boolean revocable(String setting, String text) {
        if (!text.matches("(?i)true|false|")) {
            throw new IllegalArgumentException(setting + " is '" + text + "', expected true or false");
        }
        return text.isEmpty() ? null : Boolean.valueOf(text);
    }

    private static int number(String setting, String text, long max) {
        if (!text.matches("[0-9]{1,9}") || Integer.parseInt(text) > max) {
            throw new IllegalArgumentException(
                    setting + " is '" + text + "', expected a whole number from 0 to " + max);
        }
        return Integer.parseInt(text);
    }

    /** Whether the tasks take part in preemption. Borrowers do not: they are evicted by their agent. */
    public boolean preempts() {
        return priority != null && !revocable;
    }

    /** Sorts the highest priority first, and none last. */
    public int order() {
        return priority == null ? 1 : -priority;
    }
}
