package io.slipway.scheduler.operations;

import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.ApiEvent;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupChanges;
import io.slipway.marathonapi.GroupScope;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RetentionVariables;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Strictness;
import io.slipway.replication.Decision;
import io.slipway.runtime.codes.Warning;
import io.slipway.runtime.codes.WarningCode;
import io.slipway.runtime.id.Ids;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.decision.DeploymentLifecycle;
import io.slipway.scheduler.decision.Effect;
import io.slipway.scheduler.deployment.Answered;
import io.slipway.scheduler.deployment.Deployment;
import io.slipway.scheduler.deployment.Planner;
import io.slipway.scheduler.group.Remarks;
import io.slipway.scheduler.group.TreeIndex;
import io.slipway.scheduler.hosts.HostCheck;
import io.slipway.scheduler.instance.Goal;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.operations.SchedulerApi.Options;
import io.slipway.scheduler.state.SchedulerCore;
import io.slipway.scheduler.volume.DataChecks;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the tree that a request asks for into a deployment, and cancels deployments. One object serves one decision.
 * Throws {@link ApiError} if a request is invalid or impossible; then nothing has changed.
 */
public final class Deployer {
    /** The maximum number of active deployments, unless a request has {@code force}. */
    static final int DEPLOYMENTS_MAX = 100;

    /** The maximum number of remarks in an answer. */
    private static final int REMARKS_MAX = 20;

    private final SchedulerCore core;
    private final DecisionBuilder builder;
    private final Ids ids;
    private final Instant version;
    private final Surroundings surroundings;

    /** @param builder an empty one */
    public Deployer(DecisionBuilder builder, Ids ids) {
        this(builder, ids, Surroundings.UNKNOWN);
    }

    /** For changes that can have new definitions. */
    public Deployer(DecisionBuilder builder, Ids ids, Surroundings surroundings) {
        this.surroundings = surroundings;
        this.core = builder.core();
        this.builder = builder;
        this.ids = ids;
        // Each tree needs its own version, also if several are created in one millisecond.
        Instant last = core.root().version();
        this.version = builder.now().isAfter(last) ? builder.now() : last.plusMillis(1);
    }

    DecisionBuilder builder() {
        return builder;
    }

    /** The version of everything that this decision changes. */
    Instant version() {
        return version;
    }

    /**
     * Returns the first answer to a repeated request; empty for a new one.
     *
     * @throws ApiError 422 if another request had the same idempotency key
     */
    public Optional<Decision<Entry, Effect, SchedulerApi.Deployment>> answered(Options options) {
        Answered.Request request = options.request();
        if (request == null) {
            return Optional.empty();
        }
        return core.answered(request.key()).map(known -> {
            if (!known.request().equals(request)) {
                throw ApiError.unprocessable("The Idempotency-Key '" + request.key()
                        + "' belongs to another request, which began deployment " + known.deployment()
                        + ". Use a new key for each request.");
            }
            var steps = core.deployment(known.deployment())
                    .map(Deployment::describe)
                    .orElse(List.of());
            return Decision.reply(
                    new SchedulerApi.Deployment(known.deployment(), known.version(), steps, known.created()));
        });
    }

    /** What a deployment of {@code target} would change. */
    Proposal proposal(Group target) {
        return Proposal.complete(
                core.trees().index(), RestoredImages.of(core, target, version).target(), version);
    }

    /** Starts a deployment that leads to {@code target}, or plans it for a dry run. */
    Decision<Entry, Effect, SchedulerApi.Deployment> deploy(Group target, Options options, ChangeScope scope) {
        Checks checks = options.checks();
        if (checks.level() != Strictness.NOTHING) {
            List<PathId> relabelled = scope.named().stream()
                    .filter(id -> !target.runSpec(id)
                            .map(RunSpec::labels)
                            .equals(core.runSpec(id).map(RunSpec::labels)))
                    .toList();
            checks = checks.and(new HostCheck(core.root(), target, relabelled, surroundings.edges())
                    .warnings(options.review(), false));
        }
        if (checks.level().refusesHarm()) {
            checks = checks.and(new NewImages(core, surroundings)
                    .warnings(
                            scope.named().stream()
                                    .flatMap(id -> target.runSpec(id).stream())
                                    .toList(),
                            () -> options.review()
                                    .checkDryRun(core.root(), proposal(target).root())));
        }
        return deploy(target, options.with(checks), scope, changes -> RestoredImages.inherited(core, changes));
    }

