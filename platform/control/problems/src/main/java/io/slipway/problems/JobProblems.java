package io.slipway.problems;

import io.slipway.jobs.state.Attempt;
import io.slipway.jobs.state.JobEntry;
import io.slipway.jobs.state.Run;
import io.slipway.runtime.codes.FixedWording;
import io.slipway.runtime.health.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds jobs that have failed since their last success, and runs that find no room.
 *
 * @param waitReason why a run is not launched; empty if that is not known
 */
record JobProblems(Function<Run, String> waitReason, Instant now) {
    static final String SOURCE = "jobs";

    private static final int ATTEMPTS = 3;
    private static final Duration WAITING = Duration.ofMinutes(5);

    Stream<Finding> find(JobEntry job) {
        String path = "/" + job.job().id().replace('.', '/');
        return Stream.concat(failure(job, now).stream(), waiting(job).stream())
                .map(problem -> new Finding(problem.withPath(path), SOURCE, Duration.ZERO));
    }

    /** It is critical if the job starts by itself: then nobody is watching. */
    static Optional<Problem> failure(JobEntry job, Instant now) {
        boolean unattended = !job.job().dependencies().isEmpty()
                || job.schedules().values().stream()
                        .anyMatch(one -> one.schedule().enabled());
        return failedRuns(job, now)
                .or(() -> job.runs().values().stream()
                        .flatMap(run -> failedAttempts(run).stream())
                        .findFirst())
                .map(problem -> problem.criticalIf(unattended));
    }

    private static Optional<Problem> failedRuns(JobEntry job, Instant now) {

        List<Run> failed = job.history().failedSinceSuccess(now).stream()
                .filter(run -> !FixedWording.STOPPED_ON_REQUEST.begins(end(run).reason()))
                .toList();
        if (failed.isEmpty()) {
            return Optional.empty();
        }
        Run last = failed.get(failed.size() - 1);
        String runs = failed.size() == 1 ? "its last run" : "its last " + failed.size() + " runs";
        return Optional.of(failed(last, runs + " failed: " + end(last).reason())
                .withSince(end(failed.get(0)).at()));
    }

    /** A run that restarts on failure may never end. */
    private static Optional<Problem> failedAttempts(Run run) {
        List<Attempt> failed = run.attempts().stream()
                .filter(task -> !task.isLive() && !task.preempted())
                .toList();
        return failed.size() < ATTEMPTS
                ? Optional.empty()
                : Optional.of(failed(
                                run,
                                "run " + run.id() + " keeps failing: "
                                        + failed.get(failed.size() - 1).message())
                        .withSince(failed.get(0).stateSince()));
    }

    private static Problem failed(Run run, String cause) {
        String next = run.attempts().isEmpty() ? "runs " + run.job() : "log " + run.job() + " " + run.id();
        return Problem.warning("job-failed", run.job(), cause, "slipway job " + next);
    }

    private Optional<Problem> waiting(JobEntry job) {
        for (Run run : job.runs().values()) {
            Instant ready = run.readyAt();
            if (run.needsTask() && ready != null && ready.isBefore(now.minus(WAITING))) {
                String why = waitReason.apply(run);
                return Optional.of(Problem.warning(
                                "job-waiting",
                                run.job(),
                                "run " + run.id() + " cannot start" + (why.isEmpty() ? "" : ": " + why),
                                "slipway job runs " + run.job())
                        .withSince(ready));
            }
        }
        return Optional.empty();
    }

    static Run.End end(Run ended) {
        return Objects.requireNonNull(ended.end());
    }
}
