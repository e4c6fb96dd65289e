package io.slipway.jobs.http;

import io.slipway.http.HttpRequest;
import io.slipway.jobs.definition.Job;
import io.slipway.jobs.definition.JobApp;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks changes of jobs against the permissions of the caller, with the rules for apps: the job {@code reports.daily}
 * is checked like the app {@code /reports/daily}.
 */
record JobReview(ChangeReview review) {
    static JobReview of(HttpRequest request) {
        return new JobReview(request.attached(ChangeReview.class).orElse(ChangeReview.NONE));
    }

    /**
     * Returns normally if the definition may be changed.
     *
     * @param before null for a new job
     * @throws io.slipway.marathonapi.ApiError if not
     */
    void checkChange(@Nullable Job before, Job after) {
        review.check(tree(before), tree(after));
    }

    /**
     * Returns normally if the job may be removed, scheduled, started and stopped.
     *
     * @throws io.slipway.marathonapi.ApiError if not
     */
    void checkUse(Job job) {
        review.checkEnding(Set.of(job.path()));
    }

    private static Group tree(@Nullable Job job) {
        Group root = Group.empty(PathId.ROOT, Instant.EPOCH);
        return job == null ? root : root.withApp(JobApp.of(job), Instant.EPOCH);
    }
}
