package io.slipway.scheduler.reconcile;

import io.slipway.marathonapi.ApiEvent;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.DeploymentInfo.ActionType;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.ServiceLabels;
import io.slipway.marathonapi.UnreachableStrategy;
import io.slipway.placement.DataAccess;
import io.slipway.replication.Decision;
import io.slipway.runtime.id.Ids;
import io.slipway.scheduler.decision.ApiEvents;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.decision.DeploymentLifecycle;
import io.slipway.scheduler.decision.Effect;
import io.slipway.scheduler.deployment.Action;
import io.slipway.scheduler.deployment.Deployment;
import io.slipway.scheduler.deployment.Handover;
import io.slipway.scheduler.deployment.KeepRules;
import io.slipway.scheduler.deployment.KillOrder;
import io.slipway.scheduler.deployment.ReplaceRules;
import io.slipway.scheduler.deployment.ScaleRules;
import io.slipway.scheduler.everynode.NodePlan;
import io.slipway.scheduler.health.Serving;
import io.slipway.scheduler.instance.AppCounts;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.Endings;
import io.slipway.scheduler.instance.Goal;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.instance.InstanceMachine;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.moves.Departures;
import io.slipway.scheduler.release.Split;
import io.slipway.scheduler.state.SchedulerCore;
import io.slipway.scheduler.warmup.Warmups;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Moves apps and deployments towards their target: compares it with the current instances, and decides the next action.
 * It keeps no state, so it continues unchanged after a failover. One round performs one action per app; the resulting
 * records mark the app for the next round, until nothing is left to do. A round stops at a limit and leaves the rest to
 * the next one. Instances of a stateful service with plans are restarted by its plan {@code update}, not here.
 */
public final class DeploymentReconciler {
    /** The label that sets the timeout of an app's deployments in seconds. */
    static final String TIMEOUT_LABEL = AppDefinition.DEPLOYMENT_TIMEOUT_LABEL;

    private final SchedulerCore core;
    private final DecisionBuilder builder;
    private final Instant now;
    private final Instant connectedAt;
    private final Ids ids;
    private final Warmups warmups;

    /** The apps of the current step of each deployment. */
    private final Map<String, Set<PathId>> actingOn = new HashMap<>();

    private DeploymentReconciler(DecisionBuilder builder, Instant connectedAt, Ids ids, Warmups warmups) {
        this.warmups = warmups;
        this.core = builder.core();
        this.builder = builder;
        this.now = builder.now();
        this.connectedAt = connectedAt;
        this.ids = ids;
    }

    /** The apps and deployments that a round left to the next one. */
    public record Left(Set<PathId> apps, Set<String> deployments) {
        /** Nothing was left. */
        public static final Left NOTHING = new Left(Set.of(), Set.of());
    }

    /**
     * Performs one round for the changed apps and deployments.
     *
     * @param rebalanced whether an app has one instance more, because one moves to another node
     * @param connectedAt the time from which agents can count as unreachable: when this scheduler connected to the
     *     master
     */
    public static Decision<Entry, Effect, Left> round(
            DecisionBuilder builder,
            Set<PathId> apps,
            Set<String> deployments,
            Predicate<PathId> rebalanced,
            Instant connectedAt,
            Ids ids,
            Warmups warmups) {
        DeploymentReconciler reconciler = new DeploymentReconciler(builder, connectedAt, ids, warmups);
        Set<String> touched = new TreeSet<>(deployments);
        Left left = new Left(new TreeSet<>(), new TreeSet<>());
        for (PathId app : apps) {
            if (builder.isFull()) {
                left.apps().add(app);
                continue;
            }
            if (reconciler.removeAndExpire(app)) {
                continue;
            }
            Optional<Deployment> deployment = builder.core().deploymentOf(app);
            Optional<Split> split = builder.core().split(app);
            deployment.ifPresent(one -> touched.add(one.id()));
            if (builder.core().withholding(app).isPresent()) {
                split.map(Split::old).ifPresent(reconciler::keepOld);
            } else if (split.isPresent()) {
                reconciler.keepBoth(app, split.get());
            } else if (deployment.isPresent()) {
                reconciler.replaceLost(app, deployment.get());
            } else {
                reconciler.scaleToTarget(app, rebalanced.test(app));
            }
        }
        for (String id : touched) {
            if (builder.isFull()) {
                left.deployments().add(id);
            } else {
                builder.core().deployment(id).ifPresent(reconciler::advance);
            }
        }
        return builder.decide(left);
    }

