package io.slipway.master;

import io.slipway.allocator.Quota;
import io.slipway.allocator.Rejection;
import io.slipway.http.HttpHandler;
import io.slipway.master.http.AgentUrls;
import io.slipway.master.http.Endpoint;
import io.slipway.master.http.MasterAccess;
import io.slipway.master.http.MasterHttp;
import io.slipway.master.journal.Deactivation;
import io.slipway.master.journal.Maintenance;
import io.slipway.master.journal.Registry;
import io.slipway.master.journal.RegistryRecord;
import io.slipway.master.view.Change;
import io.slipway.master.view.ConversionResult;
import io.slipway.master.view.MasterView;
import io.slipway.master.view.Presence;
import io.slipway.master.view.Roster;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Conversion;
import io.slipway.mesosapi.Demand;
import io.slipway.mesosapi.Fleet;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.Headroom;
import io.slipway.mesosapi.LaunchGuard;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.mesosapi.SchedulerGateway.Withheld;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.agent.AgentGateway;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.replication.LogException;
import io.slipway.replication.NotLeadingException;
import io.slipway.replication.ReplicatedLog;
import io.slipway.replication.Shell;
import io.slipway.resources.Resources;
import io.slipway.runtime.codes.ProblemCode;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.events.EventLog;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.metrics.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The master: runs {@link MasterCore} on its event loop with the log, and accepts agents and frameworks.
 *
 * <p>While it does not lead, it closes each new connection at once. When its leadership ends, it closes all connections
 * and drops its soft state; agents and frameworks reconnect to the new leader.
 *
 * <p>Thread-safe; everything runs on the loop. Listeners are called on the loop.
 */
public final class Master implements MasterAccess, AutoCloseable {
    /** Its name in the log. */
    public static final String LOG_NAME = "master";

    private static final Logger LOG = LoggerFactory.getLogger(Master.class);
    private static final Duration TICK = Duration.ofSeconds(1);

    /** If the loop ticks later than this, it is stuck. */
    private static final Duration STUCK = Duration.ofSeconds(10);

    private static final UnitHealth.Unit UNIT = new UnitHealth.Unit(
            "slipway-master", "Slipway Master", "Manages agents, and offers their resources to frameworks");

    private final MasterConfig config;
    private final EventLoop loop;
    private final Ids ids;
    private final Metrics metrics;
    private final EventLog events;
    private final Function<String, Optional<String>> secrets;
    private final LaunchGuard guard;
    private final AgentTrust trust;
    private final Gauges gauges;
    private final AgentUrls agentUrls = new AgentUrls();
    private final Connections connections = new Connections();
    private final Watchers watchers = new Watchers();
    private final Intake intake;
    private final Shell<Registry, RegistryRecord, Effect> shell;
    private @Nullable MasterCore core;
    private EventLoop.@Nullable Timer ticks;
    private EventLoop.@Nullable Timer nextOffer;
    private long nextOfferNanos;
    private volatile boolean leads;
    private volatile Map<AgentId, String> agentHosts = Map.of();
    private volatile List<String> publicHosts = List.of();
    private volatile long tickedNanos;
    private volatile String failure = "";
    private volatile Map<FrameworkId, Map<String, Withheld>> waitReasons = Map.of();
    private volatile Optional<Map<AgentId, String>> agentsNotOffered = Optional.empty();
    private volatile Headroom headroom = Headroom.NONE;

    private Master(
            MasterConfig config,
            ComponentContext context,
            ReplicatedLog log,
            Function<String, Optional<String>> secrets,
            LaunchGuard guard,
            AgentTrust trust) {
        this.trust = trust;
        this.secrets = secrets;
        this.guard = guard;
        this.config = config;
        this.loop = context.loop();
        this.ids = context.ids();
        this.metrics = context.metrics();
        this.events = context.events();
        this.gauges = new Gauges(metrics);
        this.intake = new Intake(loop, metrics, connections, () -> leads, this::decide);
        this.shell = new Shell<>(loop, log, LOG_NAME, new Registry(), this::release, new Leadership());
    }