    /** @param pins returns the records with the digests of the new versions */
    Decision<Entry, Effect, SchedulerApi.Deployment> deploy(
            Group target, Options options, ChangeScope scope, Function<GroupChanges, List<Entry>> pins) {
        RestoredImages restored =
                RestoredImages.of(core, GroupScope.withEnforcedRoles(core.root(), target, version), version);
        Proposal proposal = Proposal.complete(core.trees().index(), restored.target(), version);
        review(proposal.root(), options);
        builder.inPlace().check(proposal.changes());
        if (options.checks().level() != Strictness.TAKEN) { // the package manager has asked
            RetentionVariables.refuseChange(proposal.changes());
        }
        List<String> ofData = new DataChecks(core, builder.data().users(), proposal.root())
                .check(proposal.changes(), scope.wipe(), options.review());
        Planner.Order order = new Planner.Order(ids.uuid().toString(), version, scope.killed(), scope.wipe());
        Deployment plan = Orphans.ending(plan(proposal, order), scope.orphans(), core);
        List<Warning> remarks = checked(ofData, scope.named(), proposal, options.checks());
        if (options.dryRun()) {
            return Decision.reply(
                    new SchedulerApi.Deployment(null, version, plan.describe(), scope.created(), remarks));
        }
        Optional<Deployment> release = StagedRequests.scaledDuring(proposal.changes(), core);
        if (release.isPresent()) { // it scales both versions
            builder.record(proposal.change());
            StagedRequests.scaleOld(builder, StagedRequests.scaled(proposal.changes()), version);
            scope.killed()
                    .forEach(id -> core.instances()
                            .get(id)
                            .ifPresent(one -> builder.dismiss(one, Goal.STOPPED, TaskOperations.KILL_REASON)));
            builder.publish(new ApiEvent.GroupChangeSuccess(scope.group(), version, builder.now()));
            return builder.decide(view(release.get(), Set.of(), remarks));
        }
        Set<Deployment> conflicts = core.deploymentsOf(plan.affected());
        if (conflicts.isEmpty() && !options.force()) { // a release may have lost the deployment that locks its apps
            StagedRequests.refuseOvertaking(proposal.changes(), core);
        }
        boolean yields = !Planner.onlyAutoscales(plan) && conflicts.stream().allMatch(Planner::onlyAutoscales);
        if (!conflicts.isEmpty() && !options.force() && !yields) {
            throw ApiError.locked(conflicts.stream().map(Deployment::id).toList());
        }
        if (!options.force() && core.deployments().size() >= DEPLOYMENTS_MAX) {
            throw ApiError.tooManyDeployments(DEPLOYMENTS_MAX);
        }
        Answered.Request request = options.request();
        Answered answered = request == null ? null : new Answered(request, plan, scope.created());
        begin(proposal, plan, conflicts, options, answered);
        StagedRequests.scaleOld(builder, StagedRequests.scaled(proposal.changes()), version);
        restored.records().forEach(builder::record);
        pins.apply(proposal.changes()).forEach(builder::record);
        builder.publish(new ApiEvent.GroupChangeSuccess(scope.group(), version, builder.now()));
        return builder.decide(view(plan, scope.created(), remarks));
    }

    /** Returns the warnings about these apps, unless one refuses the change. */
    private List<Warning> checked(List<String> ofData, Set<PathId> named, Proposal proposal, Checks checks) {
        Group after = checks.withoutLeaving(proposal.root());
        TreeIndex index = proposal.index().to(after, GroupChanges.between(proposal.root(), after));
        List<Warning> found = Stream.of(
                        Warning.all(WarningCode.DATA, ofData).stream(),
                        Remarks.on(named, core.root(), index).stream(),
                        named.stream()
                                .filter(id -> checks.level().refusesHarm())
                                .sorted()
                                .flatMap(id -> after.runSpec(id).stream())
                                .flatMap(spec -> Remarks.onSecrets(spec, surroundings.hasSecret())))
                .flatMap(warnings -> warnings)
                .filter(warning -> !checks.isExpected(warning))
                .toList();
        checks.refuse(found, core, after);
        return found.stream().limit(REMARKS_MAX).toList();
    }

