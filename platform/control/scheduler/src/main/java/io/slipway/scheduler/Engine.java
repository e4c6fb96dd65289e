package io.slipway.scheduler;

import io.slipway.endpoints.Proxies;
import io.slipway.framework.MasterConnection;
import io.slipway.framework.PriorityReporter;
import io.slipway.marathonapi.ApiEvent;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.PreemptionNotice;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.replication.Decision;
import io.slipway.replication.LogException;
import io.slipway.replication.NotLeadingException;
import io.slipway.replication.ReplicatedLog;
import io.slipway.replication.Shell;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.scheduler.analysis.ReleaseObserver;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.decision.Effect;
import io.slipway.scheduler.everynode.EveryNode;
import io.slipway.scheduler.inplace.ImagePulls;
import io.slipway.scheduler.inplace.InPlaceChanges;
import io.slipway.scheduler.inplace.VolumeHolds;
import io.slipway.scheduler.instance.Failure;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.launch.LaunchPlan;
import io.slipway.scheduler.launch.LaunchQueue;
import io.slipway.scheduler.launch.OfferProcessor;
import io.slipway.scheduler.launch.RestingPorts;
import io.slipway.scheduler.offers.OfferDemand;
import io.slipway.scheduler.offers.OfferRoles;
import io.slipway.scheduler.priority.AppPriorities;
import io.slipway.scheduler.reconcile.DeploymentReconciler;
import io.slipway.scheduler.reconcile.ReconcileLoop;
import io.slipway.scheduler.reconcile.Throttle;
import io.slipway.scheduler.snapshot.SchedulerSnapshot;
import io.slipway.scheduler.snapshot.SnapshotPublisher;
import io.slipway.scheduler.state.PinnedImages;
import io.slipway.scheduler.state.SchedulerCore;
import io.slipway.scheduler.tasks.DrainedAgents;
import io.slipway.scheduler.tasks.GoneAgents;
import io.slipway.scheduler.tasks.MasterResync;
import io.slipway.scheduler.tasks.MovedAgents;
import io.slipway.scheduler.tasks.Reactivations;
import io.slipway.scheduler.tasks.StatusUpdates;
import io.slipway.scheduler.tasks.TaskKiller;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the core: processes events from the master and requests from the API, runs the {@link ReconcileLoop} on what
 * they changed, and publishes the new state to readers. Runs on the event loop; methods for any thread say so.
 */
final class Engine implements Shell.LeadershipListener<SchedulerCore>, MasterConnection.Handler {
    private static final Logger LOG = LoggerFactory.getLogger(Engine.class);
    private static final Duration KILL_RETRY_INTERVAL = Duration.ofSeconds(10);
    private static final Duration FOLLOWER_REFRESH_INTERVAL = Duration.ofMillis(200);

    /** The master sends no event when an agent is reactivated, or has another address. */
    private static final Duration DRAIN_CHECK_INTERVAL = Duration.ofSeconds(1);

    private static final Duration IN_PLACE_CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration RELEASE_CHECK_INTERVAL = Duration.ofMillis(500);

    /** After this time, task reconciliation with a new master is complete. */
    private static final Duration RECONCILIATION_TIME = Duration.ofSeconds(5);

    private static final Duration KILL_CHECK_INTERVAL = Duration.ofMillis(50);

    /** The loop counts as stuck if it did not run the periodic kills for this time. */
    private static final Duration STUCK_AFTER = KILL_RETRY_INTERVAL.multipliedBy(3);

    private static final UnitHealth.Unit UNIT = new UnitHealth.Unit(
            "slipway-scheduler", "Slipway Scheduler", "Keeps apps running on what the master offers");