    /** Removes ended instances, and expires unreachable ones, whether or not a deployment is running. */
    private boolean removeAndExpire(PathId id) {
        int before = builder.size();
        AppCounts counts = core.instances().counts(id);
        if (counts.leaving() == 0 && counts.unreachable() == 0) {
            return false;
        }
        RunSpec app = core.runSpec(id).orElse(null);
        for (Instance instance : core.instances(id)) {
            if (builder.isFull()) {
                break;
            }
            if (!instance.goal().stays()
                    && (instance.run() == null || instance.condition().isUnreachable())) {
                builder.remove(instance);
            } else if (app != null && isExpired(app, instance)) {
                expire(app, instance);
            }
        }
        return builder.size() > before;
    }

    private boolean isExpired(RunSpec app, Instance instance) {
        return instance.condition().isUnreachable()
                && Deadlines.of(app, instance, connectedAt, now)
                        .filter(deadline -> !deadline.isAfter(now))
                        .isPresent();
    }

    private void expire(RunSpec app, Instance instance) {
        if (instance.condition() == Condition.UNREACHABLE
                && app.unreachableStrategy() instanceof UnreachableStrategy.After after
                && after.expungeAfterSeconds() > after.inactiveAfterSeconds()) {
            Instance inactive = InstanceMachine.givenUp(instance, now);
            builder.put(inactive);
            builder.publish(ApiEvents.instanceChanged(inactive, inactive.condition(), now));
        } else {
            builder.dismiss(instance, leavingGoal(app, instance), "its agent has been unreachable for too long");
        }
    }

    /** An earlier definition may have had volumes, and the volume of an image may not be on record yet. */
    private Goal leavingGoal(RunSpec app, Instance instance) {
        return app.isResident()
                        || instance.isOrphan()
                        || !app.images().isEmpty()
                        || !core.volumes(app.id()).isEmpty()
                ? Goal.STOPPED
                : Goal.DECOMMISSIONED;
    }

    /** Starts or stops instances until the app has its configured number. */
    private void scaleToTarget(PathId id, boolean extra) {
        Optional<RunSpec> app = core.runSpec(id);
        if (app.filter(RunSpec::isOnEveryNode).isPresent()) {
            followNodes(app.orElseThrow(), false);
            return;
        }
        if (app.isPresent()) {
            // Instances with persistent volumes cannot move to another agent.
            if (!app.get().isResident() && core.instances().counts(id).moving() > 0) {
                leaveDrained(app.get());
            } else {
                scale(extra ? app.get().withInstances(app.get().instances() + 1) : app.get(), Set.of());
            }
            return;
        }
        for (Instance instance : core.instances(id)) {
            boolean spared = instance.isOrphan() && instance.run() != null;
            if (instance.goal().stays() && !spared && !builder.isFull()) {
                builder.dismiss(instance, Goal.STOPPED, "its app no longer exists");
            }
        }
    }

    /**
     * Replaces the instances on drained agents, unless their data is there. Those run until the master stops the first.
     * Then the others follow, because it would wait for a replacement that cannot start.
     */
    private void leaveDrained(RunSpec app) {
        DataAccess data = builder.data().access(app);
        if (Departures.canMove(core, app)) {
            replace(app, Set.of(), true);
            return;
        }
        int before = builder.size();
        scale(app, Set.of());
        if (builder.size() == before && core.instances().counts(app.id()).waiting() > 0) {
            core.instances(app.id()).stream()
                    .filter(one -> one.isMoving()
                            && !one.isToBeKilled()
                            && data.allows(one.placed().agentId()))
                    .forEach(one -> builder.restart(one, "its agent is being drained"));
        }
    }

