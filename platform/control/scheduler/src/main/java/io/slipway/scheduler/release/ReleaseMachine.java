package io.slipway.scheduler.release;

import io.slipway.marathonapi.Timestamps;
import io.slipway.runtime.skew.StoredTimes;
import io.slipway.scheduler.release.ReleaseStatus.Problem;
import io.slipway.scheduler.release.ReleaseStatus.State;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The state machine of releases. It uses only recorded state, so it continues after a failover. All transitions:
 *
 * <ul>
 *   <li>New to Deploying: the deployment of the new version has started.
 *   <li>Deploying to Live: the deployment has finished, and all instances run the new version and are healthy. Apps
 *       without health checks must run for a minimum time, and accept connections. Edge routes their hosts to them,
 *       and its clients get answers that are not clearly worse than before.
 *   <li>Deploying to RollingBack, or to Failed without automatic rollback: too many tasks of the new version failed,
 *       the deployment ended while tasks of the previous version still run, or the apps were not live in time.
 *       The same if a load balancer refuses the labels of the new version, or its answers are clearly worse.
 *   <li>Deploying to Failed: another request changed or deleted one of the apps. That change is not rolled back.
 *   <li>Deploying to RollingBack or Failed: a user aborted the release.
 *   <li>RollingBack to RolledBack: the previous version is live, by the same rules, and new apps are deleted.
 *   <li>RollingBack to RollbackFailed: for the reasons above, with a new time limit, or a user aborted the rollback.
 * </ul>
 *
 * <p>A blue-green or canary release goes through the phases of {@link StageMachine} while it is Deploying.
 *
 * <p>Until its {@link JobMachine jobs} have succeeded, a release moves no requests, and every failure rolls it back:
 * otherwise the new version would start without them.
 *
 * <p>Scaling an app does not count as a change by another request.
 */
public final class ReleaseMachine {
    private ReleaseMachine() {}

    /**
     * Returns the new status of a release; empty if it does not change.
     *
     * @param apps the current status of its apps
     */
    public static Optional<ReleaseStatus> next(Release release, List<AppStatus> apps, Observation seen, Instant now) {
        ReleaseStatus status = release.status();
        if (status.state().isEnd()) {
            return Optional.empty();
        }
        Optional<Problem> overtaken = changedByOthers(release, apps);
        Optional<Problem> failed =
                seen.refusal().map(why -> new Problem(Problem.Kind.FAILED, why)).or(() -> tasksFailed(release));
        if (status.awaitsJobs() && overtaken.isEmpty()) {
            return failed.or(() -> JobMachine.problem(release, now))
                    .or(() -> incomplete(apps))
                    .map(why -> status.rollingBack(why, now));
        }
        Stage stage = status.isStaged() ? status.stage() : null;
        if (stage != null && stage.phase() != Stage.Phase.RETIRING && overtaken.isEmpty()) {
            return Optional.of(new StageMachine(release, now).next(seen, failed))
                    .filter(next -> !next.equals(status));
        }
        Optional<Problem> problem =
                overtaken.or(() -> failed).or(() -> stage == null ? incomplete(apps) : Optional.empty());
        Optional<Problem> late = late(release, apps, seen, stage == null ? status.timedSince() : stage.since(), now);
        if (problem.isEmpty() && seen.unreachable().isEmpty() && isLive(release, apps, now)) {
            return seen.comparing() && late.isEmpty() ? Optional.empty() : Optional.of(status.succeeded(now));
        }
        return problem.or(() -> late).map(why -> stopped(release, why, now));
    }

    private static ReleaseStatus stopped(Release release, Problem why, Instant now) {
        boolean back = release.plan().policy().autoRollback() && why.kind() != Problem.Kind.OVERTAKEN;
        return back && release.status().state() == State.DEPLOYING
                ? release.status().rollingBack(why, now)
                : release.status().ended(why, now);
    }

    /**
     * Returns the status of an active release after a user aborted it.
     *
     * @param rollBack whether to roll back; only allowed in state {@link State#DEPLOYING}
     */
    public static ReleaseStatus aborted(Release release, boolean rollBack, Instant now) {
        Problem why = new Problem(Problem.Kind.ABORTED, "it was aborted");
        if (rollBack && release.status().isStaged() && !release.status().awaitsJobs()) {
            return new StageMachine(release, now).abort(why);
        }
        return rollBack
                ? release.status().rollingBack(why, now)
                : release.status().ended(why, now);
    }

    /** Returns the status of a release whose rollback cannot start. */
    public static ReleaseStatus rollbackFailed(ReleaseStatus status, String why, Instant now) {
        return status.ended(new Problem(Problem.Kind.FAILED, why), now);
    }

    private static Optional<Problem> changedByOthers(Release release, List<AppStatus> apps) {
        for (AppStatus app : apps) {
            Instant expected = release.configuredAt(app.app());
            Instant version = app.version();
            if (!Objects.equals(app.configuredAt(), expected)) {
                return Optional.of(new Problem(
                        Problem.Kind.OVERTAKEN,
                        version == null
                                ? "an app of the release was deleted"
                                : "someone else has changed " + app.app() + " to version "
                                        + Timestamps.format(version)));
            }
        }
        return Optional.empty();
    }

    private static Optional<Problem> tasksFailed(Release release) {
        int failures = release.status().failures();
        int most = release.plan().policy().maxFailures();
        if (most > 0 && failures >= most) {
            return Optional.of(new Problem(Problem.Kind.FAILED, tasks(failures) + " of the new version failed"));
        }
        return Optional.empty();
    }

    private static Optional<Problem> incomplete(List<AppStatus> apps) {
        return apps.stream()
                .filter(app -> !app.deploying() && app.outdated() > 0)
                .findFirst()
                .map(app -> new Problem(
                        Problem.Kind.FAILED,
                        "the deployment ended while " + tasks(app.outdated()) + " of " + app.app()
                                + " still ran the previous version"));
    }

    private static boolean isLive(Release release, List<AppStatus> apps, Instant now) {
        Instant started = release.status().since();
        return apps.stream()
                .allMatch(app -> app.isComplete()
                        && (app.checked()
                                || StoredTimes.hasPassed(
                                        app.since().isAfter(started) ? app.since() : started,
                                        release.plan().policy().minRunning(),
                                        now)));
    }

    private static Optional<Problem> late(
            Release release, List<AppStatus> apps, Observation seen, Instant since, Instant now) {
        if (!since.plus(release.plan().policy().timeout()).isBefore(now) && !StoredTimes.isAhead(since, now)) {
            return Optional.empty();
        }
        String lacks = apps.stream()
                .filter(app -> !app.isComplete())
                .findFirst()
                .map(app -> app.deploying()
                        ? "the deployment of " + app.app() + " is not done"
                        : app.serving() + " of " + app.desired() + " instances of " + app.app() + " serve")
                .orElse("its instances have not run for long enough");
        long seconds = release.plan().policy().timeout().toSeconds();
        return Optional.of(new Problem(
                Problem.Kind.LATE,
                "it was not live after " + seconds + " s: " + seen.unreachable().orElse(lacks)));
    }

    private static String tasks(int count) {
        return count == 1 ? "1 task" : count + " tasks";
    }
}
