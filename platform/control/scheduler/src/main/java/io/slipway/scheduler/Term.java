package io.slipway.scheduler;

import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.Fleet;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.replication.Decision;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.scheduler.analysis.ReleaseObserver;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.decision.Effect;
import io.slipway.scheduler.everynode.EveryNode;
import io.slipway.scheduler.inplace.DataGate;
import io.slipway.scheduler.inplace.ImagePulls;
import io.slipway.scheduler.inplace.InPlaceChanges;
import io.slipway.scheduler.inplace.VolumeUsers;
import io.slipway.scheduler.instance.Failure;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.moves.Moves;
import io.slipway.scheduler.reconcile.DeploymentReconciler;
import io.slipway.scheduler.reconcile.ReconcileLoop;
import io.slipway.scheduler.reconcile.Throttle;
import io.slipway.scheduler.snapshot.SchedulerSnapshot;
import io.slipway.scheduler.snapshot.SnapshotPublisher;
import io.slipway.scheduler.state.SchedulerCore;
import io.slipway.scheduler.tasks.MovedAgents;
import io.slipway.scheduler.tasks.Reactivations;
import io.slipway.scheduler.tasks.TaskKiller;
import io.slipway.scheduler.volume.NodeChoice;
import io.slipway.scheduler.volume.VolumeKeeper;
import io.slipway.scheduler.warmup.Warmups;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * One term of leadership. It owns what a leader keeps outside the log, so the next term starts without any of it. It
 * runs the {@link ReconcileLoop} on what decisions have changed, and publishes the new state. Runs on the event loop.
 */
final class Term {
    private static final Duration KILL_RETRY_INTERVAL = Duration.ofSeconds(10);

    /** The master sends no event when an agent is reactivated, or has another address. */
    private static final Duration DRAIN_CHECK_INTERVAL = Duration.ofSeconds(1);

    private static final Duration IN_PLACE_CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration RELEASE_CHECK_INTERVAL = Duration.ofMillis(500);

    private final TermLoop loop;
    private final Ids ids;
    private final SchedulerGateway gateway;
    private final SchedulerCore core;
    private final SnapshotPublisher published;
    private final Throttle publishing;
    private final Throttle volumes;
    private final HeldEvents events;
    private final InPlaceChanges inPlace;
    private final EveryNode everyNode;
    private final Decisions decisions;
    private final Moves moves;
    private final BooleanSupplier founding;
    private final MasterSession session;
    private final ReconcileLoop reconcileLoop;
    private final TaskKiller taskKiller;
    private final EffectRunner effects;
    private final Warmups warmups;
    private final ReleaseObserver observer;
    private final ReleaseLoop releaseLoop;
    private final Reactivations reactivations = new Reactivations();
    private final MovedAgents movedAgents = new MovedAgents();
    private boolean held;

    Term(TermContext context) {
        ComponentContext component = context.component();
        Connectors connectors = context.connectors();
        Set<String> roles = context.config().defaultAcceptedRoles();
        this.loop = new TermLoop(component.loop());
        this.ids = component.ids();
        this.gateway = context.gateway();
        this.core = context.core();
        this.published = context.published();
        this.publishing = new Throttle(loop, this::publish);
        this.events = new HeldEvents(context.listeners(), publishing::soon);
        ImagePulls pulls = new ImagePulls(loop, ids, core, pull -> connectors.puller.pull(pull), this::pullFailed);
        DataGate gate = new DataGate(core, gateway, new VolumeUsers(core, () -> connectors.guests));
        this.inPlace = new InPlaceChanges(core, gateway, roles, pulls, gate);
        this.everyNode = new EveryNode(loop, core, gateway, roles);
        this.decisions = new Decisions(context.shell(), inPlace, everyNode);
        this.founding = connectors.founding;
        this.moves =
                new Moves(core, loop.clock(), gate, roles, context.config().placement(), connectors::budget, this::owe);
        this.session = new MasterSession(
                context, loop, decisions, events, this::reconcileLoop, publishing, moves::isDeparting);
        this.reconcileLoop =
                new ReconcileLoop(loop, core, session.launchQueue(), this::reconcileRound, publishing, loop::isOpen);
        this.taskKiller = new TaskKiller(loop, core, context.proxies(), session::call, events, component.events());
        this.effects =
                new EffectRunner(taskKiller, events, component.events(), component.metrics(), this::updateSnapshot);
        this.warmups = new Warmups(core, (agent, task, ports) -> connectors.ports.open(agent, task, ports));
        this.observer = new ReleaseObserver(
                core,
                warmups,
                published.endpoints(),
                context.proxies(),
                () -> connectors.probes,
                () -> connectors.jobs);
        this.releaseLoop = new ReleaseLoop(core, ids, observer, decider -> decisions.decideNow(decider, false));
        this.volumes = new Throttle(loop, keeper(context.config())::run);
        Throttle releases = new Throttle(loop, this::advanceReleases);
        EventLoop.Timer unusedKills = loop.every(KILL_RETRY_INTERVAL, session::repeatKills);
        EventLoop.Timer unusedDrains = loop.every(DRAIN_CHECK_INTERVAL, this::checkAgents);
        EventLoop.Timer unusedInPlace = loop.every(IN_PLACE_CHECK_INTERVAL, this::checkInPlaceChanges);
        EventLoop.Timer unusedReleases = loop.every(RELEASE_CHECK_INTERVAL, releases::soon);
    }