    /** Gives each node its instance. Returns whether the app runs wherever it can. */
    private boolean followNodes(RunSpec app, boolean updating) {
        NodePlan plan = builder.everyNode().plan(app, updating);
        plan.stop().forEach((instance, reason) -> dismiss(app, instance, reason));
        for (Instance instance : plan.restart()) {
            if (!builder.isFull()) {
                builder.restart(instance, "a newer version replaces it");
            }
        }
        schedule(app, plan.start());
        return plan.isComplete();
    }

    /** Replaces lost instances with the previous version, while the new one waits for a job. */
    private void keepOld(RunSpec old) {
        if (old.isOnEveryNode()) {
            followNodes(old, false);
        } else {
            start(old, old.instances());
        }
    }

    /** Gives both versions of a blue-green or canary release their numbers of instances. */
    private void keepBoth(PathId id, Split split) {
        RunSpec app = core.runSpec(id).orElseThrow();
        Map<Boolean, List<Instance>> byVersion =
                core.instances(id).stream().filter(Instance::counts).collect(Collectors.partitioningBy(split::isNew));
        int missingOld = keep(split.old(), byVersion.getOrDefault(false, List.of()), split.wantedOld());
        int missingNew = keep(app, byVersion.getOrDefault(true, List.of()), split.wantedNew(app.instances()));
        // One version in each round, because both would take the same indexes.
        schedule(missingOld > 0 ? split.old() : app, missingOld > 0 ? missingOld : missingNew);
    }

    /** Stops the instances of one version that are not needed. Returns how many lack. */
    private int keep(RunSpec version, List<Instance> present, int wanted) {
        Set<InstanceId> sentenced =
                core.deploymentOf(version.id()).map(Deployment::sentenced).orElse(Set.of());
        KeepRules rules = KeepRules.of(version, present, wanted, sentenced, serving(version, present), now);
        rules.stop().forEach((instance, reason) -> dismiss(version, instance, reason));
        return rules.start();
    }

    /** Replaces lost instances of apps for which the running deployment currently has no action. */
    private void replaceLost(PathId id, Deployment deployment) {
        Optional<RunSpec> app = core.runSpec(id);
        Set<PathId> acting = actingOn.computeIfAbsent(
                deployment.id(),
                _ -> deployment.current().stream().map(Action::app).collect(Collectors.toSet()));
        if (app.isEmpty() || acting.contains(id)) {
            return;
        }
        boolean comes = deployment.steps().stream()
                .skip(deployment.currentStep())
                .flatMap(step -> step.actions().stream())
                .anyMatch(action -> action.app().equals(id));
        RunSpec before = deployment.before().get(id);
        int wanted = !comes ? app.get().instances() : before == null ? 0 : before.instances();
        if (wanted > 0 && app.get().isOnEveryNode()) {
            followNodes(app.get(), false);
        } else {
            start(app.get(), Math.min(wanted, app.get().instances()));
        }
    }

    /** Starts instances until there are {@code wanted}. */
    private void start(RunSpec app, int wanted) {
        AppCounts present = core.instances().counts(app.id());
        int start = ScaleRules.of(wanted, present.counting()).start();
        if (core.isStationary(app) || app.isSingleInstance()) {
            // A new instance can only take the place of one that has ended.
            start = Math.min(start, Math.max(0, wanted - present.all()));
        }
        schedule(app, start);
    }

