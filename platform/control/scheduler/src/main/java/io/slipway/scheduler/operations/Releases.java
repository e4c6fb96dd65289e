package io.slipway.scheduler.operations;

import io.slipway.json.Json;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.ApiEvent;
import io.slipway.marathonapi.AppUpdate;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.ReleaseJob;
import io.slipway.marathonapi.ReleaseRequest;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Staging;
import io.slipway.marathonapi.Timestamps;
import io.slipway.replication.Decision;
import io.slipway.runtime.id.Ids;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.decision.DeploymentLifecycle;
import io.slipway.scheduler.decision.Effect;
import io.slipway.scheduler.deployment.Deployment;
import io.slipway.scheduler.health.Serving;
import io.slipway.scheduler.instance.Endings;
import io.slipway.scheduler.instance.Goal;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.operations.SchedulerApi.Options;
import io.slipway.scheduler.release.AppStatus;
import io.slipway.scheduler.release.Observation;
import io.slipway.scheduler.release.PlannedJob;
import io.slipway.scheduler.release.Release;
import io.slipway.scheduler.release.ReleaseMachine;
import io.slipway.scheduler.release.ReleaseStatus;
import io.slipway.scheduler.release.ReleaseStatus.Problem;
import io.slipway.scheduler.release.ReleaseStatus.State;
import io.slipway.scheduler.release.Split;
import io.slipway.scheduler.release.Stage;
import io.slipway.scheduler.release.StageMachine;
import io.slipway.scheduler.state.SchedulerCore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Aborts, steers and advances releases, by the rules of {@link ReleaseMachine}. Each object makes one decision about
 * one release.
 */
public final class Releases {
    /** The maximum number of active releases. */
    static final int ACTIVE_MAX = 500;

    /** How often a stage is recorded if only its texts have changed. */
    private static final Duration TEXTS = Duration.ofSeconds(5);

    private static final Options AUTOMATIC = new Options(true, false);

    private final SchedulerCore core;
    private final DecisionBuilder builder;
    private final Ids ids;

    /** @param builder an empty one */
    public Releases(DecisionBuilder builder, Ids ids) {
        this.core = builder.core();
        this.builder = builder;
        this.ids = ids;
    }

    /** @throws ApiError 404 if there is no such release, 409 if it has ended or is already being rolled back */
    public Decision<Entry, Effect, String> abort(String id, boolean rollBack, Options options) {
        Release release = core.releases().get(id).orElseThrow(() -> ApiError.unknownRelease(id));
        State state = release.status().state();
        if (state.isEnd() || (rollBack && state == State.ROLLING_BACK)) {
            throw new ApiError(
                    409,
                    state.isEnd()
                            ? "Release " + id + " has ended already: it is " + state.text()
                            : "Release " + id + " is being rolled back already");
        }
        options.review().checkEnding(release.plan().apps().keySet());
        if (!rollBack && release.status().awaitsJobs()) {
            throw new ApiError(
                    409,
                    "Release " + id + " waits for a job, without which its new version must not start."
                            + " Abort it with a rollback.");
        }
        if (!rollBack && release.status().isStaged()) {
            throw new ApiError(
                    409,
                    "Release " + id + " runs two versions, which would share all requests afterwards."
                            + " Hold it to keep it as it is, or abort it with a rollback.");
        }
        updateStatus(release, ReleaseMachine.aborted(release, rollBack, builder.now()), options);
        if (!rollBack) {
            cancelDeployment(release, "was aborted");
        }
        return builder.decide(id);
    }

    private void cancelDeployment(Release release, String why) {
        activeDeployment(release)
                .ifPresent(deployment -> DeploymentLifecycle.fail(
                        builder,
                        deployment,
                        "release " + release.id() + " " + why + "; everything stays as it is now"));
    }

