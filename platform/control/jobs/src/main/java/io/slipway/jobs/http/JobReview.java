package io.slipway.jobs.http;

import io.slipway.http.HttpRequest;
import io.slipway.jobs.definition.Job;
import io.slipway.jobs.definition.JobApp;
import io.slipway.jobs.state.JobEntry;
import io.slipway.jobs.state.JobsState;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppSize;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ValidationFailure;
import io.slipway.placement.VolumeGuests;
import java.time.Instant;
import java.util.Set;
import java.util.function.ToLongFunction;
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
    void checkChange(@Nullable Job before, Job after, VolumeGuests volumes) {
        review.checkJob(tree(before), tree(after));
        // What it writes can decide what the other users run.
        volumes.sharingWith(JobApp.of(after)).forEach(review::checkVolumesOf);
        if (before != null) {
            volumes.checkChange(JobApp.of(before), JobApp.of(after));
        }
    }

    /** As {@link #checkChange}, as far as permissions and policies go, for a change that is not made. */
    void checkDryRun(@Nullable Job before, Job after) {
        review.checkJobDryRun(tree(before), tree(after));
    }

    /**
     * Returns normally if the job may be removed, scheduled, started and stopped.
     *
     * @throws io.slipway.marathonapi.ApiError if not
     */
    void checkUse(Job job) {
        review.checkEnding(Set.of(job.path()));
    }

    /** Whether the caller could remove the job. */
    boolean mayUse(Job job) {
        try {
            checkUse(job);
            return true;
        } catch (ApiError refused) {
            return false;
        }
    }

    /**
     * Returns normally if the jobs that have grown are within the limit of a definition and their team's budget.
     *
     * @throws ApiError if not
     */
    void checkSizes(JobsState before, JobsState after) {
        before.jobs().changesTo(after.jobs(), (id, was, is) -> {
            if (is == null) {
                return;
            }
            long earlier = was == null ? 0 : was.size();
            long size = is.size();
            AppSize.problem("job " + id, () -> earlier, size).ifPresent(problem -> {
                throw ValidationFailure.notValid("/", problem);
            });
            if (size > earlier) {
                checkGrowth(
                        is.job(),
                        "jobs",
                        after,
                        one -> one.size()
                                + AppSize.OVERHEAD * Math.max(1, one.schedules().size()));
            }
            if (was != null && is.runs().size() > was.runs().size()) {
                checkGrowth(
                        is.job(),
                        "active runs",
                        after,
                        one -> AppSize.OVERHEAD * one.runs().size());
            }
        });
    }

    private void checkGrowth(Job job, String what, JobsState state, ToLongFunction<JobEntry> size) {
        review.checkGrowth(
                job.path(),
                what,
                () -> state.jobs().values().stream()
                        .filter(one -> one.job().team().equals(job.team()))
                        .mapToLong(size)
                        .sum());
    }

    private static Group tree(@Nullable Job job) {
        Group root = Group.empty(PathId.ROOT, Instant.EPOCH);
        return job == null ? root : root.withApp(JobApp.of(job), Instant.EPOCH);
    }
}
