package io.slipway.scheduler;

import io.slipway.endpoints.Proxies;
import io.slipway.marathonapi.ApiEvent;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.Fleet;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.placement.DataAccess;
import io.slipway.replication.Decision;
import io.slipway.replication.LogException;
import io.slipway.replication.NotLeadingException;
import io.slipway.replication.ReplicatedLog;
import io.slipway.replication.Shell;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.health.RestoreWait;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.decision.Effect;
import io.slipway.scheduler.inplace.VolumeHolds;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.launch.RestingPorts;
import io.slipway.scheduler.moves.Moves;
import io.slipway.scheduler.operations.Surroundings;
import io.slipway.scheduler.snapshot.SchedulerSnapshot;
import io.slipway.scheduler.snapshot.SnapshotPublisher;
import io.slipway.scheduler.state.SchedulerCore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the core with the log. It starts a {@link Term} whenever this process leads, and passes requests to it. On a
 * follower it publishes what the log delivers. Runs on the event loop; methods for any thread say so.
 */
final class Engine implements Shell.LeadershipListener<SchedulerCore> {
    private static final Logger LOG = LoggerFactory.getLogger(Engine.class);
    private static final Duration FOLLOWER_REFRESH_INTERVAL = Duration.ofMillis(200);
    private static final Duration KILL_CHECK_INTERVAL = Duration.ofMillis(50);
    private static final Duration TICK_INTERVAL = Duration.ofSeconds(10);

    /** The loop counts as stuck if it did not tick for this time. */
    private static final Duration STUCK_AFTER = TICK_INTERVAL.multipliedBy(3);

    private static final UnitHealth.Unit UNIT = new UnitHealth.Unit(
            "slipway-scheduler", "Slipway Scheduler", "Keeps apps running on what the master offers");

    private final EventLoop loop;
    private final Metrics metrics;
    private final SchedulerCore core = new SchedulerCore();
    private final Shell<SchedulerCore, Entry, Effect> shell;
    private final SnapshotPublisher published;
    private final TermContext context;

    /** Null on a follower. After {@link #close} the ended term stays, to answer the requests that are under way. */
    private volatile @Nullable Term term;

    /** Whether the state is that of a backup, by which later tasks would be killed or started twice. */
    private volatile boolean held;

    private volatile boolean leading;
    private volatile String failure = "";
    private volatile long lastTickNanos;
    private volatile int waitingChanges;
    private boolean finishing;

    Engine(
            SchedulerConfig config,
            ComponentContext component,
            ReplicatedLog log,
            SchedulerGateway gateway,
            Consumer<ApiEvent> listeners) {
        this.loop = component.loop();
        this.metrics = component.metrics();
        this.published = new SnapshotPublisher(storedState(gateway));
        this.shell = new Shell<>(loop, log, "scheduler", core, effect -> inTerm(present -> present.run(effect)), this);
        this.context = new TermContext(
                config,
                component,
                gateway,
                core,
                shell,
                published,
                new Proxies(loop.clock()::nanoTime, published::runs),
                new RestingPorts(loop.clock()),
                new Connectors(),
                listeners);
        EventLoop.Timer unusedTicks = loop.every(TICK_INTERVAL, this::tick);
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
        return context.proxies();
    }

    Surroundings surroundings() {
        return new Surroundings(proxies().edges(), connectors().hasSecret, null);
    }

    /** The agents; never completes if the master does not lead. Any thread. */
    CompletableFuture<Fleet> fleet() {
        CompletableFuture<Fleet> fleet = new CompletableFuture<>();
        context.gateway().fleet(fleet::complete);
        return fleet;
    }

    Connectors connectors() {
        return context.connectors();
    }

    void release(VolumeHolds.Hold hold) {
        inTerm(present -> present.data().holds().remove(hold));
        var _ = submit(builder -> {
            inTerm(Term::checkVolumes);
            return Decision.reply(true);
        });
    }

    /** Any thread. */
    DataAccess accessOfJob(RunSpec job) {
        Term present = term;
        return present == null || !leading || held
                ? DataAccess.blocked("the volumes are not known yet")
                : present.data()
                        .accessOfJob(
                                job,
                                () -> published.snapshot().volumes(),
                                published.snapshot().framework());
    }