    /** @throws ApiError 404 if there is no such release, 409 if it has no steps, or is not where this is possible */
    public Decision<Entry, Effect, String> steer(
            String id, SchedulerApi.Steering how, OptionalInt step, Options options) {
        Release release = core.releases().get(id).orElseThrow(() -> ApiError.unknownRelease(id));
        options.review().checkEnding(release.plan().apps().keySet());
        Stage stage = release.status().stage();
        if (stage == null || !release.status().isStaged()) {
            throw new ApiError(
                    409,
                    "Release " + id
                            + (release.status().state() == State.DEPLOYING
                                    ? " is a rolling one, which has no steps."
                                    : " is " + release.status().state().text() + "."));
        } else if (release.status().awaitsJobs()) {
            throw new ApiError(409, "Release " + id + " waits for a job; its steps begin when that has succeeded.");
        } else if (step.isPresent() && step.getAsInt() != stage.step() + 1) {
            throw new ApiError(
                    409, "Release " + id + " is at step " + (stage.step() + 1) + ", not " + step.getAsInt() + ".");
        } else if (step.isEmpty() && mayBeRepeated(how, stage)) {
            throw new ApiError(
                    409,
                    "Release " + id + " is at step " + (stage.step() + 1) + ", and this may repeat the promotion of an"
                            + " earlier one. Name the step to approve: step=" + (stage.step() + 1) + ".");
        }
        StageMachine machine = new StageMachine(release, builder.now());
        Optional<ReleaseStatus> next = how == SchedulerApi.Steering.HOLD
                ? machine.hold()
                : machine.promote(how == SchedulerApi.Steering.PROMOTE_FULLY);
        updateStatus(
                release,
                next.orElseThrow(() -> new ApiError(
                        409,
                        "Release " + id + " is " + stage.phase().text() + ", so it cannot be "
                                + (how == SchedulerApi.Steering.HOLD ? "held" : "promoted") + " now.")),
                options);
        return builder.decide(id);
    }

    private static boolean mayBeRepeated(SchedulerApi.Steering how, Stage stage) {
        return how == SchedulerApi.Steering.PROMOTE
                ? stage.step() > 0
                : how == SchedulerApi.Steering.PROMOTE_FULLY && stage.forced();
    }

    /**
     * Returns the request for a new release of the same versions, with the same policy.
     *
     * @throws ApiError 409 unless the release has ended without success, 410 if a version is no longer stored
     */
    public ReleaseRequest again(String id, Options options) {
        Release release = core.releases().get(id).orElseThrow(() -> ApiError.unknownRelease(id));
        options.review().checkEnding(release.plan().apps().keySet());
        State state = release.status().state();
        if (!state.isEnd() || state == State.LIVE) {
            throw new ApiError(
                    409, "Release " + id + " is " + state.text() + "; only one that has failed can be retried.");
        }
        List<AppUpdate> apps = new ArrayList<>();
        List<PodDefinition> pods = new ArrayList<>();
        release.plan().apps().forEach((app, change) -> {
            RunSpec stored = core.trees().versions(app).stream()
                    .filter(one -> one.version().equals(change.version()))
                    .findFirst()
                    .orElseThrow(() -> new ApiError(
                            410,
                            "The version " + Timestamps.format(change.version()) + " of " + app
                                    + " is no longer stored. Deploy it again."));
            if (stored instanceof PodDefinition pod) {
                pods.add(pod);
            } else {
                apps.add(new AppUpdate(app, Json.object().put("version", Timestamps.format(change.version()))));
            }
        });
        List<ReleaseJob> jobs =
                release.plan().jobs().stream().map(PlannedJob::again).toList();
        return new ReleaseRequest(apps, pods, release.plan().policy(), Map.of()).withJobs(jobs);
    }

    /**
     * Updates the status of a release. Returns whether it has changed.
     *
     * @param recordedAt when it last did
     */
    public Decision<Entry, Effect, Boolean> advance(Release release, Observation seen, Instant recordedAt) {
        List<AppStatus> apps =
                release.plan().apps().keySet().stream().map(this::status).toList();
        Optional<ReleaseStatus> next = ReleaseMachine.next(release, apps, seen, builder.now())
                .filter(status -> !isLike(release.status(), status)
                        || recordedAt.plus(TEXTS).isBefore(builder.now()));
        next.ifPresent(status -> updateStatus(release, status, AUTOMATIC));
        if (seen.refusal().isPresent()
                && !release.status().isStaged()
                && next.filter(status -> status.state() == State.FAILED).isPresent()) {
            cancelDeployment(release, "has failed"); // it would replace all tasks that can be reached
        }
        return builder.decide(next.isPresent());
    }

    private static boolean isLike(ReleaseStatus one, ReleaseStatus other) {
        return one.state() == other.state()
                && one.stage() != null
                && other.stage() != null
                && one.stage().isLike(other.stage());
    }

    /** When it is overtaken, the version without requests goes: otherwise it would get some until it is replaced. */
    private void endDivision(Release release, Problem why) {
        if (why.kind() != Problem.Kind.OVERTAKEN) {
            cancelDeployment(release, "has failed");
            return;
        }
        Split.of(release)
                .forEach((app, split) -> core.instances(app).stream()
                        .filter(instance -> instance.goal().stays()
                                && !instance.configVersion().isAfter(split.configuredAt()))
                        .filter(instance -> split.isNew(instance) == (split.weight() < Staging.ALL))
                        .forEach(instance -> builder.dismiss(instance, Goal.STOPPED, "its release was overtaken")));
    }