    /**
     * Starts the master. The log must not have been started yet; the master serves once the log reports that this
     * process leads.
     *
     * @param context has the master's own event loop
     */
    public static Master start(MasterConfig config, ComponentContext context, ReplicatedLog log) {
        return start(config, context, log, path -> Optional.empty(), LaunchGuard.NONE);
    }

    /**
     * As {@link #start(MasterConfig, ComponentContext, ReplicatedLog)}.
     *
     * @param secrets returns the value of a secret by its path, for agents that start tasks with it; must not block
     * @param guard judges every task before it is sent to its agent
     */
    public static Master start(
            MasterConfig config,
            ComponentContext context,
            ReplicatedLog log,
            Function<String, Optional<String>> secrets,
            LaunchGuard guard) {
        return start(config, context, log, secrets, guard, AgentTrust.SHARED);
    }

    /** As the others, for agents that may have certificates. */
    public static Master start(
            MasterConfig config,
            ComponentContext context,
            ReplicatedLog log,
            Function<String, Optional<String>> secrets,
            LaunchGuard guard,
            AgentTrust trust) {
        return new Master(config, context, log, secrets, guard, trust);
    }

    private void release(Effect effect) {
        switch (effect) {
            case Effect.Note note -> events.log(note.kind(), note.fields().toArray(new String[0]));
            case Effect.Watch watch -> watchers.start(watch.listener(), watch.state());
            case Effect.Changed changed -> watchers.tell(changed.change());
            default -> connections.release(effect);
        }
    }

    @Override
    public AgentUrls agentUrls() {
        return agentUrls;
    }

    /** The gateway for frameworks in this process. */
    @Override
    public SchedulerGateway schedulerGateway() {
        return new Subscriptions();
    }

    /** The gateway for agents in this process. */
    public AgentGateway agentGateway() {
        return intake::open;
    }

    /** The HTTP API, to be mounted below {@code /mesos}. */
    public HttpHandler handler() {
        Endpoint endpoint =
                new Endpoint(config.clusterName(), config.hostname(), config.port(), config.version(), config.flags());
        return MasterHttp.handler(this, endpoint, ids);
    }

    /** The health of the master. */
    public UnitHealth health() {
        if (!failure.isEmpty()) {
            return UNIT.unwell(failure);
        }
        if (!leads) {
            return UNIT.well("does not lead; the leading master serves the cluster");
        }
        long silent = loop.clock().nanoTime() - tickedNanos;
        if (silent > STUCK.toNanos()) {
            return UNIT.unwell("its loop is stuck or overloaded: no progress for "
                    + Duration.ofNanos(silent).toSeconds() + " s; 'slipway diagnose' takes a thread dump");
        }
        String heldBack = gauges.heldBack();
        if (heldBack != null) {
            UnitHealth unit = UNIT.unwell("unresponsive agents are not marked as unreachable: " + heldBack);
            return unit.withProblems(List.of(unit.asProblem().with(ProblemCode.AGENTS_UNRESPONSIVE)));
        }
        Gauges.Numbers numbers = gauges.numbers();
        return UNIT.well(
                "leads; " + numbers.connected() + " agents and " + numbers.frameworks() + " frameworks are connected");
    }

    /** Returns a snapshot of the cluster. Fails with {@link NotLeadingException} if this process does not lead. */
    @Override
    public CompletableFuture<MasterView> view() {
        return query((present, moment) -> present.view(moment));
    }

    /** Without a snapshot of the cluster, which would be taken for each key that somebody types in a task. */
    @Override
    public CompletableFuture<Optional<AgentInfo>> agent(AgentId id) {
        return query((present, moment) -> present.agent(id));
    }

