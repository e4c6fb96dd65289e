package io.slipway.scheduler.release;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ReleasePolicy;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.VersionInfo;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A release: brings new versions of apps live, or rolls them back.
 *
 * @param id a UUID
 * @param plan the request, and the data for a rollback
 * @param status its current status
 */
public record Release(String id, @JsonUnwrapped Plan plan, ReleaseStatus status) {
    private static final DateTimeFormatter MINUTES =
            DateTimeFormatter.ofPattern("yyyyMMddHHmm", Locale.ROOT).withZone(ZoneOffset.UTC);

    /**
     * What a release changes. While it is active, only the numbers of instances in {@code before} can change.
     *
     * @param startedAt when it started
     * @param apps its apps, by id
     * @param before the previous definitions of the changed apps, for a rollback; empty after the release has ended
     * @param jobs its jobs; empty once it is live, since only a retry needs them
     */
    public record Plan(
            ReleasePolicy policy,
            Instant startedAt,
            SortedMap<PathId, AppChange> apps,
            SortedMap<PathId, RunSpec> before,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<PlannedJob> jobs) {
        /** Copies the maps. */
        public Plan {
            apps = Collections.unmodifiableSortedMap(new TreeMap<>(apps));
            before = Collections.unmodifiableSortedMap(new TreeMap<>(before));
            jobs = List.copyOf(jobs);
        }

        /** Without jobs. */
        public Plan(
                ReleasePolicy policy,
                Instant startedAt,
                SortedMap<PathId, AppChange> apps,
                SortedMap<PathId, RunSpec> before) {
            this(policy, startedAt, apps, before, List.of());
        }
    }

    /**
     * The change of one app by a release.
     *
     * @param versionBefore the previous version; null if the app is new
     * @param version the released version
     * @param configuredAt when the released version was last changed, other than by scaling
     * @param instances the number of instances in the released version
     */
    public record AppChange(@Nullable Instant versionBefore, Instant version, Instant configuredAt, int instances) {
        /** The change from {@code before} to {@code after}; {@code before} is null for a new app. */
        public static AppChange of(@Nullable RunSpec before, RunSpec after) {
            return new AppChange(
                    before == null ? null : before.version(),
                    after.version(),
                    after.versionInfo().lastConfigChangeAt(),
                    after.instances());
        }
    }

    /** A release that starts with this deployment. It has no stages if no app has instances to keep. */
    public static Release started(String id, Plan plan, String deployment) {
        return started(id, plan, deployment, plan.startedAt);
    }

    /**
     * @param since its waits count from here; the time of its plan is a version, which can be far ahead of the clock
     */
    public static Release started(String id, Plan plan, String deployment, Instant since) {
        ReleaseStatus status = ReleaseStatus.started(deployment, since)
                .withJobs(plan.jobs.stream()
                        .map(job -> new JobStatus(job.id(), JobStatus.Phase.WAITING, since, ""))
                        .toList());
        boolean staged = plan.policy.staging() != null
                && plan.before.values().stream()
                        .anyMatch(old -> Split.divides(old, Objects.requireNonNull(plan.apps.get(old.id()))));
        return new Release(id, plan, staged ? status.with(Stage.first(since)) : status);
    }

    /** Returns a copy with another status. After the release has ended, the data for a rollback is dropped. */
    Release withStatus(ReleaseStatus next) {
        List<PlannedJob> jobs = next.state() == ReleaseStatus.State.LIVE ? List.of() : plan.jobs;
        Plan rest =
                next.state().isEnd() ? new Plan(plan.policy, plan.startedAt, plan.apps, new TreeMap<>(), jobs) : plan;
        return new Release(id, rest, next);
    }

    /** Returns a copy in which the previous version of an app has this number of instances. */
    public Release withOldInstances(PathId app, int instances, Instant now) {
        SortedMap<PathId, RunSpec> before = new TreeMap<>(plan.before);
        before.computeIfPresent(
                app,
                (any, old) -> old.withInstances(instances)
                        .withVersion(
                                old.version(),
                                new VersionInfo(
                                        now,
                                        old.versionInfo().lastConfigChangeAt(),
                                        old.versionInfo().serviceNameSince())));
        return new Release(id, new Plan(plan.policy, plan.startedAt, plan.apps, before, plan.jobs), status);
    }

    /**
     * What a rollback restores of an app; empty if it is new or unchanged. Scaling since the start of the release is
     * kept, unless it may be the work of an autoscaling policy that the rollback removes.
     */
    public Optional<RunSpec> restored(RunSpec present) {
        RunSpec earlier = plan.before.get(present.id());
        AppChange change = plan.apps.get(present.id());
        if (earlier == null || change == null) {
            return Optional.empty();
        }
        boolean byNewPolicy =
                present.autoscale() != null && !present.autoscale().equals(earlier.autoscale());
        boolean scaled = present.instances() != change.instances
                && !byNewPolicy
                && Split.of(this, present.id()).filter(Split::keepsOld).isEmpty();
        return Optional.of(scaled ? earlier.withInstances(present.instances()) : earlier);
    }

    /** Whether the release created the app, so that a rollback deletes it. */
    public boolean isNew(PathId app) {
        AppChange change = plan.apps.get(app);
        return change != null && change.versionBefore == null;
    }

    /**
     * When an app was last changed, other than by scaling, if nobody but this release has changed it; null if a
     * rollback deletes the app.
     */
    @Nullable
    Instant configuredAt(PathId app) {
        AppChange change = plan.apps.get(app);
        if (change == null || status.state() != ReleaseStatus.State.ROLLING_BACK) {
            return change == null ? null : change.configuredAt;
        }
        RunSpec restored = plan.before.get(app);
        return isNew(app)
                ? null
                : restored == null
                        ? change.configuredAt
                        : restored.versionInfo().lastConfigChangeAt();
    }

    /**
     * Whether a failed task of {@code app} counts against the release. Tasks of earlier versions do not count, and
     * counting stops at the allowed maximum.
     */
    boolean countsFailure(PathId app, Instant version) {
        if (plan.policy.maxFailures() > 0 && status.failures() >= plan.policy.maxFailures()) {
            return false;
        }
        AppChange change = plan.apps.get(app);
        Instant first =
                status.state() == ReleaseStatus.State.ROLLING_BACK || change == null ? status.since() : change.version;
        return !version.isBefore(first);
    }

    /** One of its jobs, while it is not live. */
    public PlannedJob job(PathId job) {
        return plan.jobs.stream()
                .filter(one -> one.id().equals(job))
                .findFirst()
                .orElseThrow();
    }

    /** Whether this is a new version of the release that must not start yet, because a job has to succeed first. */
    public boolean withholds(RunSpec app) {
        Instant configured = app.versionInfo().lastConfigChangeAt();
        if (!status.awaitsJobs() || !configured.equals(configuredAt(app.id()))) {
            return false;
        }
        RunSpec old = plan.before.get(app.id());
        return (old == null
                        ? isNew(app.id())
                        : !old.versionInfo().lastConfigChangeAt().equals(configured))
                && status.jobs().stream()
                        .anyMatch(job -> job.phase() != JobStatus.Phase.SUCCEEDED
                                && job(job.id()).before().contains(app.id()));
    }

    /** The id of the one run that it has of each job. It has the form of a scheduled run, as all nodes expect. */
    public String runId() {
        return "release-" + id.split("-", 2)[0] + "-" + MINUTES.format(plan.startedAt);
    }
}
