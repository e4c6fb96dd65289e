package io.slipway.scheduler.release;

import io.slipway.marathonapi.JobRunner;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ReleaseJob;
import io.slipway.runtime.skew.StoredTimes;
import io.slipway.scheduler.release.JobStatus.Phase;
import io.slipway.scheduler.release.ReleaseStatus.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The jobs of a release. Pure. A job goes from Waiting to Starting when what it depends on is ready, or to Skipped if
 * the release has failed. Reports about its run lead through Running to Succeeded or Failed, also after the release
 * has ended.
 */
public final class JobMachine {
    private JobMachine() {}

    /**
     * The next status of a release, which differs only in its jobs and times.
     *
     * @param serves whether an app is ready for the jobs that depend on it
     * @param reports the news about runs
     */
    public static ReleaseStatus next(
            Release release, Predicate<PathId> serves, Map<PathId, JobRunner.Report> reports, Instant now) {
        ReleaseStatus status = release.status();
        ReleaseStatus next = status.withJobs(status.jobs().stream()
                .map(job -> job.phase() == Phase.WAITING
                        ? waiting(release, job, serves, now)
                        : reported(job, reports.get(job.id()), now))
                .toList());
        return status.awaitsJobs() && !next.awaitsJobs() && next.stage() != null ? next.with(Stage.first(now)) : next;
    }

    private static JobStatus waiting(Release release, JobStatus job, Predicate<PathId> serves, Instant now) {
        ReleaseStatus status = release.status();
        if (!status.awaitsJobs()) {
            return new JobStatus(job.id(), Phase.SKIPPED, now, "");
        }
        return release.job(job.id()).after().stream()
                .filter(id -> status.job(id)
                        .map(other -> other.phase() != Phase.SUCCEEDED)
                        .orElseGet(() -> !serves.test(id)))
                .findFirst()
                .map(id -> new JobStatus(
                        job.id(),
                        Phase.WAITING,
                        job.since(),
                        id + (status.job(id).isPresent() ? " has to succeed first" : " has to serve first")))
                .orElseGet(() -> new JobStatus(job.id(), Phase.STARTING, now, ""));
    }

    private static JobStatus reported(JobStatus job, JobRunner.@Nullable Report report, Instant now) {
        if (report == null || !job.phase().isActive()) {
            return job;
        }
        return report.ended()
                ? new JobStatus(job.id(), report.succeeded() ? Phase.SUCCEEDED : Phase.FAILED, now, report.note())
                : new JobStatus(job.id(), Phase.RUNNING, job.since(), report.note());
    }

    /** Why a release that waits for its jobs cannot go on. */
    static Optional<Problem> problem(Release release, Instant now) {
        List<JobStatus> jobs = release.status().jobs();
        boolean idle = jobs.stream().noneMatch(job -> job.phase().isActive());
        for (JobStatus job : jobs) {
            if (job.phase() == Phase.FAILED) {
                return Optional.of(new Problem(Problem.Kind.FAILED, job.describe()));
            }
            boolean active = job.phase().isActive();
            Duration limit = active
                    ? Duration.ofSeconds(release.job(job.id()).timeoutSeconds())
                    : release.plan().policy().timeout();
            Instant since = active ? job.since() : release.status().timedSince();
            if ((active || (idle && job.phase() == Phase.WAITING))
                    && (since.plus(limit).isBefore(now) || StoredTimes.isAhead(since, now))) {
                return Optional.of(new Problem(
                        Problem.Kind.LATE,
                        "job " + ReleaseJob.jobId(job.id()) + " had not " + (active ? "ended" : "started") + " after "
                                + limit.toSeconds() + " s" + (job.note().isEmpty() ? "" : ": " + job.note())));
            }
        }
        return Optional.empty();
    }
}
