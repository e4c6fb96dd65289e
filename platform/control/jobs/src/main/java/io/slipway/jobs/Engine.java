package io.slipway.jobs;

import io.slipway.framework.MasterConnection;
import io.slipway.framework.PriorityReporter;
import io.slipway.jobs.decision.Changes;
import io.slipway.jobs.decision.Effect;
import io.slipway.jobs.decision.JobPriorities;
import io.slipway.jobs.decision.Launches;
import io.slipway.jobs.decision.Reports;
import io.slipway.jobs.decision.RestoredRuns;
import io.slipway.jobs.decision.Timekeeping;
import io.slipway.jobs.state.Attempt;
import io.slipway.jobs.state.HistoryBudget;
import io.slipway.jobs.state.JobsCore;
import io.slipway.jobs.state.JobsRecord;
import io.slipway.jobs.state.JobsState;
import io.slipway.jobs.state.Run;
import io.slipway.marathonapi.Group;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.Filters;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.Headroom;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.mesosapi.Survivors;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskState;
import io.slipway.placement.VolumeGuests;
import io.slipway.replication.Decision;
import io.slipway.replication.LogException;
import io.slipway.replication.NotLeadingException;
import io.slipway.replication.ReplicatedLog;
import io.slipway.replication.Shell;
import io.slipway.resources.Resources;
import io.slipway.runtime.codes.WaitCode;
import io.slipway.runtime.codes.WaitReason;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.health.RestoreWait;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.metrics.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the core: with requests, the clock, and the events of the master. Runs on the event loop; methods for any thread
 * say so. Subscribes at the master only when there are jobs.
 */
final class Engine implements Shell.LeadershipListener<JobsCore>, MasterConnection.Handler {
    private static final Logger LOG = LoggerFactory.getLogger(Engine.class);

    /** How often schedules are compared with the clock, which may jump. */
    private static final Duration TICK = Duration.ofSeconds(1);

    /** How often kills, requests for offers and questions about tasks are repeated while there is no answer. */
    private static final Duration REPEAT = Duration.ofSeconds(15);

    private static final Duration FAILOVER_TIMEOUT = Duration.ofDays(7);

    private static final UnitHealth.Unit UNIT =
            new UnitHealth.Unit("slipway-jobs", "Slipway Jobs", "Runs jobs by schedule and on request");

    private final JobsConfig config;
    private final SchedulerGateway gateway;
    private final ComponentContext context;
    private final JobsCore core = new JobsCore();
    private final Shell<JobsCore, JobsRecord, Effect> shell;
    private final MasterConnection master;
    private final PriorityReporter priorities;
    private final JobVolumes volumes;

    /** Tasks about which the master has not reported since the last subscription. */
    private final Set<TaskId> unconfirmed = new HashSet<>();

    private boolean opened;
    private boolean registeredBorrowing;

    /** The runs for which the master was asked for offers, with their roles. */
    private Map<String, String> requested = Map.of();
    /** The roles of the subscription. */
    private Set<String> registered = Set.of();

    /** Set while the state is that of a backup: nothing is due or launched then. */
    private volatile @Nullable RestoredRuns held;

    private volatile boolean leading;
    private volatile Map<String, Launches.Misfit> waitReasons = Map.of();
    private volatile String masterProblem = "";
    private volatile String failure = "";

    Engine(JobsConfig config, ComponentContext context, ReplicatedLog log, SchedulerGateway gateway) {
        this.config = config;
        this.gateway = gateway;
        this.context = context;
        EventLoop loop = context.loop();
        this.master = new MasterConnection(loop, gateway, context.ids(), this);
        this.volumes = new JobVolumes(core::state, config.groups(), () -> submit(changes -> Decision.reply(true)));
        this.priorities = new PriorityReporter(
                loop,
                gateway,
                new JobPriorities(core::state, config.groups(), volumes::access, context.clock()),
                call -> decide(changes -> changes.send(call)));
        this.shell = new Shell<>(loop, log, Jobs.LOG_NAME, core, this::effect, this);
        JobsMeters.register(context.metrics(), core::state);
        EventLoop.Timer unusedTick = loop.every(TICK, this::tick);
        EventLoop.Timer unusedRepeat = loop.every(REPEAT, this::repeat);
    }

    /** Makes a decision on the loop. Completes when it is durable. Any thread. */
    <T> CompletableFuture<T> submit(Function<Changes, Decision<JobsRecord, Effect, T>> decider) {
        return shell.submit((state, now) -> {
            EventLoop.Timer _ = context.loop().schedule(Duration.ZERO, this::adjust);
            priorities.changed(JobPriorities.matter(core.state()) || !requested.isEmpty()); // a waiting job may change
            return decider.apply(changes(now));
        });
    }

