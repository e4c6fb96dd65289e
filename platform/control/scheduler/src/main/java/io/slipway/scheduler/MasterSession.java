package io.slipway.scheduler;

import io.slipway.framework.MasterConnection;
import io.slipway.framework.PriorityReporter;
import io.slipway.marathonapi.ApiEvent;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.PreemptionNotice;
import io.slipway.replication.Decision;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.skew.StoredTimes;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.decision.Effect;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.launch.LaunchPlan;
import io.slipway.scheduler.launch.LaunchQueue;
import io.slipway.scheduler.launch.OfferProcessor;
import io.slipway.scheduler.launch.RestingPorts;
import io.slipway.scheduler.offers.OfferDemand;
import io.slipway.scheduler.offers.OfferRoles;
import io.slipway.scheduler.priority.AppPriorities;
import io.slipway.scheduler.reconcile.ReconcileLoop;
import io.slipway.scheduler.reconcile.Throttle;
import io.slipway.scheduler.state.SchedulerCore;
import io.slipway.scheduler.tasks.DrainedAgents;
import io.slipway.scheduler.tasks.GoneAgents;
import io.slipway.scheduler.tasks.MasterResync;
import io.slipway.scheduler.tasks.StatusUpdates;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The scheduler as a framework during one {@link Term}: it subscribes at the master, asks for offers, and turns the
 * master's events into decisions. Runs on the event loop.
 */
final class MasterSession implements MasterConnection.Handler {
    private static final Logger LOG = LoggerFactory.getLogger(MasterSession.class);

    /** After this time, task reconciliation with a new master is complete. */
    private static final Duration RECONCILIATION_TIME = Duration.ofSeconds(5);

    private static final Duration BUDGET_CHECK_INTERVAL = Duration.ofSeconds(5);

    private final SchedulerConfig config;
    private final EventLoop loop;
    private final Ids ids;
    private final Metrics metrics;
    private final SchedulerCore core;
    private final RestingPorts restingPorts;
    private final Decisions decisions;
    private final Consumer<ApiEvent> events;
    private final Supplier<ReconcileLoop> reconcileLoop;
    private final Throttle publishing;
    private final Predicate<Instance> departing;
    private final MasterConnection masterConnection;
    private final MasterResync masterResync;
    private final OfferProcessor offerProcessor;
    private final OfferDemand offerDemand;
    private final LaunchQueue launchQueue;
    private final AppPriorities priorities;
    private Instant subscribedAt = Instant.EPOCH;
    private volatile String masterProblem = "is not yet connected to a master";

    /** @param reconcileLoop is created later, because it needs the {@link #launchQueue} */
    MasterSession(
            TermContext context,
            TermLoop loop,
            Decisions decisions,
            Consumer<ApiEvent> events,
            Supplier<ReconcileLoop> reconcileLoop,
            Throttle publishing,
            Predicate<Instance> departing) {
        this.departing = departing;
        this.config = context.config();
        this.loop = loop;
        this.ids = context.component().ids();
        this.metrics = context.component().metrics();
        this.core = context.core();
        this.restingPorts = context.restingPorts();
        this.decisions = decisions;
        this.events = events;
        this.reconcileLoop = reconcileLoop;
        this.publishing = publishing;
        this.masterConnection = new MasterConnection(loop, context.gateway(), ids, this);
        this.masterResync = new MasterResync(loop, core, decisions::decide, masterConnection::isSubscribed);
        this.offerProcessor = new OfferProcessor(loop, this::plan, this::launch);
        OfferRoles roles = new OfferRoles(config.roles(), config.defaultAcceptedRoles());
        this.offerDemand = new OfferDemand(loop, masterConnection, roles, this::registration);
        this.launchQueue = new LaunchQueue(loop, core, roles, offerDemand, loop::isOpen);
        this.priorities = new AppPriorities(
                core,
                decisions.inPlace().data(),
                config.defaultAcceptedRoles(),
                launchQueue::isDelayed,
                context.connectors()::budget,
                source -> new PriorityReporter(loop, context.gateway(), source, this::sendInOrder));
        launchQueue.onChange(priorities::changed);
        EventLoop.Timer _ = loop.every(BUDGET_CHECK_INTERVAL, priorities::checkBudgets);
    }

    void open() {
        masterConnection.open(this::registration);
    }

    void close() {
        masterConnection.close();
    }

    /** Sends a call at once. It is lost while the scheduler is not subscribed. */
    void call(Call call) {
        masterConnection.call(call);
    }