    @Override
    public CompletableFuture<Optional<String>> hostname(AgentId id) {
        return query((present, moment) ->
                present.standing(id, moment).map(agent -> agent.info().hostname()));
    }

    /** Returns all agents that are not gone. */
    public CompletableFuture<Roster> roster() {
        return query(MasterCore::roster);
    }

    /** Marks an agent as gone if it is away and has no volumes. Returns whether it did. */
    public CompletableFuture<Boolean> forget(AgentId id) {
        return change((present, moment) -> present.forget(id, moment));
    }

    /** Returns all agents, with what is free on them. */
    public CompletableFuture<Fleet> fleet() {
        return query(MasterCore::fleet);
    }

    /** Drops the ended tasks at and below a path from the state. Only the leader has them. */
    public CompletableFuture<Boolean> forgetEndedTasks(String path) {
        return query((present, moment) -> present.forgetEndedTasks(path));
    }

    /** Returns the quotas by role. */
    public CompletableFuture<Map<String, Quota>> quotas() {
        return query((present, moment) -> present.quotas());
    }

    /** Returns what could be preempted now. */
    public CompletableFuture<Prospect> prospect() {
        return query(MasterCore::prospect);
    }

    /** Returns why free resources are not offered. */
    @Override
    public CompletableFuture<List<Rejection>> rejections() {
        return query((present, moment) -> present.rejections(moment));
    }

    /** Returns whether a framework is known and subscribed. */
    @Override
    public CompletableFuture<Presence> presence(FrameworkId id) {
        return query((present, moment) -> present.presence(id));
    }

    /**
     * Whether the agent with this host name has such a task that has not ended; empty while the agent is expected to
     * reregister.
     */
    public CompletableFuture<Optional<Boolean>> runs(String hostname, TaskId task) {
        return query((present, moment) -> present.runs(hostname, task));
    }

    /** A task and the others of its group; empty if its agent is not registered. */
    public CompletableFuture<Optional<List<TaskInfo>>> taskGroup(AgentId agent, TaskId task) {
        return query((present, moment) -> present.taskGroup(agent, task));
    }

    /**
     * Sets why an agent at this address must get no tasks; empty if it may. Returns whether one is connected there.
     */
    CompletableFuture<Boolean> setAddressProblem(AgentInfo at, Optional<String> problem) {
        return query((present, moment) -> present.setAddressProblem(at, problem));
    }

    /** Marks an agent and its tasks as gone. Returns false if it is unknown. */
    @Override
    public CompletableFuture<Boolean> markGone(AgentId id) {
        return change((present, moment) -> present.markGone(id, moment));
    }

    /**
     * Deactivates or drains an agent. Returns false if it is unknown.
     *
     * @param deactivation creates the order for the current time
     */
    @Override
    public CompletableFuture<Boolean> deactivate(AgentId id, Function<Instant, Deactivation> deactivation) {
        return change((present, moment) -> present.deactivate(id, deactivation.apply(moment.now()), moment));
    }

    @Override
    public CompletableFuture<Boolean> awaitRestart(AgentId id, boolean awaited) {
        return change((present, moment) -> present.awaitRestart(id, awaited, moment));
    }

    /** Reactivates an agent. Returns false if it is unknown. */
    @Override
    public CompletableFuture<Boolean> reactivate(AgentId id) {
        return change((present, moment) -> present.reactivate(id));
    }

    /** Tears down a framework and kills its tasks. Returns false if it is unknown. */
    @Override
    public CompletableFuture<Boolean> teardown(FrameworkId id) {
        return change((present, moment) -> present.teardown(id, moment));
    }

    /** Updates a framework's registration. Returns the problem; empty on success. */
    @Override
    public CompletableFuture<String> updateFramework(FrameworkId id, FrameworkInfo info, Set<String> suppressedRoles) {
        return change((present, moment) -> present.updateFramework(id, info, suppressedRoles));
    }