    VolumeGuests volumes() {
        return volumes;
    }

    JobsState state() {
        return core.state();
    }

    private Changes changes(Instant now) {
        return new Changes(core.state(), now, context.ids());
    }

    /** Decides without a reply. */
    private void decide(Consumer<Changes> decider) {
        CompletableFuture<Boolean> _ = shell.submitNow((JobsCore state, Instant now) -> {
                    Changes changes = changes(now);
                    decider.accept(changes);
                    return changes.decide(Boolean.TRUE);
                })
                .exceptionally(problem -> {
                    if (!(problem instanceof NotLeadingException)) {
                        LOG.error("jobs: a decision failed", problem);
                    }
                    return false;
                });
    }

    /** The sentence of {@link #waitsFor}; may be empty. */
    String waitReason(Run run) {
        return waitsFor(run).map(WaitReason::message).orElse("");
    }

    /** Why a run has not been launched yet. Any thread. */
    Optional<WaitReason> waitsFor(Run run) {
        if (run.isWaiting()) {
            return Optional.of(new WaitReason(WaitCode.OTHER_RUNS, "waits for other runs of the job to end"));
        }
        if (!run.needsTask()) {
            return Optional.empty();
        }
        if (!masterProblem.isEmpty()) {
            return Optional.of(new WaitReason(WaitCode.MASTER, masterProblem));
        }
        Instant ready = run.readyAt();
        if (ready != null
                && ready.isAfter(context.clock().now())
                && !run.attempts().isEmpty()) {
            Attempt last = run.attempts().get(run.attempts().size() - 1);
            return Optional.of(new WaitReason(
                    WaitCode.BACK_OFF,
                    last.message() + "; it is started again at " + ready.truncatedTo(ChronoUnit.SECONDS)));
        }
        WaitReason offers = lackOfOffers(run);
        return Optional.ofNullable(core.state().jobs().get(run.job()))
                .map(entry -> priorities.reasons().get(entry.job().path().toString()))
                .map(preemption -> offers.withMessage(preemption + "; " + offers.message()))
                .or(() -> volumes.obstacle(run).map(why -> new WaitReason(WaitCode.VOLUME, why)))
                .or(() -> Optional.of(offers));
    }

    private WaitReason lackOfOffers(Run run) {
        Launches.Misfit misfit = waitReasons.get(run.job());
        if (misfit != null) {
            return misfit.reason(gateway.headroom().orElse(Headroom.NONE));
        }
        return Optional.ofNullable(core.state().frameworkId())
                .flatMap(id -> role(run).map(gateway.waitReasons(id)::get))
                .map(why -> new WaitReason(why.byLimit() ? WaitCode.QUOTA : WaitCode.OFFERS_WITHHELD, why.message()))
                .orElse(new WaitReason(
                        WaitCode.NO_OFFERS,
                        borrows(run) ? "waits for an agent with idle CPUs and memory to lend" : "waits for an offer"));
    }

    /** Its id at the master. Any thread. */
    Optional<FrameworkId> frameworkId() {
        return Optional.ofNullable(core.state().frameworkId());
    }

    /** The component's health. Any thread. */
    UnitHealth health() {
        if (!failure.isEmpty()) {
            return UNIT.unwell(failure);
        }
        if (leading && held != null) {
            return RestoreWait.of(UNIT);
        }
        return leading ? UNIT.unless(masterProblem, "leads") : UNIT.well("is a follower");
    }

    void close() {
        context.loop().execute(this::following);
    }

    /** Before the log starts. */
    void hold(RestoredRuns restored) {
        held = restored;
    }

    /** Any thread. */
    CompletableFuture<List<String>> adopt(Survivors survivors) {
        return submit(changes -> changes.decide(Objects.requireNonNull(held).adopt(changes, survivors)));
    }

    /** Any thread. */
    void resume() {
        context.loop().execute(() -> {
            held = null;
            masterProblem = "";
            adjust();
        });
    }

    // Leadership

    @Override
    public void leading(JobsCore complete) {
        leading = true;
        LOG.info("jobs: leads, with {} jobs", complete.state().jobs().size());
        RestoredRuns restored = held;
        if (restored != null) {
            masterProblem = "restored from a backup; waits for the agents to report their tasks";
            decide(restored::skipTimes);
        }
        adjust();
    }