    /** Like {@link #deploy}, for a request that only sets the number of instances of {@code id}. */
    Decision<Entry, Effect, SchedulerApi.Deployment> scale(PathId id, Group root, Options options, ChangeScope scope) {
        Optional<Deployment> release = core.deploymentOf(id);
        if (options.dryRun() || release.isEmpty() || !StagedRequests.scalesOnlyOld(id, core)) {
            return deploy(root, options, scope);
        }
        options.review().check(core.root(), root);
        StagedRequests.scaleOld(builder, List.of(root.runSpec(id).orElseThrow()), version);
        return builder.decide(view(release.get(), Set.of(), List.of()));
    }

    /** Has a release that runs two versions of an app replace each instance by one of the same version. */
    Decision<Entry, Effect, SchedulerApi.Deployment> restartBoth(PathId id, Deployment running, Options options) {
        if (!options.dryRun()) {
            options.review().checkEnding(Set.of(id));
            Set<InstanceId> sentenced = new HashSet<>(running.sentenced());
            sentenced.removeIf(one -> core.instances().get(one).isEmpty());
            core.instances(id).stream().filter(one -> one.run() != null).forEach(one -> sentenced.add(one.id()));
            Answered.Request request = options.request();
            builder.record(new Entry.DeploymentPut(
                    running.sentencing(sentenced), request == null ? null : new Answered(request, running, Set.of())));
        }
        return builder.decide(new SchedulerApi.Deployment(
                options.dryRun() ? null : running.id(), version, running.describe(), Set.of(), List.of()));
    }

    /** @return the deployment that reverts it; empty with {@code force} */
    public Decision<Entry, Effect, Optional<SchedulerApi.Deployment>> cancelDeployment(String id, Options options) {
        Deployment deployment = core.deployment(id).orElseThrow(() -> ApiError.unknownDeployment(id));
        options.review().checkEnding(deployment.affected());
        deployment.affected().forEach(app -> StagedRequests.refuseDuringRelease(app, core));
        if (options.force()) {
            DeploymentLifecycle.fail(builder, deployment, "it was cancelled; the apps keep their present state");
            return builder.decide(Optional.empty());
        }
        Deployment rollback = revert(deployment, Set.of(deployment), options);
        return builder.decide(Optional.of(view(rollback, Set.of(), List.of())));
    }

    /**
     * Starts a deployment that reverts {@code change}. {@link #DEPLOYMENTS_MAX} does not apply.
     *
     * @param replaced deployments to cancel, in addition to those of the same apps
     */
    Deployment revert(Deployment change, Set<Deployment> replaced, Options options) {
        Group root = Planner.reverted(change, core.root(), version);
        Proposal proposal = Proposal.of(core.trees().index(), root, version);
        options.review().checkUndo(core.root(), proposal.root());
        Deployment rollback = plan(proposal, Planner.Order.of(ids.uuid().toString(), version));
        Set<Deployment> conflicts = new LinkedHashSet<>(replaced);
        conflicts.addAll(core.deploymentsOf(rollback.affected()));
        begin(proposal, rollback, conflicts, options, null);
        return rollback;
    }

    private void review(Group after, Options options) {
        if (options.dryRun()) {
            options.review().checkDryRun(core.root(), after);
        } else {
            options.review().check(core.root(), after);
        }
    }

    private Deployment plan(Proposal proposal, Planner.Order order) {
        return Planner.plan(proposal.changes(), proposal.index().dependencies().layers(), order)
                .startingAt(builder.now());
    }

    private void begin(
            Proposal proposal,
            Deployment plan,
            Set<Deployment> conflicts,
            Options options,
            @Nullable Answered answered) {
        conflicts.forEach(conflict -> options.review().checkEnding(conflict.affected()));
        conflicts.forEach(conflict -> DeploymentLifecycle.fail(
                builder, conflict, "deployment " + plan.id() + " of the same apps has replaced it"));
        DeploymentLifecycle.begin(builder, proposal.change(), plan, answered);
    }

    private SchedulerApi.Deployment view(Deployment deployment, Set<PathId> created, List<Warning> remarks) {
        return new SchedulerApi.Deployment(deployment.id(), version, deployment.describe(), created, remarks);
    }
}