    @Override
    public CompletableFuture<String> changeQuotas(
            Map<String, Quota> quotas, boolean force, Consumer<Map<String, Quota>> check) {
        return change((present, moment) -> present.changeQuotas(quotas, force, check))
                .thenCompose(result -> result);
    }

    @Override
    public CompletableFuture<ConversionResult> convert(AgentId agent, Conversion conversion) {
        return change((present, moment) -> present.convert(agent, conversion));
    }

    @Override
    public CompletableFuture<String> changeWeights(Map<String, Double> weights) {
        return change((present, moment) -> {
            present.changeWeights(weights);
            return "";
        });
    }

    @Override
    public CompletableFuture<String> scheduleMaintenance(List<Maintenance.Window> windows) {
        return change((present, moment) -> present.maintenance().schedule(windows));
    }

    @Override
    public CompletableFuture<String> setMachinesDown(List<Maintenance.Machine> machines, boolean down) {
        return change((present, moment) -> down
                ? present.maintenance().start(machines, moment)
                : present.maintenance().stop(machines));
    }

    @Override
    public void watch(Change.Listener listener) {
        query((present, moment) -> {
                    watchers.admit(listener);
                    present.changes().subscribe(listener, present.view(moment));
                    return true;
                })
                .exceptionally(notLeading -> {
                    listener.onClosed();
                    return false;
                });
    }

    /** Closes all connections. Tasks and agents continue to run. */
    @Override
    public void close() {
        try {
            loop.execute(() -> stop("the master is shutting down"));
        } catch (RejectedExecutionException e) {
            LOG.debug("the master's loop is closed already", e);
        }
    }

    private <T> CompletableFuture<T> query(BiFunction<MasterCore, Moment, T> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        intake.post(
                () -> {
                    if (core == null) {
                        answer.completeExceptionally(new NotLeadingException("this master does not lead"));
                        return;
                    }
                    decide((present, moment) -> answer.complete(question.apply(present, moment)));
                },
                () -> answer.completeExceptionally(
                        new RejectedExecutionException("the master is overloaded or stopped")));
        return answer;
    }

