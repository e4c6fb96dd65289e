package io.slipway.jobs.decision;

import io.slipway.jobs.state.Attempt;
import io.slipway.jobs.state.JobsState;
import io.slipway.jobs.state.Run;
import io.slipway.mesosapi.TaskId;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The ids of tasks: job, run and the number of the attempt, such as {@code reports.daily_nightly-202606010230.1}. A
 * launch that is repeated after a failover has the same id, so it never runs twice.
 */
final class TaskIds {
    static final Pattern FORM = Pattern.compile("([^_]+)_([^_.]+)\\.(\\d+)");

    private TaskIds() {}

    /** The id of the next task of {@code run}. */
    static TaskId next(Run run) {
        int number = 1;
        if (!run.attempts().isEmpty()) {
            Attempt last = run.attempts().get(run.attempts().size() - 1);
            String id = last.taskId().value();
            number += Integer.parseInt(id.substring(id.lastIndexOf('.') + 1));
        }
        return new TaskId(run.job() + "_" + run.id() + "." + number);
    }

    /** The active run whose latest task this is, if that has not ended. */
    static Optional<Run> run(JobsState state, TaskId task) {
        Matcher matcher = FORM.matcher(task.value());
        return !matcher.matches()
                ? Optional.empty()
                : Optional.ofNullable(state.jobs().get(matcher.group(1)))
                        .flatMap(entry -> Optional.ofNullable(entry.runs().get(matcher.group(2))))
                        .filter(run -> run.task()
                                .filter(last -> last.taskId().equals(task))
                                .isPresent());
    }
}
