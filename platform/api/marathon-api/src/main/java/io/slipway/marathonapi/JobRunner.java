package io.slipway.marathonapi;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Runs the jobs of releases for the scheduler. No method blocks, and each can be repeated after a failover. */
public interface JobRunner {
    /**
     * Returns normally if the caller may store and run these jobs.
     *
     * @throws ApiError if not
     */
    void check(List<AppDefinition> jobs, ChangeReview review, boolean dryRun);

    /** Stores the job and starts a run with this id, unless that run exists. */
    CompletableFuture<Report> start(String run, AppDefinition job);

    /** Reports on the run, and with {@code stop} ends it. One that does not exist has failed. */
    CompletableFuture<Report> follow(String run, PathId job, boolean stop);

    /** @param note why the run waits or has failed; may be empty */
    record Report(boolean ended, boolean succeeded, String note) {}
}
