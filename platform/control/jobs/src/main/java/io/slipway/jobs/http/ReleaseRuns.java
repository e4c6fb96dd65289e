package io.slipway.jobs.http;

import io.slipway.jobs.Jobs;
import io.slipway.jobs.definition.Job;
import io.slipway.jobs.definition.JobApp;
import io.slipway.jobs.schedule.Schedule;
import io.slipway.jobs.state.JobsRecord;
import io.slipway.jobs.state.JobsState;
import io.slipway.jobs.state.Run;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.JobRunner;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ReleaseJob;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The scheduler's way to jobs: it runs those of releases as ordinary ones, with the checks of the API. Thread-safe. */
public final class ReleaseRuns implements JobRunner {
    /** Marks the jobs that releases may replace. */
    private static final String LABEL = "SLIPWAY_RELEASE_JOB";

    private final Jobs jobs;

    /** Uses {@code jobs} while this master leads. */
    public ReleaseRuns(Jobs jobs) {
        this.jobs = jobs;
    }

    @Override
    public void check(List<AppDefinition> apps, ChangeReview review, boolean dryRun) {
        JobsState before = jobs.known();
        JobsState after = before;
        for (AppDefinition app : apps) {
            Job job = job(app);
            if (!job.hasValidId()) {
                throw ApiError.unprocessable("The job " + app.id() + " needs another id: at most " + Job.ID_LENGTH_MAX
                        + " lower-case letters, digits and dashes, in parts.");
            }
            if (dryRun) {
                review.checkEnding(Set.of(job.path()));
                review.checkCommand(Set.copyOf(app.secrets().values()));
            } else {
                new JobReview(review).checkChange(null, job, jobs.volumes());
            }
            conflict(before, job).ifPresent(why -> {
                throw new ApiError(409, why);
            });
            Optional.ofNullable(before.jobs().get(job.id()))
                    .ifPresent(earlier -> jobs.volumes().checkChange(JobApp.of(earlier.job()), app));
            after = after.apply(new JobsRecord.JobPut(job));
        }
        new JobReview(review).checkSizes(before, after);
    }

    private static Job job(AppDefinition app) {
        Map<String, String> labels = new HashMap<>(app.labels());
        labels.put(LABEL, "true");
        // The run of an aborted release may still be stopping.
        return new Job(
                ReleaseJob.jobId(app.id()),
                "Run by releases",
                labels,
                List.of(),
                JobApp.template(app),
                Schedule.Overlap.QUEUE);
    }

    private static Optional<String> conflict(JobsState state, Job job) {
        return Optional.ofNullable(state.jobs().get(job.id()))
                .filter(other -> !other.job().labels().containsKey(LABEL))
                .map(other ->
                        "a job " + job.id() + " exists that no release has created; remove it, or use another id");
    }

    @Override
    public CompletableFuture<Report> start(String id, AppDefinition app) {
        Job job = job(app);
        return jobs.change(operations -> run(operations.state(), id, app.id())
                .map(this::report)
                .or(() -> conflict(operations.state(), job).map(why -> new Report(true, false, why)))
                .orElseGet(() -> {
                    Run run = operations.putAndStart(job, id);
                    return run.needsTask() ? new Report(false, false, "") : report(run); // no offer was tried yet
                }));
    }

    @Override
    public CompletableFuture<Report> follow(String id, PathId job, boolean stop) {
        return jobs.change(operations -> run(operations.state(), id, job)
                .map(run -> stop && run.end() == null && run.stopping() == null
                        ? operations.stop(run.job(), run.id())
                        : run)
                .map(this::report)
                .orElseGet(() -> new Report(true, false, stop ? Run.STOPPED_ON_REQUEST : "it was removed")));
    }

    private static Optional<Run> run(JobsState state, String id, PathId job) {
        return Optional.ofNullable(state.jobs().get(ReleaseJob.jobId(job))).flatMap(entry -> entry.run(id));
    }

    private Report report(Run run) {
        Run.End end = run.end();
        return end == null
                ? new Report(false, false, jobs.waitReason(run))
                : new Report(true, end.outcome() == Run.Outcome.SUCCESS, end.reason());
    }
}