    /** @param hold start and stop nothing until this is called again without it */
    void begin(boolean hold) {
        held = hold;
        if (founding.getAsBoolean() && core.frameworkId() == null) {
            decisions.make(builder -> builder.record(new Entry.RebalancingSet(true)));
        }
        reconcileLoop.begin();
        taskKiller.begin();
        reconcileLoop.run(core.everyApp());
        publish();
        if (!held) {
            session.open();
        }
    }

    /** Stops all timers, and ends what the master, proxies and listeners of events have of this term. */
    void end() {
        loop.close();
        events.release();
        session.close();
        taskKiller.close();
        observer.close();
    }

    private ReconcileLoop reconcileLoop() {
        return reconcileLoop;
    }

    MasterSession session() {
        return session;
    }

    /** Any thread. */
    DataGate data() {
        return inPlace.data();
    }

    /** Looks for instances that can get to their data now. */
    void checkVolumes() {
        if (!held) {
            volumes.soon();
        }
    }

    private VolumeKeeper keeper(SchedulerConfig config) {
        return new VolumeKeeper(
                core,
                inPlace.data(),
                ids,
                receiver -> gateway.fleet(fleet -> loop.execute(() -> receiver.accept(
                        new NodeChoice(core, fleet, config.defaultAcceptedRoles(), config.placement())))),
                decisions::make,
                apps -> {
                    apps.forEach(session.launchQueue()::reset);
                    publishing.soon();
                });
    }

    void stopDelayingKills() {
        taskKiller.stopDelaying();
    }

    void run(Effect effect) {
        effects.run(effect);
    }

    <T> CompletableFuture<T> decideAndPublish(Function<DecisionBuilder, Decision<Entry, Effect, T>> decider) {
        CompletableFuture<T> reply = decisions.decide(decider);
        if (reply.isCompletedExceptionally()) {
            return reply;
        }
        reconcileLoop.run();
        return publishWhenDurable().thenCompose(_ -> reply);
    }

    private DeploymentReconciler.Left reconcileRound(Set<PathId> apps, Set<String> deployments, Instant connectedAt) {
        if (held) {
            return DeploymentReconciler.Left.NOTHING;
        }
        if (inPlace.data().users().includesAny(apps)) {
            checkVolumes();
        }
        return decisions.decideNow(
                builder -> DeploymentReconciler.round(
                        builder, apps, deployments, moves::needsExtra, connectedAt, ids, warmups),
                DeploymentReconciler.Left.NOTHING);
    }

    /** No event tells that an obstacle has gone. */
    private void checkInPlaceChanges() {
        List<RunSpec> apps = inPlace.changing();
        inPlace.fetchImages(apps);
        if (!apps.isEmpty()) {
            reconcileLoop.run(apps.stream().map(RunSpec::id).collect(Collectors.toSet()));
            publishing.soon();
        }
    }

    private void pullFailed(Failure failure) {
        if (core.runSpec(failure.app()).isPresent()) {
            decisions.make(builder -> builder.record(new Entry.TaskFailed(failure)));
        }
    }

    /** Any thread. */
    Moves moves() {
        return moves;
    }

    private void owe(PathId app) {
        session.launchQueue().memory().owe(app);
    }

    private void move(Fleet fleet) {
        Set<PathId> changed = decisions.decideNow(builder -> builder.decide(moves.step(builder, fleet)), Set.of());
        if (!changed.isEmpty()) {
            reconcileLoop.run(changed);
            publishing.soon();
        }
    }

    private void checkAgents() {
        checkVolumes();
        if (session.knowsAllTasks() && moves.isDue()) {
            gateway.fleet(fleet -> loop.execute(() -> move(fleet)));
        }
        if (!held) {
            everyNode.refresh(apps -> {
                reconcileLoop.run(apps);
                publishing.soon();
            });
            gateway.agentsNotOffered()
                    .map(away -> reactivations.check(core.instances().moving(), away.keySet()))
                    .ifPresent(active -> session.cancelMoves(active::contains));
            if (decisions.decideNow(builder -> movedAgents.follow(builder, gateway.agentHosts()), 0) > 0) {
                reconcileLoop.soon();
                publishing.soon();
            }
        }
    }

    /** Advances releases, which also depend on time. After a failover, the state of their tasks must be known first. */
    private void advanceReleases() {
        boolean moved = session.knowsAllTasks()
                && releaseLoop.advance(
                        published.snapshot().releases(), loop.clock().now());
        Set<PathId> settled = warmups.takeProgressed();
        if (moved || !settled.isEmpty()) {
            reconcileLoop.run(settled);
            publishing.soon();
        }
    }

    private void publish() {
        CompletableFuture<Boolean> _ = publishWhenDurable();
    }

    private CompletableFuture<Boolean> publishWhenDurable() {
        return decisions.decide(builder -> new Decision<>(
                List.of(),
                List.of(new Effect.PublishSnapshot(SchedulerSnapshot.of(
                        core,
                        session.launchQueue().stats(),
                        session.launchQueue().delayTimes(),
                        obstacles(),
                        session.preemptions(),
                        gateway,
                        loop.clock()))),
                Boolean.TRUE));
    }

    private Map<InstanceId, String> obstacles() {
        Map<InstanceId, String> all = new HashMap<>(inPlace.obstacles());
        all.putAll(everyNode.obstacles());
        return all;
    }

    private void updateSnapshot(SchedulerSnapshot next) {
        published.publish(next);
        events.release();
    }
}