    /** Like {@link #query}, but answers once the decision is durable. */
    private <T> CompletableFuture<T> change(BiFunction<MasterCore, Moment, T> order) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        intake.post(
                () -> {
                    AtomicReference<@Nullable T> decided = new AtomicReference<>();
                    decide((present, moment) -> decided.set(order.apply(present, moment)))
                            .whenComplete((done, failure) -> {
                                T value = decided.get();
                                if (failure == null && value != null) {
                                    answer.complete(value);
                                } else {
                                    answer.completeExceptionally(
                                            failure == null
                                                    ? new NotLeadingException("this master does not lead")
                                                    : failure);
                                }
                            });
                },
                () -> answer.completeExceptionally(
                        new RejectedExecutionException("the master is overloaded or stopped")));
        return answer;
    }

    /** On the loop. Completes once the decision is durable; returns false if this process does not lead. */
    private CompletableFuture<Boolean> decide(BiConsumer<MasterCore, Moment> action) {
        MasterCore present = core;
        if (present == null) {
            return CompletableFuture.completedFuture(false);
        }
        CompletableFuture<Boolean> decision = shell.<Boolean>submitNow((registry, now) -> {
                    Moment moment = new Moment(now, loop.clock().nanoTime());
                    action.accept(present, moment);
                    return present.take(moment);
                })
                .whenComplete((done, failure) -> {
                    if (failure != null && !(failure instanceof NotLeadingException)) {
                        LOG.error("a decision of the master failed", failure);
                        metrics.count("master.failures");
                    }
                });
        armNextOffer(present);
        return decision;
    }

    /** Declined resources are offered again as soon as the filter ends. */
    private void armNextOffer(MasterCore present) {
        OptionalLong due = present.nextOfferNanos();
        if (due.isEmpty() || (nextOffer != null && nextOfferNanos <= due.getAsLong())) {
            return;
        }
        if (nextOffer != null) {
            nextOffer.cancel();
        }
        nextOfferNanos = due.getAsLong();
        Duration delay =
                Duration.ofNanos(Math.max(0, nextOfferNanos - loop.clock().nanoTime()));
        nextOffer = loop.schedule(delay, () -> {
            nextOffer = null;
            decide((anyone, moment) -> {});
        });
    }

    private void tick() {
        tickedNanos = loop.clock().nanoTime();
        intake.closeBroken();
        decide((present, moment) -> {
            present.tick(moment);
            agentHosts = present.agentHosts();
            publicHosts = present.publicHosts();
            present.changes().tick(!watchers.isEmpty(), moment);
            present.measure(gauges);
            waitReasons = present.waitReasons(moment);
            agentsNotOffered = Optional.of(present.agentsNotOffered());
            headroom = present.headroom();
        });
    }

    private void stop(String reason) {
        core = null;
        agentHosts = Map.of();
        publicHosts = List.of();
        leads = false;
        gauges.clear();
        headroom = Headroom.NONE;
        waitReasons = Map.of();
        agentsNotOffered = Optional.empty();
        if (ticks != null) {
            ticks.cancel();
        }
        if (nextOffer != null) {
            nextOffer.cancel();
            nextOffer = null;
        }
        connections.closeAll(reason);
        watchers.closeAll();
    }

    private final class Leadership implements Shell.LeadershipListener<Registry> {
        @Override
        public void leading(Registry registry) {
            String masterId = ids.uuid().toString();
            LOG.info(
                    "master {} is now the leader; waiting for {} agents and {} frameworks to reregister",
                    masterId,
                    registry.admitted().size(),
                    registry.frameworks().size());
            events.log("leader-elected", "component", LOG_NAME, "master", masterId, "host", config.hostname());
            Moment begin = new Moment(loop.clock().now(), loop.clock().nanoTime());
            core = new MasterCore(config, metrics, registry, secrets, guard, trust, masterId, begin);
            tickedNanos = begin.nanos();
            decide((present, moment) -> present.beginSealing(ids));
            leads = true;
            ticks = loop.every(TICK, Master.this::tick);
        }

        @Override
        public void following() {
            if (core != null) {
                LOG.info("the master lost leadership");
                events.log("leader-lost", "component", LOG_NAME, "host", config.hostname());
            }
            stop("this master lost leadership");
        }

        @Override
        public void failed(LogException cause) {
            LOG.error("stopping the master: its log failed", cause);
            failure = "its log failed: " + cause.getMessage();
            stop("the master's log failed");
        }
    }

    private final class Subscriptions implements SchedulerGateway {
        @Override
        public Subscription subscribe(FrameworkInfo framework, Set<String> suppressed, Listener listener) {
            return intake.subscribe(framework, suppressed, listener);
        }

        @Override
        public Map<AgentId, String> agentHosts() {
            return agentHosts;
        }

        @Override
        public List<String> publicHosts() {
            return publicHosts;
        }

        @Override
        public Map<String, Withheld> waitReasons(FrameworkId framework) {
            return waitReasons.getOrDefault(framework, Map.of());
        }

        @Override
        public Optional<Map<AgentId, String>> agentsNotOffered() {
            return agentsNotOffered;
        }

        @Override
        public Optional<Headroom> headroom() {
            return Optional.of(headroom);
        }

        @Override
        public void preemptable(Demand demand, Map<AgentId, Resources> leaving, Consumer<Set<AgentId>> receiver) {
            var _ = query((present, moment) -> present.preemptable(demand, leaving, moment))
                    .thenAccept(receiver);
        }

        @Override
        public void fleet(Consumer<Fleet> receiver) {
            var _ = Master.this.fleet().thenAccept(receiver);
        }
    }
}