    /** Sends a call after those of earlier decisions. */
    private void sendInOrder(Call call) {
        decisions.make(builder -> builder.send(call));
    }

    void repeatKills() {
        masterResync.kill();
    }

    LaunchQueue launchQueue() {
        return launchQueue;
    }

    /** What preemption does for waiting apps, by their ids. */
    Map<String, String> preemptions() {
        return priorities.reasons();
    }

    /** Why the scheduler is not subscribed; empty if it is. Any thread. */
    String problem() {
        return masterProblem;
    }

    /** Whether the master has had the time to report the state of all tasks. */
    boolean knowsAllTasks() {
        return masterConnection.isSubscribed()
                && StoredTimes.hasPassed(
                        subscribedAt, RECONCILIATION_TIME, loop.clock().now());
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

    @Override
    public boolean isBuiltIn() {
        return true;
    }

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
            if (decisions.decideNow(builder -> priorities.answer(builder, these), 0) > 0) {
                reconcileLoop.get().soon();
            }
        }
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

    /**
     * Keeps instances on their agent that were to move because it was drained, if it is active again. Called before
     * offers are processed, so that no replacement is launched.
     */
    void cancelMoves(Predicate<AgentId> inUse) {
        List<Instance> moving = core.instances().moving();
        if (moving.stream().anyMatch(instance -> inUse.test(instance.placed().agentId()))
                && decisions.decideNow(builder -> DrainedAgents.stay(builder, moving, inUse), 0) > 0) {
            reconcileLoop.get().run();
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
        decisions.decide(builder -> {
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
        reconcileLoop.get().connectionChanged(true);
        launchQueue.subscribed();
        priorities.subscribed(true);
        masterResync.begin();
        reconcileLoop.get().run(core.everyApp());
        publishing.soon();
    }

    @Override
    public void onDisconnected(String reason) {
        offerProcessor.forget();
        LOG.warn("scheduler: lost the connection to the master ({}); tasks keep running, reconnecting", reason);
        masterResync.end();
        masterProblem = "is not connected to the master: " + reason;
        reconcileLoop.get().connectionChanged(false);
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
            decisions.decide(builder -> {
                builder.record(new Entry.FrameworkIdChanged(null));
                return builder.decide(id);
            });
        }
    }

    private LaunchPlan plan(List<Offer> offers) {
        LaunchPlan.Context context = new LaunchPlan.Context(
                decisions.inPlace().data(),
                config.frontDoor(),
                config.defaultAcceptedRoles(),
                config.placement(),
                launchQueue::isDelayed,
                ids.random().nextInt(Integer.MAX_VALUE / 2),
                restingPorts,
                launchQueue.memory(),
                departing,
                launchQueue.stats(),
                metrics);
        LaunchPlan launchPlan = LaunchPlan.plan(core, offers, loop.clock().now(), context);
        launchQueue.stats(launchPlan.stats());
        return launchPlan;
    }

    /** Returns false if the decision failed. */
    private boolean launch(LaunchPlan launchPlan) {
        boolean decided = decisions.decideNow(builder -> withReply(launchPlan.decide(builder), true), false);
        if (!launchPlan.deferred().isEmpty()) {
            launchQueue.demand(launchPlan.deferred());
        }
        reconcileLoop.get().soon();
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
            report.ending(core).ifPresent(run -> {
                restingPorts.add(run.agentId(), run.ports());
                launchQueue.memory().ended(report.ref().orElseThrow().instance(), run, report.status());
            });
            GoneAgents.connectedAgent(report.status()).ifPresent(masterResync::agentConnected);
        });
        for (int begin = 0; begin < reports.size(); ) {
            int end = StatusUpdates.together(reports, begin);
            List<StatusUpdates.Report> these = reports.subList(begin, end);
            decisions
                    .decideNow(builder -> decideUpdates(builder, these), List.<StatusUpdates.Result>of())
                    .forEach(this::taskFailed);
            begin = end;
        }
        if (!reports.isEmpty()) {
            reports.clear();
            reconcileLoop.get().soon();
            publishing.soon();
        }
    }

    private Decision<Entry, Effect, List<StatusUpdates.Result>> decideUpdates(
            DecisionBuilder builder, List<StatusUpdates.Report> reports) {
        StatusUpdates.pinImages(builder, reports);
        return StatusUpdates.decide(builder, reports);
    }

    private void taskFailed(StatusUpdates.Result result) {
        RunSpec app = result.failedApp();
        if (app != null) {
            launchQueue.failed(app, result.ran());
            metrics.count("scheduler.tasks.failed");
        }
    }
}