    private final SchedulerConfig config;
    private final EventLoop loop;
    private final Ids ids;
    private final Metrics metrics;
    private final HeldEvents events;
    private final SchedulerGateway gateway;
    private final SchedulerCore core = new SchedulerCore();
    private final Shell<SchedulerCore, Entry, Effect> shell;
    private final MasterConnection masterConnection;
    private final MasterResync masterResync;
    private final TaskKiller taskKiller;
    private final OfferProcessor offerProcessor;
    private final Throttle publishing;
    private final Throttle releases;
    private final OfferDemand offerDemand;
    private final LaunchQueue launchQueue;
    private final AppPriorities priorities;
    private final RestingPorts restingPorts;
    private final Reactivations reactivations = new Reactivations();
    private final MovedAgents movedAgents = new MovedAgents();
    private final ReconcileLoop reconcileLoop;
    private final SnapshotPublisher published;
    private final Proxies proxies;
    private final InPlaceChanges inPlace;
    private final EveryNode everyNode;
    private final ImagePulls imagePulls;
    private final ReleaseObserver observer;
    private final ReleaseLoop releaseLoop;
    private Instant subscribedAt = Instant.EPOCH;
    /** Whether the state is that of a backup, by which later tasks would be killed or started twice. */
    private volatile boolean held;

    private volatile boolean leading;
    private volatile String masterProblem = "is not yet connected to a master";
    private volatile String failure = "";
    private volatile long lastTickNanos;
    private volatile int waitingChanges;

    Engine(
            SchedulerConfig config,
            ComponentContext context,
            ReplicatedLog log,
            SchedulerGateway gateway,
            Consumer<ApiEvent> listeners) {
        this.gateway = gateway;
        this.config = config;
        this.loop = context.loop();
        this.ids = context.ids();
        this.metrics = context.metrics();
        this.publishing = new Throttle(loop, this::publish);
        this.events = new HeldEvents(listeners, publishing::soon);
        this.imagePulls = new ImagePulls(loop, ids, core.images(), this::pullFailed);
        this.inPlace = new InPlaceChanges(core, gateway, config.defaultAcceptedRoles(), imagePulls);
        this.everyNode = new EveryNode(loop, core, gateway, config.defaultAcceptedRoles());
        this.published = new SnapshotPublisher(
                SchedulerSnapshot.of(core, Map.of(), Map.of(), Map.of(), Map.of(), gateway, loop.clock()));
        this.proxies = new Proxies(loop.clock()::nanoTime, published::runs);
        this.masterConnection = new MasterConnection(loop, gateway, ids, this);
        this.taskKiller = new TaskKiller(loop, core, proxies, masterConnection::call, events, context.events());
        this.masterResync =
                new MasterResync(loop, core, this::decide, () -> leading && masterConnection.isSubscribed());
        this.restingPorts = new RestingPorts(loop.clock());
        this.offerProcessor = new OfferProcessor(loop, this::plan, this::launch);
        this.observer = new ReleaseObserver(core, published.endpoints(), proxies);
        this.releaseLoop = new ReleaseLoop(core, ids, observer, decider -> decideNow(decider, false));
        this.releases = new Throttle(loop, this::advanceReleases);
        OfferRoles roles = new OfferRoles(config.roles(), config.defaultAcceptedRoles());
        this.offerDemand = new OfferDemand(loop, masterConnection, roles, this::registration);
        this.launchQueue = new LaunchQueue(loop, core, roles, offerDemand, this::isLeading);
        this.priorities = new AppPriorities(
                core,
                config.defaultAcceptedRoles(),
                launchQueue::isDelayed,
                source -> new PriorityReporter(loop, gateway, source, this::sendInOrder));
        launchQueue.onChange(priorities::changed);
        this.reconcileLoop =
                new ReconcileLoop(loop, core, launchQueue, this::reconcileRound, publishing, this::isLeading);
        EffectRunner effects = new EffectRunner(taskKiller, events, context.events(), metrics, this::updateSnapshot);
        this.shell = new Shell<>(loop, log, "scheduler", core, effects::run, this);
        EventLoop.Timer unusedKills = loop.every(KILL_RETRY_INTERVAL, this::repeatKills);
        EventLoop.Timer unusedDrains = loop.every(DRAIN_CHECK_INTERVAL, this::checkAgents);
        EventLoop.Timer unusedInPlace = loop.every(IN_PLACE_CHECK_INTERVAL, this::checkInPlaceChanges);
        EventLoop.Timer unusedReleases = loop.every(RELEASE_CHECK_INTERVAL, releases::soon);
        EventLoop.Timer unusedRefresh = loop.every(FOLLOWER_REFRESH_INTERVAL, this::refreshOnFollower);
        SchedulerMeters.register(metrics, published::snapshot);
        metrics.gauge("scheduler.changes.waiting", () -> waitingChanges);
    }