    private void scale(RunSpec app, Set<InstanceId> sentenced) {
        ScaleRules rules =
                ScaleRules.of(app.instances(), core.instances().counts(app.id()).counting());
        start(app, app.instances());
        if (rules.stop() > 0) {
            List<Instance> candidates =
                    core.instances(app.id()).stream().filter(Instance::counts).toList();
            List<Instance> surplus = app.isResident() || !core.isStationary(app)
                    ? KillOrder.choose(app, candidates, sentenced, serving(app, candidates), rules.stop())
                    : KillOrder.byIndex(candidates, sentenced, rules.stop());
            surplus.forEach(instance -> dismiss(app, instance, "the app was scaled down"));
        }
    }

    /** The caller stops instances in a fixed order, so that the next round can continue. */
    private void dismiss(RunSpec app, Instance instance, String reason) {
        if (!builder.isFull()) {
            builder.dismiss(instance, leavingGoal(app, instance), reason);
        }
    }

    private void schedule(RunSpec app, int count) {
        String prefix = InstanceId.prefix(app.id());
        for (int index : new InstanceData(core, app).freeIndexes(Math.min(count, builder.remaining()))) {
            Instance instance = Instance.scheduled(
                    InstanceId.generate(prefix, now, ids.random()),
                    app.id(),
                    app.version(),
                    app.versionInfo().lastConfigChangeAt(),
                    index,
                    now);
            builder.put(instance);
            builder.publish(ApiEvents.instanceChanged(instance, Condition.SCHEDULED, now));
        }
    }

    private void advance(Deployment deployment) {
        if (Deadlines.of(deployment).filter(deadline -> !deadline.isAfter(now)).isPresent()) {
            DeploymentLifecycle.fail(
                    builder,
                    deployment,
                    "it was not complete after " + secondsSince(deployment) + " s, which exceeds " + TIMEOUT_LABEL);
            return;
        }
        boolean done = true;
        for (Action action : deployment.current()) {
            if (builder.isFull()) {
                return; // the records mark the app for the next round, and with it this deployment
            }
            done &= perform(deployment, action);
        }
        if (done) {
            deployment.current().forEach(action -> ApiEvents.checksChanged(builder, deployment, action));
            DeploymentLifecycle.stepDone(builder, deployment);
        }
    }

    private long secondsSince(Deployment deployment) {
        return Duration.between(deployment.startedAt(), now).toSeconds();
    }

    /** Performs the possible part of an action. Returns whether the action is complete. */
    private boolean perform(Deployment deployment, Action action) {
        if (action.type() == ActionType.StartApplication) {
            return true;
        }
        if (action.type() == ActionType.StopApplication) {
            return stop(deployment, action.app());
        }
        RunSpec app = deployment.after().get(action.app());
        if (app == null) {
            return true;
        }
        if (core.withholding(app.id()).isPresent()) {
            return false;
        }
        if (core.releases().split(app.id()).isEmpty() && resumeEnded(app)) {
            return false;
        }
        if (app.isOnEveryNode()) {
            return followNodes(app, true);
        }
        Optional<Split> split = core.releases().split(app.id());
        if (split.isPresent()) { // the release has it, and it may have been scaled, even to 0
            return action.type() != ActionType.RestartApplication
                    || (!split.get().keepsOld()
                            && core.instances(app.id()).stream()
                                    .noneMatch(one -> deployment.sentenced().contains(one.id()))
                            && core.runSpec(app.id())
                                    .filter(present -> isComplete(present, true))
                                    .isPresent());
        }
        int before = builder.size();
        if (action.type() == ActionType.RestartApplication) {
            replace(app, deployment.sentenced(), false);
        } else if (!Departures.of(core, app.id()).isEmpty()) {
            replace(app, deployment.sentenced(), true);
        } else {
            scale(app, deployment.sentenced());
        }
        return builder.size() == before && isComplete(app, action.type() == ActionType.RestartApplication);
    }