    private void updateStatus(Release release, ReleaseStatus next, Options options) {
        ReleaseStatus status = next.state() == State.ROLLING_BACK ? rollBack(release, next, options) : next;
        builder.record(new Entry.ReleaseStatusChanged(release.id(), status));
        if (release.status().isStaged() && status.state() == State.FAILED) {
            endDivision(release, Objects.requireNonNull(status.problem()));
        }
        if (release.status().awaitsJobs() && status.state() != State.ROLLING_BACK) {
            restoreWithheld(release);
        }
        Stage stage = status.isStaged() ? status.stage() : null;
        Stage before = release.status().stage();
        if (stage != null && before != null && stage.phase() == before.phase() && stage.step() == before.step()) {
            return;
        }
        Problem problem = status.rollbackProblem() == null ? status.problem() : status.rollbackProblem();
        builder.publish(new ApiEvent.ReleaseChanged(
                release.id(),
                status.state().text(),
                status.state().isEnd(),
                List.copyOf(release.plan().apps().keySet()),
                problem != null ? problem.message() : stage == null ? null : stage.describe(),
                builder.now()));
    }

    /** When it ends without a rollback, the versions that waited for a job still must not start. */
    private void restoreWithheld(Release release) {
        Deployment withheld = asDeployment(release, release::withholds);
        if (!withheld.after().isEmpty()) {
            Deployment _ = new Deployer(builder, ids).revert(withheld, Set.of(), AUTOMATIC);
        }
    }

    /** The last deployment of a release, if it is active. */
    private Optional<Deployment> activeDeployment(Release release) {
        List<String> deployments = release.status().deployments();
        return core.deployment(deployments.get(deployments.size() - 1));
    }

    /** Restores the previous versions of the apps of a release. Other changes made since then are kept. */
    private ReleaseStatus rollBack(Release release, ReleaseStatus next, Options options) {
        Set<PathId> apps = release.plan().apps().keySet();
        Set<Deployment> replaced = activeDeployment(release).map(Set::of).orElse(Set.of());
        Optional<Deployment> other = core.deploymentsOf(apps).stream()
                .filter(deployment -> !replaced.contains(deployment) && !apps.containsAll(deployment.affected()))
                .findFirst();
        if (other.isPresent() && !release.status().isStaged()) { // else its unapproved version would stay
            String why = "deployment " + other.get().id() + " is changing its apps together with others";
            return ReleaseMachine.rollbackFailed(next, why, builder.now());
        }
        Deployment rollback = new Deployer(builder, ids).revert(asDeployment(release, any -> true), replaced, options);
        return next.withRollback(rollback.id(), rollback.version());
    }

    /** Returns the changes of a release as a deployment, which can be reverted. */
    private Deployment asDeployment(Release release, Predicate<RunSpec> which) {
        TreeMap<PathId, RunSpec> before = new TreeMap<>();
        TreeMap<PathId, RunSpec> after = new TreeMap<>();
        release.plan().apps().forEach((id, change) -> {
            RunSpec earlier = release.plan().before().get(id);
            Optional<RunSpec> present = core.runSpec(id).filter(which);
            if (present.isPresent() && (earlier != null || release.isNew(id))) {
                after.put(id, present.get());
            }
            present.flatMap(release::restored).ifPresent(restored -> before.put(id, restored));
        });
        Instant version = release.plan().startedAt();
        List<Deployment.GroupChange> groups =
                activeDeployment(release).map(Deployment::groups).orElse(List.of());
        return new Deployment(release.id(), version, before, after, groups, List.of(), 0, Set.of(), Set.of(), version);
    }

    private AppStatus status(PathId id) {
        boolean deploying = core.deploymentOf(id).isPresent();
        RunSpec app = core.runSpec(id).orElse(null);
        if (app == null) {
            return AppStatus.deleted(id, deploying);
        }
        Instant configured = app.versionInfo().lastConfigChangeAt();
        int serving = Endings.count(app, core.instances(id));
        int outdated = 0;
        Instant since = Instant.EPOCH;
        // There may be very many instances, and they do not matter while a deployment changes the app.
        for (Instance instance : deploying ? List.<Instance>of() : core.instances(id)) {
            if (instance.goal().stays() && instance.run() != null) {
                boolean current = instance.configVersion().equals(configured);
                outdated +=
                        current || instance.isMoving() || builder.everyNode().isBehind(instance) ? 0 : 1;
                serving += current && Serving.isServing(app, instance) ? 1 : 0;
                since = instance.since().isAfter(since) ? instance.since() : since;
            }
        }
        boolean checked = app.hasHealthChecks();
        int desired = app.isOnEveryNode() ? serving + builder.everyNode().pending(id) : app.instances();
        return new AppStatus(id, app.version(), configured, deploying, desired, serving, outdated, checked, since);
    }
}