    /** Empty on a follower. Any thread. */
    Optional<Moves> moves() {
        return Optional.ofNullable(term).map(Term::moves);
    }

    private void inTerm(Consumer<Term> action) {
        Term present = term;
        if (present != null) {
            action.accept(present);
        }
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
        Term present = term;
        if (!leading || present == null) {
            return UNIT.well("is a follower");
        }
        long stuckNanos = loop.clock().nanoTime() - lastTickNanos;
        if (stuckNanos > STUCK_AFTER.toNanos()) {
            return UNIT.unwell("its event loop is stuck or overloaded, no progress for "
                    + Duration.ofNanos(stuckNanos).toSeconds() + " s; 'slipway diagnose' takes a thread dump");
        }
        if (held) {
            return RestoreWait.of(UNIT);
        }
        return UNIT.unless(present.session().problem(), "leads, and is subscribed at the master");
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
        if (waitingChanges >= context.config().waitingChangesMax()) {
            metrics.count("scheduler.changes.refused");
            return CompletableFuture.failedFuture(
                    new RejectedExecutionException(waitingChanges + " changes are already waiting for the log"));
        }
        Term present = term;
        return present == null
                ? CompletableFuture.failedFuture(new NotLeadingException("this process does not lead"))
                : present.decideAndPublish(decider);
    }

    /** Ends the launch delay of {@code app}. Returns false if none of its instances wait. */
    CompletableFuture<Boolean> resetDelay(PathId app) {
        return submit(builder -> Decision.reply(
                Objects.requireNonNull(term).session().launchQueue().reset(app)));
    }

    /** Sends all delayed kills now. Returns the ids of the killed tasks that still run after {@code timeout}. */
    CompletableFuture<List<String>> finish(Duration timeout) {
        CompletableFuture<List<String>> left = new CompletableFuture<>();
        loop.execute(() -> {
            finishing = true;
            inTerm(Term::stopDelayingKills);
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
            EventLoop.Timer _ = loop.schedule(KILL_CHECK_INTERVAL, () -> awaitKills(deadline, left));
        }
    }

    void close() {
        loop.execute(() -> {
            leading = false;
            inTerm(Term::end);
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

    @Override
    public void leading(SchedulerCore complete) {
        LOG.info(
                "scheduler: leads, with {} apps, {} instances and {} deployments",
                core.root().allApps().size(),
                core.instances().size(),
                core.deployments().size());
        Term next = new Term(context);
        term = next;
        if (finishing) {
            next.stopDelayingKills();
        }
        published.publish(storedState(context.gateway())); // first: readers of a leader must not get outdated state
        tick();
        leading = true;
        next.begin(held);
    }

    /** Before the log starts. */
    void hold() {
        held = true;
    }

    /** Any thread. */
    void spreadOnce() {
        loop.execute(() -> inTerm(present -> present.moves().spreadOnce()));
    }

    /** Any thread. */
    void resume() {
        loop.execute(() -> {
            boolean waits = held && leading;
            held = false;
            if (waits) {
                inTerm(present -> present.begin(false));
            }
        });
    }

    @Override
    public void caughtUp() {
        refreshOnFollower();
    }

    @Override
    public void following() {
        leading = false;
        inTerm(Term::end);
        term = null;
    }

    @Override
    public void failed(LogException cause) {
        LOG.error("scheduler: stopping because the log has failed", cause);
        failure = "its log failed: " + cause.getMessage();
        following();
    }

    /** On a follower, publishes the state that the log has delivered so far. */
    @SuppressWarnings("ReferenceEquality") // snapshots share what has not changed
    private void refreshOnFollower() {
        if (leading) {
            return;
        }
        boolean touched = !core.takeTouchedApps().isEmpty();
        touched |= !core.takeTouchedDeployments().isEmpty();
        touched |= core.releases().all() != published.snapshot().releases();
        if (touched || !core.root().version().equals(published.snapshot().root().version())) {
            published.publish(storedState(context.gateway()));
        }
    }

    /** A snapshot without what only a leader knows. */
    private SchedulerSnapshot storedState(SchedulerGateway gateway) {
        return SchedulerSnapshot.of(core, Map.of(), Map.of(), Map.of(), Map.of(), gateway, loop.clock());
    }

    private void tick() {
        lastTickNanos = loop.clock().nanoTime();
        waitingChanges = shell.waiting();
    }
}