    /** Lets the instances that have ended with an earlier version run this one. Returns whether there are any. */
    private boolean resumeEnded(RunSpec app) {
        if (core.instances().counts(app.id()).ended() == 0) {
            return false;
        }
        List<Instance> outdated = core.instances(app.id()).stream()
                .filter(one -> one.hasEnded() && !isCurrent(app, one))
                .limit(builder.remaining())
                .toList();
        outdated.forEach(one -> builder.put(Endings.resumed(one, app, now)));
        return !outdated.isEmpty();
    }

    private boolean stop(Deployment deployment, PathId id) {
        RunSpec app = deployment.before().get(id);
        boolean wipe = deployment.wipe().contains(id);
        List<Instance> present = core.instances(id);
        for (Instance instance : present) {
            if (instance.goal().stays() && !builder.isFull()) {
                Goal goal = app == null ? Goal.STOPPED : wipe ? Goal.DECOMMISSIONED : leavingGoal(app, instance);
                builder.dismiss(instance, goal, "the app was removed");
            }
        }
        if (!present.isEmpty()) {
            return false;
        }
        if (wipe) {
            builder.wipe(core.volumes(id), Set.of(id));
        }
        builder.publish(new ApiEvent.AppTerminated(id, now));
        return true;
    }

    /** @param drain whether to replace the instances on drained agents only, and not before others serve for them */
    private void replace(RunSpec app, Set<InstanceId> sentenced, boolean drain) {
        List<Instance> old = new ArrayList<>();
        List<Instance> fresh = new ArrayList<>();
        List<Instance> returning = new ArrayList<>(); // being restarted
        int leaving = 0;
        boolean inPlace = new InstanceData(core, app).restartsInPlace();
        for (Instance instance : core.instances(app.id())) {
            // A waiting instance with volumes is not replaced: it starts with the current definition on its data.
            boolean current =
                    (drain ? !instance.isMoving() : isCurrent(app, instance)) || (inPlace && instance.run() == null);
            boolean ending = instance.isToBeKilled() && !instance.condition().isUnreachable();
            if (!instance.goal().stays() || ending) {
                leaving++;
                if (instance.goal().stays()) {
                    returning.add(instance);
                }
            } else if (instance.run() == null && !current) {
                builder.remove(instance.wanted(leavingGoal(app, instance), "its version is outdated"));
            } else if (!current) {
                old.add(instance);
            } else if (instance.counts()) {
                fresh.add(instance);
            }
        }
        int surplus = old.size() + fresh.size() + returning.size() - app.instances();
        boolean byPlan = ServiceLabels.isUpdatedByPlan(app);
        boolean byIndex = byPlan || (inPlace && !app.isResident() && surplus > 0);
        if (byIndex) {
            scaleDown(
                    app, Stream.of(old, fresh, returning).flatMap(List::stream).toList(), sentenced);
        } else if (app.isResident()) {
            surplus -= dismissIdle(app, fresh, returning, surplus);
        }
        Set<InstanceId> serving = serving(app, old);
        // As in Marathon, only new instances must be ready: an old one may have a readiness check that is wrong.
        int healthy = healthy(app, old);
        Set<InstanceId> freshServing = serving(app, warmups.settled(app, fresh));
        ReplaceRules.Count count = new ReplaceRules.Count(
                healthy, old.size() - healthy, freshServing.size(), fresh.size() - freshServing.size(), leaving);
        ReplaceRules rules = ReplaceRules.of(app, count, inPlace);
        schedule(app, rules.start());
        if (byIndex) {
            return;
        }
        boolean down = leaving > 0 || fresh.size() > freshServing.size();
        int stop = drain ? old.size() + freshServing.size() - app.instances() : rules.stop();
        if (!drain && healthy > 0 && warmups.keepsLastOld(app, fresh)) {
            stop = Math.min(stop, old.size() - 1);
        }
        for (Instance instance : KillOrder.choose(app, old, first(app, sentenced, freshServing), serving, stop)) {
            String reason = instance.isMoving() ? "its agent is being drained" : "a newer version replaces it";
            if (inPlace && surplus-- <= 0) {
                down |= restart(app, instance, down && serving.contains(instance.id()), reason);
            } else if (!builder.inPlace().awaitsImage(app, instance)) {
                dismiss(app, instance, reason);
            }
        }
        KillOrder.choose(app, fresh, sentenced, freshServing, fresh.size() - app.instances())
                .forEach(instance -> dismiss(app, instance, "the app has more instances than configured"));
    }

