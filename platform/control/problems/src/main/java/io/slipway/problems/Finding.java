package io.slipway.problems;

import io.slipway.runtime.health.Problem;
import java.time.Duration;
import java.util.List;

/**
 * A problem as one check finds it.
 *
 * @param source what was checked, such as {@code jobs} or {@code agent 10.0.0.5}
 * @param delay for how long all checks must find it before it is listed
 * @param nodes those whose own problems would explain it
 * @param users the apps and pods that cannot start while it lasts
 */
record Finding(Problem problem, String source, Duration delay, List<String> nodes, List<String> users) {
    private static final int CAUSE_MAX = 1000;

    /** Causes quote the messages of tasks, which can be long and have several lines. */
    Finding {
        String cause = problem.cause();
        String start = cause.length() > CAUSE_MAX ? cause.substring(0, CAUSE_MAX) + "..." : cause;
        problem = problem.withCause(start.replace('\n', ' ').replace('\r', ' ').strip());
    }

    Finding(Problem problem, String source, Duration delay) {
        this(problem, source, delay, List.of(), List.of());
    }

    Finding with(Problem other) {
        return new Finding(other, source, delay, nodes, users);
    }

    Finding after(Duration other) {
        return new Finding(problem, source, other, nodes, users);
    }

    Finding on(List<String> others) {
        return new Finding(problem, source, delay, others, users);
    }

    Finding blocking(List<String> apps) {
        return new Finding(problem, source, delay, nodes, apps);
    }
}
