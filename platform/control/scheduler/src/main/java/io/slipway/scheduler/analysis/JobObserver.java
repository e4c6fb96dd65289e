package io.slipway.scheduler.analysis;

import io.slipway.marathonapi.JobRunner;
import io.slipway.marathonapi.PathId;
import io.slipway.scheduler.release.JobStatus;
import io.slipway.scheduler.release.Release;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Starts, follows and stops the runs that releases ask for. On the loop. */
public final class JobObserver {
    private Map<Key, CompletableFuture<JobRunner.Report>> asked = Map.of();
    private final Supplier<@Nullable JobRunner> runner;

    private record Key(String release, PathId job) {}

    /** @param runner returns null until the master has connected it */
    JobObserver(Supplier<@Nullable JobRunner> runner) {
        this.runner = runner;
    }

    /** The answers to the last {@link #ask}. One that has failed, as in a failover, is asked for again. */
    public Map<PathId, JobRunner.Report> reports(Release release) {
        Map<PathId, JobRunner.Report> reports = new HashMap<>();
        for (JobStatus job : release.status().jobs()) {
            CompletableFuture<JobRunner.Report> answer = asked.get(new Key(release.id(), job.id()));
            if (answer != null && answer.isDone() && !answer.isCompletedExceptionally()) {
                reports.put(job.id(), answer.join());
            }
        }
        return reports;
    }

    /** Jobs and releases share a log, so a run is never durable before the record that it follows from. */
    public void ask(List<Release> releases) {
        JobRunner jobs = runner.get();
        Map<Key, CompletableFuture<JobRunner.Report>> next = new HashMap<>();
        for (Release release : releases) {
            for (JobStatus job : release.status().jobs()) {
                if (jobs != null && job.phase().isActive()) {
                    Key key = new Key(release.id(), job.id());
                    CompletableFuture<JobRunner.Report> open = asked.get(key);
                    next.put(key, open != null && !open.isDone() ? open : ask(jobs, release, job));
                }
            }
        }
        asked = next;
    }

    private static CompletableFuture<JobRunner.Report> ask(JobRunner jobs, Release release, JobStatus job) {
        boolean wanted = release.status().awaitsJobs();
        return wanted && job.phase() == JobStatus.Phase.STARTING
                ? jobs.start(release.runId(), release.job(job.id()).app())
                : jobs.follow(release.runId(), job.id(), !wanted);
    }
}
