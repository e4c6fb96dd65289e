package io.slipway.scheduler.operations;

import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.ApiEvent;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.JobRunner;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ReleaseJob;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.ServiceLabels;
import io.slipway.replication.Decision;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.decision.Effect;
import io.slipway.scheduler.health.Serving;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.operations.SchedulerApi.Options;
import io.slipway.scheduler.release.JobMachine;
import io.slipway.scheduler.release.JobPlanner;
import io.slipway.scheduler.release.JobStatus;
import io.slipway.scheduler.release.PlannedJob;
import io.slipway.scheduler.release.Release;
import io.slipway.scheduler.release.ReleaseStatus;
import io.slipway.scheduler.state.SchedulerCore;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides about the jobs of releases, by the rules of {@link JobPlanner} and {@link JobMachine}. */
public final class ReleaseJobs {
    private ReleaseJobs() {}

    /** A job shows the definition that it copies, so the caller has to own that. */
    static void checkSources(List<ReleaseJob> jobs, Group root, Options options) {
        options.review()
                .checkEnding(
                        jobs.stream().flatMap(job -> job.source(root).stream()).collect(Collectors.toSet()));
    }

    /** @throws ApiError if the jobs of a new release cannot run, or the caller may not run them */
    static void check(List<PlannedJob> jobs, SchedulerCore core, Options options, @Nullable JobRunner runner) {
        if (runner == null) {
            throw new ApiError(503, "This master cannot run jobs yet. Nothing was changed; try again.");
        }
        runner.check(jobs.stream().map(PlannedJob::app).toList(), options.review(), options.dryRun());
        for (PlannedJob job : jobs) {
            options.review().checkGrowth(job.id(), "jobs of active releases", () -> sizeInTeam(job.id(), jobs, core));
            for (Release other : core.releases().active()) {
                if (!options.dryRun()
                        && other.status().awaitsJobs()
                        && other.status().job(job.id()).isPresent()) {
                    throw new ApiError(
                            409,
                            "Release " + other.id() + " has the job " + job.id() + " too. Wait for it, or abort it.");
                }
            }
            job.before().stream()
                    .filter(app -> core.runSpec(app)
                            .filter(ServiceLabels::isUpdatedByPlan)
                            .isPresent())
                    .forEach(app -> {
                        throw ApiError.unprocessable(app + " is updated by its own plan, so it cannot wait for "
                                + job.id() + ". Name the waiting apps in 'before'.");
                    });
        }
    }

    /** A job that waits is stored in its release only. */
    private static long sizeInTeam(PathId member, List<PlannedJob> added, SchedulerCore core) {
        PathId team = PathId.ROOT.child(member.segments().get(0));
        return Stream.concat(
                        added.stream(),
                        core.releases().active().stream().flatMap(other -> other.plan().jobs().stream()))
                .filter(job -> job.id().isWithin(team))
                .mapToLong(job -> job.definition().size())
                .sum();
    }

    /** Updates the jobs of a release. Returns whether one has changed. */
    public static Decision<Entry, Effect, Boolean> advance(
            DecisionBuilder builder, Release release, Map<PathId, JobRunner.Report> reports) {
        ReleaseStatus before = release.status();
        ReleaseStatus next = JobMachine.next(release, app -> serves(builder, app), reports, builder.now());
        if (next.equals(before)) {
            return builder.decide(false);
        }
        builder.record(new Entry.ReleaseStatusChanged(release.id(), next));
        for (JobStatus job : next.jobs()) {
            if (before.awaitsJobs()
                    && job.phase() != before.job(job.id()).orElseThrow().phase()) {
                builder.publish(new ApiEvent.ReleaseChanged(
                        release.id(),
                        next.state().text(),
                        false,
                        List.copyOf(release.plan().apps().keySet()),
                        job.describe(),
                        builder.now()));
            }
        }
        return builder.decide(true);
    }

    /** Of an app that is being deployed, all new instances have to serve; of another, one is enough. */
    private static boolean serves(DecisionBuilder builder, PathId id) {
        SchedulerCore core = builder.core();
        RunSpec app = core.runSpec(id).orElse(null);
        if (app == null || core.withholding(id).isPresent()) {
            return false;
        }
        boolean deploying = core.deploymentOf(id).isPresent();
        int wanted = deploying
                ? core.split(id).map(split -> split.wantedNew(app.instances())).orElse(app.instances())
                : Math.min(1, app.instances());
        long serving = core.instances(id).stream()
                .filter(one -> !deploying
                        || one.configVersion().equals(app.versionInfo().lastConfigChangeAt()))
                .filter(one -> one.hasEnded() || Serving.isServing(app, one))
                .limit(wanted)
                .count();
        return serving == wanted
                && !(deploying && app.isOnEveryNode() && builder.everyNode().pending(id) > 0);
    }
}
