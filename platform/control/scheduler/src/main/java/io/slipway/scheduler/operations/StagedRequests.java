package io.slipway.scheduler.operations;

import io.slipway.endpoints.ProxyKind;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.GroupChanges;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ReleaseCheck;
import io.slipway.marathonapi.ReleasePolicy;
import io.slipway.marathonapi.ReleaseRequest;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Staging;
import io.slipway.runtime.codes.Warning;
import io.slipway.runtime.codes.WarningCode;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.deployment.Deployment;
import io.slipway.scheduler.deployment.Planner;
import io.slipway.scheduler.health.Serving;
import io.slipway.scheduler.instance.ImageVolumes;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.release.Release;
import io.slipway.scheduler.release.Split;
import io.slipway.scheduler.state.SchedulerCore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The rules for requests about apps that run in two versions, or are to. */
final class StagedRequests {
    private StagedRequests() {}

    /**
     * Returns the policy of a new release. It loses the usual check if no proxy counts the requests of its apps.
     *
     * @param changes what the request changes
     * @param ignoresOthers whether running deployments are no obstacle, as in a forced dry run
     * @throws ApiError if the apps cannot be released in this way
     */
    static ReleasePolicy checked(
            ReleaseRequest request, GroupChanges changes, SchedulerCore core, boolean ignoresOthers) {

        Staging staging = request.policy().staging();
        List<RunSpec> present = changes.apps().stream()
                .filter(StagedRequests::restarts)
                .flatMap(app -> Stream.of(app.before(), app.after()))
                .toList();
        if (staging == null || present.isEmpty()) {
            return request.rollbackOpen() && canGoBack(changes, core)
                    ? request.policy().rollingBack()
                    : request.policy();
        }
        if (staging.steps().stream().anyMatch(Staging.Step::approval)) {
            stopped(changes).findFirst().ifPresent(app -> {
                throw ApiError.unprocessable("The new version of " + app + " has 0 instances, so the app would stop"
                        + " before the approval. Give it instances, or release it without a manual step.");
            });
        }
        for (RunSpec app : present) {
            if (app.scheduling().everyNode()) {
                throw ApiError.unprocessable(app.id() + " cannot run in two versions, because each node has one"
                        + " instance of it. Use the strategy rolling.");
            }
            if (app.isResident() || app.isSingleInstance()) {
                throw ApiError.unprocessable(app.id() + " cannot run in two versions, because it has persistent volumes"
                        + " or is a single instance. Use the strategy rolling.");
            }
            core.imageVolumes(app).stream().findFirst().map(ImageVolumes::path).ifPresent(path -> {
                throw ApiError.unprocessable(app.id() + " cannot run in two versions, because each instance keeps data"
                        + " in the VOLUME " + path + " of its image. Use the strategy rolling, or add 'scratch: ["
                        + path + "]' if no later task needs that data.");
            });
            DataUse.of(app).exclusive().stream().findFirst().ifPresent(volume -> {
                throw ApiError.unprocessable(
                        app.id() + " cannot run in two versions, because both would write to " + volume
                                + ". Use the strategy rolling, or set 'shared'"
                                + " of that volume if the program allows it.");
            });
            core.deploymentOf(app.id())
                    .filter(other -> !ignoresOthers && !Planner.onlyAutoscales(other))
                    .ifPresent(other -> {
                        throw new ApiError(
                                409,
                                "Deployment " + other.id() + " is changing " + app.id()
                                        + ", so there is no version to go back to. Wait for it, or cancel it.");
                    });
        }
        if (present.stream().flatMap(app -> ProxyKind.of(app).stream()).anyMatch(ProxyKind::counts)) {
            return request.policy();
        } else if (staging.checks().equals(ReleaseCheck.USUAL)) {
            return request.policy().with(staging.with(List.of()));
        } else if (staging.checks().stream().anyMatch(check -> check.type().isOfProxies())) {
            throw ApiError.unprocessable("The checks error-rate and latency need requests through the API port or a"
                    + " load balancer, but " + present.get(0).id()
                    + " has neither DCOS_SERVICE_NAME nor HAPROXY_GROUP.");
        }
        return request.policy();
    }

    /**
     * Whether a failure is rolled back if nobody has chosen: there is a working version to go back to, and it would not
     * meet data that the new one has converted. Jobs are no obstacle, as the old version serves during and after them.
     */
    private static boolean canGoBack(GroupChanges changes, SchedulerCore core) {
        boolean worked = false;
        for (GroupChanges.OfApp app : changes.apps()) {
            RunSpec before = app.before();
            RunSpec after = app.after();
            if (before == null || after == null || (!restarts(app) && before.instances() == after.instances())) {
                continue;
            }
            if (DataUse.isWrittenBy(before) || DataUse.isWrittenBy(after) || core.isStationary(after)) {
                return false;
            }
            worked |= (before.instances() == 0 && !before.isOnEveryNode())
                    || core.instances(app.id()).stream()
                            .anyMatch(one -> one.configVersion()
                                            .equals(before.versionInfo().lastConfigChangeAt())
                                    && Serving.isHealthy(before, one));
        }
        return worked;
    }

    /** The apps in whose tasks the checks of a release run commands, although it does not change their definition. */
    static List<RunSpec> enteredUnchanged(ReleasePolicy policy, GroupChanges changes) {
        Staging staging = policy.staging();
        if (staging == null
                || staging.checks().stream().noneMatch(check -> check.type() == ReleaseCheck.Type.COMMAND)) {
            return List.of();
        }
        return changes.apps().stream()
                .filter(StagedRequests::restarts)
                .flatMap(app ->
                        Stream.ofNullable(app.after()).filter(Objects.requireNonNull(app.before())::hasSameConfigAs))
                .toList();
    }