    /** The published state. Any thread. */
    SnapshotPublisher published() {
        return published;
    }

    /** What proxies have reported. Any thread. */
    Proxies proxies() {
        return proxies;
    }

    VolumeHolds holds() {
        return inPlace.holds();
    }

    ImagePulls imagePulls() {
        return imagePulls;
    }

    /** What observes releases. Any thread. */
    ReleaseObserver releases() {
        return observer;
    }

    /** Whether this process leads. Any thread. */
    boolean isLeading() {
        return leading;
    }

    /** The scheduler's health. Any thread. */
    UnitHealth health() {
        if (!failure.isEmpty()) {
            return UNIT.unwell(failure);
        }
        if (!leading) {
            return UNIT.well("is a follower");
        }
        long stuckNanos = loop.clock().nanoTime() - lastTickNanos;
        if (stuckNanos > STUCK_AFTER.toNanos()) {
            return UNIT.unwell("its event loop is stuck or overloaded, no progress for "
                    + Duration.ofNanos(stuckNanos).toSeconds() + " s; 'slipway diagnose' takes a thread dump");
        }
        return UNIT.unless(masterProblem, "leads, and is subscribed at the master");
    }

    /** Makes a decision on the loop. Completes when it is durable and published to readers. Any thread. */
    <T> CompletableFuture<T> submit(Function<DecisionBuilder, Decision<Entry, Effect, T>> decider) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        try {
            loop.execute(() -> submitOnLoop(decider).whenComplete((value, failure) -> {
                if (failure == null) {
                    answer.complete(value);
                } else {
                    answer.completeExceptionally(failure);
                }
            }));
        } catch (RuntimeException e) {
            answer.completeExceptionally(e);
        }
        return answer;
    }

    /** Refuses users' changes when the log is too slow. Events from the master are always processed. */
    private <T> CompletableFuture<T> submitOnLoop(Function<DecisionBuilder, Decision<Entry, Effect, T>> decider) {
        waitingChanges = shell.waiting();
        if (waitingChanges >= config.waitingChangesMax()) {
            metrics.count("scheduler.changes.refused");
            return CompletableFuture.failedFuture(
                    new RejectedExecutionException(waitingChanges + " changes are already waiting for the log"));
        }
        return decideAndPublish(decider);
    }

    private <T> CompletableFuture<T> decideAndPublish(Function<DecisionBuilder, Decision<Entry, Effect, T>> decider) {
        CompletableFuture<T> reply = decide(decider);
        if (reply.isCompletedExceptionally()) {
            return reply;
        }
        reconcileLoop.run();
        return publishWhenDurable().thenCompose(unused -> reply);
    }

    private <T> CompletableFuture<T> decide(Function<DecisionBuilder, Decision<Entry, Effect, T>> decider) {
        return shell.submitNow((state, now) -> decider.apply(new DecisionBuilder(state, inPlace, everyNode, now)));
    }

    /**
     * Makes a decision and returns its reply without waiting until it is durable. Returns {@code fallback} if that
     * fails.
     */
    private <T> T decideNow(Function<DecisionBuilder, Decision<Entry, Effect, T>> decider, T fallback) {
        List<T> decided = new ArrayList<>(List.of(fallback));
        decide((DecisionBuilder builder) -> {
                    Decision<Entry, Effect, T> decision = decider.apply(builder);
                    decided.set(0, decision.reply());
                    return decision;
                })
                .exceptionally(failure -> logFailure(failure, fallback));
        return decided.get(0);
    }

    /** Ends the launch delay of {@code app}. Returns false if none of its instances wait. */
    CompletableFuture<Boolean> resetDelay(PathId app) {
        return submit(builder -> Decision.reply(launchQueue.reset(app)));
    }

    /** Sends all delayed kills now. Returns the ids of the killed tasks that still run after {@code timeout}. */
    CompletableFuture<List<String>> finish(Duration timeout) {
        CompletableFuture<List<String>> left = new CompletableFuture<>();
        loop.execute(() -> {
            taskKiller.stopDelaying();
            awaitKills(loop.clock().nanoTime() + timeout.toNanos(), left);
        });
        return left;
    }

    private void awaitKills(long deadline, CompletableFuture<List<String>> left) {
        List<String> ending = StreamSupport.stream(core.instances().all().spliterator(), false)
                .filter(instance -> instance.isToBeKilled()
                        || (instance.isActive()
                                && core.root().app(instance.app()).isEmpty()))
                .filter(instance -> !instance.condition().isUnreachable())
                .map(instance -> instance.taskId().value())
                .toList();
        if (!leading || ending.isEmpty() || loop.clock().nanoTime() >= deadline) {
            left.complete(ending);
        } else {
            EventLoop.Timer unused = loop.schedule(KILL_CHECK_INTERVAL, () -> awaitKills(deadline, left));
        }
    }

    void close() {
        loop.execute(() -> {
            leading = false;
            masterConnection.close();
            masterResync.end();
            taskKiller.forget();
        });
    }

    void restart() {
        loop.execute(() -> {
            if (leading) {
                following();
                leading(core);
            }
        });
    }

    // Leadership

    @Override
    public void leading(SchedulerCore complete) {
        LOG.info(
                "scheduler: leads, with {} apps, {} instances and {} deployments",
                core.root().allApps().size(),
                core.instances().size(),
                core.deployments().size());
        launchQueue.begin();
        reconcileLoop.begin();
        taskKiller.begin();
        updateSnapshot(); // before leading is true: readers of a leader must not get outdated state
        lastTickNanos = loop.clock().nanoTime();
        leading = true;
        reconcileLoop.run(core.everyApp());
        publish();
        if (!held) {
            masterConnection.open(this::registration);
        }
    }

    /** Before the log starts. */
    void hold() {
        held = true;
        masterProblem = "was restored from a backup, and waits for the agents to report their tasks";
    }

    /** Any thread. */
    void resume() {
        loop.execute(() -> {
            boolean waits = held && leading;
            held = false;
            if (waits) {
                leading(core);
            }
        });
    }

    @Override
    public void following() {
        leading = false;
        events.release();
        masterConnection.close();
        masterResync.end();
        taskKiller.forget();
        observer.forget();
        movedAgents.forget();
        priorities.subscribed(false);
        everyNode.forget();
        holds().clear();
        offerProcessor.forget();
    }

    @Override
    public void failed(LogException cause) {
        LOG.error("scheduler: stopping because the log has failed", cause);
        failure = "its log failed: " + cause.getMessage();
        following();
    }

    /** On a follower, publishes the state that the log has delivered so far. */
    private void refreshOnFollower() {
        if (leading) {
            return;
        }
        boolean touched = !core.takeTouchedApps().isEmpty();
        touched |= !core.takeTouchedDeployments().isEmpty();
        touched |= core.releases().all() != published.snapshot().releases();
        if (touched || !core.root().version().equals(published.snapshot().root().version())) {
            updateSnapshot();
        }
    }

    private Map<InstanceId, String> obstacles() {
        Map<InstanceId, String> all = new HashMap<>(inPlace.obstacles());
        all.putAll(everyNode.obstacles());
        return all;
    }

    private void updateSnapshot() {
        updateSnapshot(SchedulerSnapshot.of(core, Map.of(), Map.of(), obstacles(), Map.of(), gateway, loop.clock()));
    }

    private void updateSnapshot(SchedulerSnapshot next) {
        published.publish(next);
        events.release();
    }

    private MasterConnection.Registration registration() {
        OfferDemand.RegisteredRoles roles = offerDemand.registerRoles();
        FrameworkInfo framework = new FrameworkInfo(
                core.frameworkId(),
                config.frameworkName(),
                "",
                List.copyOf(roles.roles()),
                config.failoverTimeout(),
                true,
                config.hostname(),
                "",
                config.frontDoor().get(),
                Set.of(
                        FrameworkInfo.Capability.PARTITION_AWARE,
                        FrameworkInfo.Capability.TASK_KILLING_STATE,
                        FrameworkInfo.Capability.MULTI_ROLE,
                        FrameworkInfo.Capability.GPU_RESOURCES),
                Map.of());
        return new MasterConnection.Registration(
                roles.borrows() ? framework.borrowing() : framework, roles.suppressed());
    }

    // The master

    @Override
    public void onEvents(List<Event> events) {
        List<StatusUpdates.Report> reports = new ArrayList<>();
        List<StatusUpdates.Report> notices = new ArrayList<>();
        List<Offer> offers = new ArrayList<>();
        for (Event event : events) {
            if (event instanceof Event.Update update) {
                (PreemptionNotice.of(update.status()).isPresent() ? notices : reports)
                        .add(StatusUpdates.Report.of(update.status()));
            } else if (event instanceof Event.Offers more) {
                offers.addAll(more.offers());
            } else {
                onUpdates(reports);
                onOffers(offers);
                onEvent(event);
            }
        }
        onUpdates(reports);
        onOffers(offers);
        onNotices(notices);
    }

    private void onNotices(List<StatusUpdates.Report> notices) {
        for (int begin = 0; begin < notices.size(); begin += StatusUpdates.TOGETHER_MAX) {
            List<StatusUpdates.Report> these =
                    notices.subList(begin, Math.min(notices.size(), begin + StatusUpdates.TOGETHER_MAX));
            if (decideNow(builder -> priorities.answer(builder, these), 0) > 0) {
                reconcileLoop.soon();
            }
        }
    }

    /** Sends a call after those of earlier decisions. */
    private void sendInOrder(Call call) {
        decideNow(
                builder -> {
                    builder.send(call);
                    return builder.decide(true);
                },
                false);
    }

    /** Processes offers together, in one launch plan, and clears the list. */
    private void onOffers(List<Offer> offers) {
        if (!offers.isEmpty()) {
            metrics.count("scheduler.offers", offers.size());
            Set<AgentId> offered = offers.stream().map(Offer::agentId).collect(Collectors.toSet());
            cancelMoves(offered::contains); // drained agents are not offered
            offerProcessor.add(offers);
            offers.clear();
        }
    }

    /** No event tells that an obstacle has gone. */
    private void checkInPlaceChanges() {
        List<RunSpec> apps = leading ? inPlace.changing() : List.of();
        inPlace.fetchImages(apps);
        if (!apps.isEmpty()) {
            reconcileLoop.run(apps.stream().map(RunSpec::id).collect(Collectors.toSet()));
            publishing.soon();
        }
    }

    private void pullFailed(Failure failure) {
        if (core.runSpec(failure.app()).isPresent()) {
            decideNow(
                    builder -> {
                        builder.record(new Entry.TaskFailed(failure));
                        return builder.decide(true);
                    },
                    false);
        }
    }

    private void checkAgents() {
        if (leading && !held) {
            everyNode.refresh(apps -> {
                reconcileLoop.run(apps);
                publishing.soon();
            });
            gateway.agentsNotOffered()
                    .map(away -> reactivations.check(core.instances().moving(), away.keySet()))
                    .ifPresent(active -> cancelMoves(active::contains));
            if (decideNow(builder -> movedAgents.follow(builder, gateway.agentHosts()), 0) > 0) {
                reconcileLoop.soon();
                publishing.soon();
            }
        }
    }

    /** Advances releases, which also depend on time. After a failover, the state of their tasks must be known first. */
    private void advanceReleases() {
        if (!leading
                || !masterConnection.isSubscribed()
                || loop.clock().now().isBefore(subscribedAt.plus(RECONCILIATION_TIME))) {
            return;
        }
        if (releaseLoop.advance(published.snapshot().releases(), loop.clock().now())) {
            reconcileLoop.run();
            publishing.soon();
        }
    }

    /**
     * Keeps instances on their agent that were to move because it was drained, if it is active again. Called before
     * offers are processed, so that no replacement is launched.
     */
    private void cancelMoves(Predicate<AgentId> inUse) {
        List<Instance> moving = core.instances().moving();
        if (moving.stream().anyMatch(instance -> inUse.test(instance.placed().agentId()))
                && decideNow(builder -> DrainedAgents.stay(builder, moving, inUse), 0) > 0) {
            reconcileLoop.run();
            publishing.soon();
        }
    }

    private void onEvent(Event event) {
        if (event instanceof Event.Subscribed subscribed) {
            onSubscribed(subscribed);
        } else if (event instanceof Event.WaitingExplained explained) {
            priorities.explained(explained);
            publishing.soon();
        } else if (event instanceof Event.Failure failure) {
            AgentId agent = failure.agentId();
            LOG.info("scheduler: agent {} is gone: {}", agent, failure.message());
            if (agent != null) {
                masterResync.agentLost(agent);
            }
        }
        // Rescinded offers need no action: each was already accepted or declined. The connection handles heartbeats.
    }

    private void onSubscribed(Event.Subscribed subscribed) {
        FrameworkId before = core.frameworkId();
        boolean known = subscribed.frameworkId().equals(before);
        masterProblem = "";
        subscribedAt = loop.clock().now();
        offerProcessor.forget();
        LOG.info("scheduler: subscribed at {} as framework {}", subscribed.masterId(), subscribed.frameworkId());
        decide(builder -> {
            if (!known) {
                builder.record(new Entry.FrameworkIdChanged(subscribed.frameworkId()));
            }
            builder.publish(
                    known
                            ? new ApiEvent.SchedulerReregistered(subscribed.masterId(), builder.now())
                            : new ApiEvent.SchedulerRegistered(
                                    subscribed.frameworkId().value(), subscribed.masterId(), builder.now()));
            return builder.decide(known);
        });
        reconcileLoop.connectionChanged(true);
        launchQueue.subscribed();
        priorities.subscribed(true);
        masterResync.begin();
        reconcileLoop.run(core.everyApp());
        publishing.soon();
    }

    @Override
    public void onDisconnected(String reason) {
        offerProcessor.forget();
        LOG.warn("scheduler: lost the connection to the master ({}); tasks keep running, reconnecting", reason);
        masterResync.end();
        masterProblem = "is not connected to the master: " + reason;
        reconcileLoop.connectionChanged(false);
        priorities.subscribed(false);
        events.accept(new ApiEvent.SchedulerDisconnected(loop.clock().now()));
    }

    @Override
    public void onRefused(Event.Refused refusal) {
        FrameworkId id = core.frameworkId();
        masterProblem = "is refused by the master: " + refusal.message();
        LOG.error("scheduler: the master refuses framework {}: {}", id, refusal.message());
        if (id != null && refusal.isRemoved()) {
            // The framework was removed permanently, and its tasks were killed. Register as a new framework, and
            // restart the apps.
            decide(builder -> {
                builder.record(new Entry.FrameworkIdChanged(null));
                return builder.decide(id);
            });
        }
    }

    private LaunchPlan plan(List<Offer> offers) {
        LaunchPlan.Context context = new LaunchPlan.Context(
                config.frontDoor(),
                config.defaultAcceptedRoles(),
                config.placement(),
                launchQueue::isDelayed,
                ids.random().nextInt(Integer.MAX_VALUE / 2),
                restingPorts,
                launchQueue.stats(),
                metrics);
        LaunchPlan launchPlan = LaunchPlan.plan(core, offers, loop.clock().now(), context);
        launchQueue.stats(launchPlan.stats());
        return launchPlan;
    }

    /** Returns false if the decision failed. */
    private boolean launch(LaunchPlan launchPlan) {
        boolean decided = decideNow(builder -> withReply(launchPlan.decide(builder), true), false);
        reconcileLoop.soon();
        publishing.soon();
        return decided;
    }

    private static <T> Decision<Entry, Effect, T> withReply(Decision<Entry, Effect, ?> decision, T reply) {
        return new Decision<>(decision.records(), decision.effects(), reply);
    }

    /** Processes status updates, many in one decision, and clears the list. */
    private void onUpdates(List<StatusUpdates.Report> reports) {
        reports.forEach(report -> {
            report.ref().ifPresent(masterResync::statusReceived);
            report.ending(core).ifPresent(run -> restingPorts.add(run.agentId(), run.ports()));
            GoneAgents.connectedAgent(report.status()).ifPresent(masterResync::agentConnected);
        });
        for (int begin = 0; begin < reports.size(); ) {
            int end = StatusUpdates.together(reports, begin);
            List<StatusUpdates.Report> these = reports.subList(begin, end);
            decideNow(builder -> decideUpdates(builder, these), List.<StatusUpdates.Result>of())
                    .forEach(this::taskFailed);
            begin = end;
        }
        if (!reports.isEmpty()) {
            reports.clear();
            reconcileLoop.soon();
            publishing.soon();
        }
    }

    private Decision<Entry, Effect, List<StatusUpdates.Result>> decideUpdates(
            DecisionBuilder builder, List<StatusUpdates.Report> reports) {
        if (shell.formatLevel() >= PinnedImages.LEVEL) {
            StatusUpdates.pinImages(builder, reports);
        }
        return StatusUpdates.decide(builder, reports);
    }

    private void taskFailed(StatusUpdates.Result result) {
        RunSpec app = result.failedApp();
        if (app != null) {
            launchQueue.failed(app, result.ran());
            metrics.count("scheduler.tasks.failed");
        }
    }

    private DeploymentReconciler.Left reconcileRound(Set<PathId> apps, Set<String> deployments, Instant connectedAt) {
        if (held) {
            return DeploymentReconciler.Left.NOTHING;
        }
        return decideNow(
                builder -> DeploymentReconciler.round(builder, apps, deployments, connectedAt, ids),
                DeploymentReconciler.Left.NOTHING);
    }

    private static <T> T logFailure(Throwable failure, T fallback) {
        if (!(failure instanceof NotLeadingException)) {
            LOG.error("scheduler: a reconciliation step failed", failure);
        }
        return fallback;
    }

    /** Repeats kills of tasks that have not ended. */
    private void repeatKills() {
        lastTickNanos = loop.clock().nanoTime();
        waitingChanges = shell.waiting();
        masterResync.kill();
    }

    private void publish() {
        CompletableFuture<Boolean> unused = publishWhenDurable();
    }

    private CompletableFuture<Boolean> publishWhenDurable() {
        return decide(builder -> new Decision<>(
                List.of(),
                List.of(new Effect.PublishSnapshot(SchedulerSnapshot.of(
                        core,
                        launchQueue.stats(),
                        launchQueue.delayTimes(),
                        obstacles(),
                        priorities.reasons(),
                        gateway,
                        loop.clock()))),
                Boolean.TRUE));
    }
}