    @Override
    public void following() {
        leading = false;
        opened = false;
        masterProblem = "";
        waitReasons = Map.of();
        unconfirmed.clear();
        priorities.subscribed(false);
        master.close();
    }

    @Override
    public void failed(LogException cause) {
        failure = "its log failed: " + cause.getMessage();
        following();
    }

    // The clock

    private void tick() {
        if (leading
                && held == null
                && Timekeeping.isDue(core.state(), context.clock().now())) {
            decide(changes -> Timekeeping.advance(changes, this::waitReason));
        }
        adjust();
    }

    private void limitHistory() {
        if (leading) {
            List<JobsRecord> cuts = HistoryBudget.cuts(core.state(), HistoryBudget.BYTES);
            if (!cuts.isEmpty()) {
                LOG.info("jobs: the history is above its budget, dropping the oldest runs of {} jobs", cuts.size());
                decide(changes -> cuts.forEach(changes::record));
            }
        }
    }

    private void repeat() {
        limitHistory();
        if (!leading || !master.isSubscribed()) {
            return;
        }
        decide(Timekeeping::repeatKills);
        reconcile(tasks().filter(this::isUnconfirmed).toList());
        adjust();
        if (!requested.isEmpty()) {
            master.call(
                    new Call.Revive(new TreeSet<>(requested.values()))); // offers that would fit now may be filtered
        }
    }

    private boolean isUnconfirmed(Attempt task) {
        boolean late = task.launchedAt().plus(REPEAT).isBefore(context.clock().now());
        return unconfirmed.contains(task.taskId()) || (late && task.state() == TaskState.TASK_STAGING);
    }

    /** Subscribes when there is work, and asks for offers only while runs can be launched. */
    private void adjust() {
        if (!leading || held != null) {
            return;
        }
        if (!opened && (!core.state().jobs().isEmpty() || core.state().frameworkId() != null)) {
            opened = true;
            masterProblem = "not yet connected to the master";
            master.open(this::registration);
        }
        if (master.isSubscribed()) {
            askForOffers();
        }
    }

    /** Offers that were declined for other runs are filtered for a while, so each new run asks for them again. */
    private void askForOffers() {
        Map<String, String> before = requested;
        requested = ready();
        if (!requested.equals(before)) {
            priorities.changed(JobPriorities.matter(core.state()));
        }
        if (!registered.containsAll(requested.values()) || (!requested.isEmpty() && registeredBorrowing != borrows())) {
            MasterConnection.Registration next = registration();
            master.call(new Call.UpdateFramework(next.framework(), next.suppressedRoles()));
        } else if (!idleRoles(before).containsAll(idleRoles(requested))) {
            master.call(new Call.Suppress(idleRoles(requested)));
        }
        if (!before.entrySet().containsAll(requested.entrySet())) {
            master.call(new Call.Revive(new TreeSet<>(requested.values())));
        }
    }

    private boolean borrows(Run run) {
        return core.state().borrowing().containsKey(run.job());
    }

    private boolean borrows() {
        return !core.state().borrowing().isEmpty();
    }

    private Set<String> idleRoles(Map<String, String> runs) {
        Set<String> idle = new TreeSet<>(registered);
        runs.values().forEach(idle::remove);
        return idle;
    }

    /** The runs that need an offer, with their roles. */
    private Map<String, String> ready() {
        Map<String, String> ready = new HashMap<>();
        for (Run run : Launches.ready(core.state(), context.clock().now())) {
            role(run).ifPresent(role -> ready.put(run.job() + "/" + run.id() + "/" + run.readyAt(), role));
        }
        return ready;
    }

    /** Empty while the groups are not known. Any thread. */
    private Optional<String> role(Run run) {
        return Optional.ofNullable(core.state().jobs().get(run.job()))
                .flatMap(entry -> config.groups().get().map(groups -> Launches.role(entry.job(), groups)));
    }

    // The master