    /** The instances to stop before others: the sentenced ones, and those that have handed over. */
    private Set<InstanceId> first(RunSpec app, Set<InstanceId> sentenced, Set<InstanceId> freshServing) {
        Set<InstanceId> first = new HashSet<>(sentenced);
        Handover.of(app, List.of())
                .ifPresent(any -> first.addAll(Handover.relieved(core.instances(app.id()), freshServing)));
        return first;
    }

    private void scaleDown(RunSpec app, List<Instance> all, Set<InstanceId> sentenced) {
        KillOrder.byIndex(all, sentenced, all.size() - app.instances())
                .forEach(instance -> dismiss(app, instance, "the app was scaled down"));
    }

    /** Stops surplus instances that wait or are about to. Returns how many. */
    private int dismissIdle(RunSpec app, List<Instance> fresh, List<Instance> returning, int surplus) {
        List<Instance> idle = Stream.concat(
                        fresh.stream().filter(instance -> instance.run() == null), returning.stream())
                .sorted(Comparator.comparingLong(Instance::index).reversed())
                .limit(Math.max(0, surplus))
                .toList();
        idle.forEach(instance -> dismiss(app, instance, "the app has more instances than configured"));
        fresh.removeAll(idle);
        return idle.size();
    }

    /**
     * Kills the task and launches the next one, with the same index and data. Returns false if it has to wait.
     *
     * @param needed whether it serves while another instance is down; instances are resized one at a time
     */
    private boolean restart(RunSpec app, Instance instance, boolean needed, String reason) {
        if (builder.isFull()
                || (needed && builder.inPlace().resizes(app, instance))
                || builder.inPlace().obstacle(app, instance).isPresent()) {
            return false;
        }
        builder.restart(instance, reason);
        return true;
    }

    private boolean isComplete(RunSpec app, boolean allCurrent) {
        AppCounts counts = core.instances().counts(app.id());
        if (counts.leaving() > 0 || counts.running() + counts.ended() < app.instances()) {
            return false; // only running instances serve, and ended ones need not
        }
        int serving = 0;
        for (Instance instance : core.instances(app.id())) {
            if (!instance.goal().stays() || (allCurrent && !isCurrent(app, instance))) {
                return false;
            }
            serving += isServing(app, instance) ? 1 : 0;
        }
        return serving >= app.instances();
    }

    private static boolean isCurrent(RunSpec app, Instance instance) {
        return instance.configVersion().equals(app.versionInfo().lastConfigChangeAt());
    }

    private boolean isServing(RunSpec app, Instance instance) {
        return instance.hasEnded() || Serving.isServing(own(app, instance), instance);
    }

    /** The version that the instance runs, which may have had other health checks or none. */
    private RunSpec own(RunSpec app, Instance instance) {
        return isCurrent(app, instance)
                ? app
                : core.trees().versions(app.id()).stream()
                        .filter(version -> version.version().equals(instance.version()))
                        .findFirst()
                        .orElse(app);
    }

    private int healthy(RunSpec app, List<Instance> instances) {
        return (int) instances.stream()
                .filter(instance -> Serving.isHealthy(own(app, instance), instance))
                .count();
    }

    private Set<InstanceId> serving(RunSpec app, List<Instance> instances) {
        return instances.stream()
                .filter(instance -> isServing(app, instance))
                .map(Instance::id)
                .collect(Collectors.toSet());
    }
}