    /** Adds a warning for each app that the steps of a release do not protect. */
    static SchedulerApi.Deployment warned(SchedulerApi.Deployment made, ReleasePolicy policy, GroupChanges changes) {
        List<Warning> remarks = new ArrayList<>(made.warnings());
        if (policy.staging() != null) {
            stopped(changes)
                    .forEach(app -> remarks.add(new Warning(
                            WarningCode.OTHER,
                            "the new version of " + app + " has 0 instances, so the app stops without steps or checks",
                            app.toString(),
                            "")));
        }
        if (policy.strategy() == ReleasePolicy.Strategy.CANARY) {
            changes.apps().stream()
                    .filter(StagedRequests::restarts)
                    .filter(app ->
                            ProxyKind.of(Objects.requireNonNull(app.after())).contains(ProxyKind.VIP))
                    .forEach(app -> remarks.add(new Warning(
                            WarningCode.OTHER,
                            "the virtual IP of " + app.id() + " divides only new connections, so clients that stay"
                                    + " connected do not try the canary; limit the age of their connections",
                            app.id().toString(),
                            "")));
        }
        return new SchedulerApi.Deployment(made.id(), made.version(), made.steps(), made.created(), remarks);
    }

    private static Stream<PathId> stopped(GroupChanges changes) {
        return changes.apps().stream()
                .filter(StagedRequests::restarts)
                .filter(app -> Objects.requireNonNull(app.before()).instances() > 0
                        && Objects.requireNonNull(app.after()).instances() == 0)
                .map(GroupChanges.OfApp::id);
    }

    private static boolean restarts(GroupChanges.OfApp app) {
        return app.before() != null
                && app.after() != null
                && !app.before()
                        .versionInfo()
                        .lastConfigChangeAt()
                        .equals(app.after().versionInfo().lastConfigChangeAt());
    }

    /** The apps of a new release. One with steps may last for hours, so it leaves out those that it does not change. */
    static List<PathId> apps(ReleaseRequest request, GroupChanges changes) {
        return request.policy().staging() == null || changes.apps().isEmpty()
                ? request.ids()
                : changes.apps().stream().map(GroupChanges.OfApp::id).toList();
    }

    /** @throws ApiError 409 if a release divides the app, or waits for a job */
    static void refuseDuringRelease(PathId app, SchedulerCore core) {
        core.releases().awaitingJobs(app).ifPresent(release -> {
            throw new ApiError(
                    409, "Release " + release.id() + " of " + app + " waits for a job. Wait for it, or abort it.");
        });
        core.releases().dividing(app).ifPresent(release -> {
            String remedy = release.status().problem() == null
                    ? "Promote or abort it first."
                    : "It is being rolled back; try again when that has ended.";
            throw new ApiError(409, "Release " + release.id() + " runs two versions of " + app + ". " + remedy);
        });
    }

    /** @throws ApiError 409 if a change gives another configuration to an app that a release divides */
    static void refuseOvertaking(GroupChanges changes, SchedulerCore core) {
        changes.apps().stream()
                .filter(app ->
                        restarts(app) && core.releases().dividing(app.id()).isPresent())
                .forEach(app -> refuseDuringRelease(app.id(), core));
    }

    /** The deployment of the release that divides all changed apps, if the changes only scale them. */
    static Optional<Deployment> scaledDuring(GroupChanges changes, SchedulerCore core) {
        boolean scaling = !changes.apps().isEmpty()
                && changes.apps().stream().allMatch(app -> {
                    RunSpec after = app.after();
                    return after != null
                            && core.releases()
                                    .split(app.id())
                                    .filter(split -> split.configuredAt()
                                            .equals(after.versionInfo().lastConfigChangeAt()))
                                    .isPresent();
                });
        return scaling ? core.deploymentOf(changes.apps().get(0).id()) : Optional.empty();
    }

    /** Whether only the old version of an app is autoscaled. Then the new one keeps its number when it is scaled. */
    static boolean scalesOnlyOld(PathId app, SchedulerCore core) {
        return core.releases().dividing(app).isPresent()
                && core.split(app)
                        .filter(split -> split.keepsOld() && split.old().autoscale() != null)
                        .isPresent()
                && core.runSpec(app).filter(now -> now.autoscale() == null).isPresent();
    }

    /** Gives the old versions that releases keep the numbers of instances of these definitions. */
    static void scaleOld(DecisionBuilder builder, List<RunSpec> scaled, Instant now) {
        Map<String, Release> changed = new LinkedHashMap<>();
        for (RunSpec app : scaled) {
            if (builder.core()
                    .releases()
                    .split(app.id())
                    .filter(Split::keepsOld)
                    .isPresent()) {
                Release release = builder.core().releases().dividing(app.id()).orElseThrow();
                changed.put(
                        release.id(),
                        changed.getOrDefault(release.id(), release).withOldInstances(app.id(), app.instances(), now));
            }
        }
        changed.values().forEach(release -> builder.record(new Entry.ReleasePut(release)));
    }

    /** The new definitions of the apps that keep their tasks, and whose number of instances changes. */
    static List<RunSpec> scaled(GroupChanges changes) {
        return changes.apps().stream()
                .filter(app -> app.before() != null
                        && app.after() != null
                        && !restarts(app)
                        && app.before().instances() != app.after().instances())
                .map(app -> Objects.requireNonNull(app.after()))
                .toList();
    }
}