    private MasterConnection.Registration registration() {
        requested = ready();
        registered = new TreeSet<>(requested.values());
        registered.add(Resources.UNRESERVED);
        core.state().runs().forEach(run -> role(run).ifPresent(registered::add));
        FrameworkInfo framework = new FrameworkInfo(
                core.state().frameworkId(),
                "metronome",
                "",
                List.copyOf(registered),
                FAILOVER_TIMEOUT,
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
        registeredBorrowing = borrows();
        return new MasterConnection.Registration(
                registeredBorrowing ? framework.borrowing() : framework, idleRoles(requested));
    }

    @Override
    public boolean isBuiltIn() {
        return true;
    }

    @Override
    public void onEvents(List<Event> events) {
        List<Offer> offers = new ArrayList<>();
        for (Event event : events) {
            if (event instanceof Event.Offers more) {
                offers.addAll(more.offers());
            } else if (event instanceof Event.Update update) {
                unconfirmed.remove(update.status().taskId());
                decide(changes -> Reports.process(changes, update.status()));
            } else if (event instanceof Event.WaitingExplained explained) {
                priorities.explained(explained);
            } else if (event instanceof Event.Subscribed subscribed) {
                onSubscribed(subscribed.frameworkId());
            }
        }
        Offer.byPromise(offers).forEach(this::launch);
        adjust();
    }

    private void launch(List<Offer> offers) {
        Group groups = config.groups().get().orElse(null);
        if (groups == null) {
            master.call(new Call.Decline(offers.stream().map(Offer::id).toList(), Filters.DEFAULT));
            return;
        }
        int portSeed = context.ids().random().nextInt(Integer.MAX_VALUE / 2);
        decide(changes -> {
            Map<String, Launches.Misfit> reasons = new HashMap<>(waitReasons); // these offers may be for other roles
            reasons.putAll(Launches.launch(changes, offers, config.tasks(), groups, volumes::access, portSeed));
            reasons.keySet()
                    .retainAll(Launches.ready(changes.state(), changes.now()).stream()
                            .map(Run::job)
                            .collect(Collectors.toSet()));
            waitReasons = Map.copyOf(reasons);
        });
    }

    private void onSubscribed(FrameworkId id) {
        LOG.info("jobs: subscribed at the master as framework {}", id);
        masterProblem = "";
        if (!id.equals(core.state().frameworkId())) {
            decide(changes -> changes.record(new JobsRecord.FrameworkIdChanged(id)));
        }
        unconfirmed.clear();
        tasks().forEach(task -> unconfirmed.add(task.taskId()));
        reconcile(tasks().toList());
        decide(changes -> changes.reconcileAll());
        decide(Timekeeping::repeatKills);
        priorities.subscribed(true);
        priorities.changed(JobPriorities.matter(core.state()));
    }

    private Stream<Attempt> tasks() {
        return core.state().runs().flatMap(run -> run.task().stream());
    }

    /** Asks after earlier decisions are durable, so that the answer cannot be older than a launch. */
    private void reconcile(List<Attempt> tasks) {
        if (!tasks.isEmpty()) {
            decide(changes -> changes.reconcile(tasks));
        }
    }

    @Override
    public void onDisconnected(String reason) {
        LOG.warn("jobs: lost the connection to the master ({}); tasks keep running, reconnecting", reason);
        masterProblem = "not connected to the master: " + reason;
        priorities.subscribed(false);
    }

    @Override
    public void onRefused(Event.Refused refusal) {
        LOG.error("jobs: the master refuses framework {}: {}", core.state().frameworkId(), refusal.message());
        masterProblem = "refused by the master: " + refusal.message();
        if (refusal.isRemoved()) {
            decide(changes -> changes.record(new JobsRecord.FrameworkIdChanged(null)));
        }
    }

    private Metrics metrics() {
        return context.metrics();
    }

    // Effects

    private void effect(Effect effect) {
        if (effect instanceof Effect.Send send) {
            master.call(send.call());
        } else if (effect instanceof Effect.Launched launched) {
            Run run = launched.run();
            metrics().count("jobs.runs.launched");
            Attempt task = run.task().orElseThrow();
            context.events()
                    .log(
                            "job-run-launched",
                            "job",
                            run.job(),
                            "run",
                            run.id(),
                            "task",
                            task.taskId().value());
        } else if (effect instanceof Effect.Preempted preempted) {
            metrics().count("jobs.runs.preempted");
            context.events()
                    .log(
                            "job-run-preempted",
                            "job",
                            preempted.run().job(),
                            "run",
                            preempted.run().id(),
                            "reason",
                            preempted.reason());
        } else if (effect instanceof Effect.Ended ended) {
            Run.End end = Objects.requireNonNull(ended.run().end());
            String outcome = end.outcome().name().toLowerCase(Locale.ROOT);
            metrics().count("jobs.runs.ended", "outcome", outcome);
            context.events()
                    .log(
                            "job-run-ended",
                            "job",
                            ended.run().job(),
                            "run",
                            ended.run().id(),
                            "outcome",
                            outcome,
                            "reason",
                            end.reason());
        }
    }
}
