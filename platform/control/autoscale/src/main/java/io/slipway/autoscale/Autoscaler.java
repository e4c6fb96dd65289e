package io.slipway.autoscale;

import io.slipway.autoscale.journal.AppRecord;
import io.slipway.autoscale.journal.AutoscaleCore;
import io.slipway.autoscale.measure.AppState;
import io.slipway.autoscale.measure.Measurements;
import io.slipway.autoscale.measure.Sources;
import io.slipway.autoscale.rule.History;
import io.slipway.autoscale.rule.Reading;
import io.slipway.autoscale.rule.Scaling;
import io.slipway.autoscale.rule.Situation;
import io.slipway.autoscale.rule.Verdict;
import io.slipway.endpoints.AppEndpoints;
import io.slipway.endpoints.AppView;
import io.slipway.endpoints.EndpointFeed;
import io.slipway.endpoints.Proxies;
import io.slipway.endpoints.SchedulerView;
import io.slipway.endpoints.Watch;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.Autoscale;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.replication.Decision;
import io.slipway.replication.LogException;
import io.slipway.replication.NotLeadingException;
import io.slipway.replication.ReplicatedLog;
import io.slipway.replication.Shell;
import io.slipway.runtime.collections.PersistentMap;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.metrics.Meter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Scales apps on the leader: it measures, lets {@link Scaling} decide, records the decision, and then asks the
 * scheduler. A new leader continues with the recorded history. Thread-safe.
 */
public final class Autoscaler {
    /** The name under which it joins the log. */
    public static final String LOG_NAME = "autoscale";

    /** All metrics, with their help texts. */
    public static final List<Meter> METERS = List.of(
            Meter.counter("autoscale.changes", "Changes that the autoscaler has made, by direction.", "direction"),
            Meter.counter("autoscale.decisions", "Decisions of the autoscaler, by the rule that decided.", "rule"));

    private static final Duration TICK = Duration.ofSeconds(1);
    private static final UnitHealth.Unit UNIT = new UnitHealth.Unit(
            "slipway-autoscaler", "Slipway Autoscaler", "Changes the number of instances of apps with their load");
    private static final UnitHealth STANDING_BY = UNIT.well("stands by");

    /** Spreads the work of a new leader, for whom all apps are due. */
    private static final int ROUNDS_PER_TICK = 100;

    private final ComponentContext context;
    private final EventLoop loop;
    private final EndpointFeed feed;
    private final BooleanSupplier schedules;
    private final SchedulerView scheduler;
    private final Proxies proxies;
    private final Measurements measurements;
    private final AutoscaleCore core = new AutoscaleCore();
    private final Shell<AutoscaleCore, AppRecord, Void> shell;
    private final Map<PathId, Session> sessions = new TreeMap<>();
    private PersistentMap<PathId, AppEndpoints> apps = PersistentMap.of();
    private EventLoop.@Nullable Timer timer;
    private volatile UnitHealth health = STANDING_BY;

    /**
     * Joins the log, which must not have been started.
     *
     * @param schedules whether the scheduler of this process leads, so that it knows all apps
     */
    public Autoscaler(
            ComponentContext context,
            ReplicatedLog log,
            SchedulerView scheduler,
            EndpointFeed feed,
            BooleanSupplier schedules,
            Sources sources) {
        this.context = context;
        this.loop = context.loop();
        this.feed = feed;
        this.schedules = schedules;
        this.scheduler = scheduler;
        this.proxies = sources.proxies();
        this.measurements = new Measurements(loop, sources);
        context.metrics().declare(METERS);
        this.shell = new Shell<>(loop, log, LOG_NAME, core, effect -> {}, new Role());
    }

    /** Unhealthy while an app cannot be measured or scaled. */
    public UnitHealth health() {
        return health;
    }

    /** What is known about an app; there is no outcome before the first decision of a leader. */
    record Status(RunSpec app, Autoscale policy, Optional<Session.Outcome> outcome, History history) {}

    /** All autoscaled apps. Fails with {@link NotLeadingException}. */
    CompletableFuture<List<Status>> status() {
        return shell.submit((records, now) -> {
            if (!schedules.getAsBoolean()) {
                throw new NotLeadingException("the scheduler of this master does not lead yet");
            }
            follow();
            List<Status> all = new ArrayList<>();
            sessions.forEach((id, session) -> {
                AppEndpoints found = apps.get(id);
                Autoscale policy = policy(found);
                if (found != null && policy != null) {
                    all.add(new Status(
                            found.scaled(),
                            policy,
                            session.outcome(),
                            records.of(id).history()));
                }
            });
            return Decision.reply(all);
        });
    }

    private static @Nullable Autoscale policy(@Nullable AppEndpoints app) {
        return app == null ? null : app.scaled().autoscale();
    }

    /** Finds the apps whose policy is new, changed or removed. */
    private void follow() {
        PersistentMap<PathId, AppEndpoints> present = feed.apps();
        apps.changesTo(present, (id, before, after) -> {
            if (!Objects.equals(policy(before), policy(after))) {
                session(id).hurry(loop.clock().nanoTime());
            }
        });
        apps = present;
    }

    private Session session(PathId app) {
        return sessions.computeIfAbsent(app, id -> new Session(id, loop.clock().nanoTime()));
    }

    private void tick() {
        if (!schedules.getAsBoolean()) {
            return;
        }
        follow();
        List<Watch> watches = new ArrayList<>();
        for (PathId id : sessions.keySet()) {
            AppEndpoints app = apps.get(id);
            Autoscale policy = policy(app);
            if (app != null && policy != null && policy.requestsPerInstance() != null) {
                watches.addAll(Watch.all(app, Watch.Purpose.COUNT));
            }
        }
        proxies.watch(LOG_NAME, watches);
        long nanos = loop.clock().nanoTime();
        health = UNIT.reporting(
                sessions.values().stream()
                        .flatMap(session -> session.checkTrouble(nanos).stream())
                        .toList(),
                "autoscaled apps: " + sessions.size());
        sessions.values().stream()
                .filter(session -> session.overdue(nanos) >= 0)
                .sorted(Comparator.comparingLong(session -> -session.overdue(nanos)))
                .limit(ROUNDS_PER_TICK)
                .toList()
                .forEach(this::round);
    }

    private void round(Session session) {
        session.begin();
        then(
                        session,
                        scheduler.app(session.app).thenApply(found -> found.flatMap(this::state)),
                        found -> found.isPresent() ? measure(session, found.get()) : forget(session))
                .whenCompleteAsync(
                        (done, failure) -> {
                            session.end(loop.clock().nanoTime());
                            if (failure != null && sessions.get(session.app) == session) {
                                int instances = Math.max(
                                        0, core.of(session.app).history().instances());
                                held(
                                        session,
                                        new Session.Outcome(
                                                loop.clock().now(),
                                                instances,
                                                instances,
                                                Verdict.Rule.ERROR,
                                                Measurements.message(failure),
                                                List.of()));
                            }
                        },
                        loop);
    }

    private Optional<AppState> state(AppView view) {
        return Optional.ofNullable(feed.apps().get(view.app().id()))
                .flatMap(app -> AppState.read(app.scaled(), view, app.endpoints()));
    }

    /** Continues a round on the loop, unless leadership has changed since it began. */
    private <T> CompletableFuture<?> then(
            Session session, CompletableFuture<T> step, Function<T, CompletableFuture<?>> next) {
        return step.thenComposeAsync(
                result -> sessions.get(session.app) == session
                        ? next.apply(result).thenApply(done -> true)
                        : CompletableFuture.completedFuture(false),
                loop);
    }

    private CompletableFuture<?> save(AppRecord record) {
        return shell.submitNow((records, now) -> new Decision<AppRecord, Void, Boolean>(
                records.of(record.app()).equals(record) ? List.of() : List.of(record), List.of(), true));
    }

    private CompletableFuture<?> forget(Session session) {
        if (policy(apps.get(session.app)) == null) {
            sessions.remove(session.app);
        }
        return save(AppRecord.none(session.app));
    }

    private CompletableFuture<?> measure(Session session, AppState state) {
        return then(
                session,
                settle(state),
                settled -> then(
                        session,
                        measurements.read(state, session.rates),
                        readings -> decide(session, state, readings)));
    }

    /** Finds out what became of a change whose answer was lost. */
    private CompletableFuture<?> settle(AppState state) {
        AppRecord record = core.of(state.app().id());
        AppRecord.Intent intent = record.intent().orElse(null);
        if (intent == null || intent.change().to() != state.app().instances()) {
            return save(record.with(record.history(), Optional.empty()));
        }
        boolean own = state.deployments().size() == 1
                && intent.configured().equals(state.app().versionInfo().lastConfigChangeAt());
        return confirm(record, own ? state.deployments().get(0) : "");
    }

    private CompletableFuture<?> confirm(AppRecord record, String deployment) {
        History.Change change = record.intent().orElseThrow().change();
        return save(record.done(deployment)).thenRun(() -> {
            context.metrics().count("autoscale.changes", "direction", change.to() > change.from() ? "up" : "down");
            context.events()
                    .log(
                            "autoscale-changed",
                            "app",
                            record.app().toString(),
                            "from",
                            String.valueOf(change.from()),
                            "to",
                            String.valueOf(change.to()),
                            "reason",
                            change.reason());
        });
    }

    private CompletableFuture<?> decide(Session session, AppState state, List<Reading> readings) {
        Instant now = loop.clock().now();
        AppRecord record = core.of(session.app);
        int present = state.app().instances();
        boolean deploying = state.deployments().stream().anyMatch(id -> !id.equals(record.deployment()));
        Situation situation = new Situation(present, state.waiting(), deploying, session.failures(state, now));
        Verdict verdict = Scaling.decide(state.policy(), situation, readings, record.history(), now);
        Session.Outcome outcome = new Session.Outcome(
                now, verdict.instances(), verdict.wanted(), verdict.rule(), verdict.reason(), readings);
        if (verdict.instances() == present) {
            return save(record.with(verdict.history(), Optional.empty())).thenRun(() -> held(session, outcome));
        }
        AppRecord.Intent intent = new AppRecord.Intent(
                new History.Change(now, present, verdict.instances(), verdict.reason()),
                state.app().versionInfo().lastConfigChangeAt(),
                !deploying);
        AppRecord intended = record.with(verdict.history(), Optional.of(intent));
        return then(session, save(intended), saved -> {
            CompletableFuture<String> answer = scale(state, record, verdict.instances());
            return then(
                    session,
                    answer.handle((deployment, failure) -> Optional.ofNullable(failure)),
                    failure -> failure.isEmpty()
                            ? scaled(session, intended, outcome, answer.join())
                            : refused(session, intended, outcome, failure.get()));
        });
    }

    /** A deployment for instances that find no room never ends, so the autoscaler ends its own before it shrinks. */
    private CompletableFuture<String> scale(AppState state, AppRecord record, int instances) {
        boolean grew = record.history()
                .last()
                .filter(change -> change.to() > change.from())
                .isPresent();
        return grew
                        && instances < state.app().instances()
                        && state.deployments().equals(List.of(record.deployment()))
                ? scheduler
                        .end(record.deployment())
                        .handle((ended, over) -> true)
                        .thenCompose(ended -> scheduler.scale(state.app(), instances))
                : scheduler.scale(state.app(), instances);
    }

    private CompletableFuture<?> scaled(
            Session session, AppRecord intended, Session.Outcome outcome, String deployment) {
        context.metrics().count("autoscale.decisions", "rule", outcome.rule().text());
        session.decided(outcome);
        return confirm(intended, deployment);
    }

    private CompletableFuture<?> refused(
            Session session, AppRecord intended, Session.Outcome outcome, Throwable failure) {
        if (!(Objects.requireNonNullElse(failure.getCause(), failure) instanceof ApiError error)) {
            return CompletableFuture.failedFuture(failure); // the next round finds out what became of it
        }
        boolean locked = error.status() == 409;
        Session.Outcome refused = new Session.Outcome(
                outcome.at(),
                intended.history().instances(),
                outcome.wanted(),
                locked ? Verdict.Rule.DEPLOYMENT : Verdict.Rule.ERROR,
                outcome.reason() + "; "
                        + (locked
                                ? "it waits for a deployment of the app to end"
                                : "the scheduler answers " + error.status() + ": " + error.body()),
                outcome.readings());
        return save(intended.with(intended.history(), Optional.empty())).thenRun(() -> held(session, refused));
    }

    /** A decision without a change is an event once, until another rule decides. */
    private void held(Session session, Session.Outcome outcome) {
        context.metrics().count("autoscale.decisions", "rule", outcome.rule().text());
        if (session.decided(outcome)) {
            context.events()
                    .log(
                            "autoscale-held",
                            "app",
                            session.app.toString(),
                            "instances",
                            String.valueOf(outcome.instances()),
                            "wanted",
                            String.valueOf(outcome.wanted()),
                            "rule",
                            outcome.rule().text(),
                            "reason",
                            outcome.reason());
        }
    }

    private void stop() {
        health = STANDING_BY;
        sessions.clear();
        apps = PersistentMap.of();
        proxies.watch(LOG_NAME, List.of());
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    private final class Role implements Shell.LeadershipListener<AutoscaleCore> {
        @Override
        public void leading(AutoscaleCore records) {
            stop();
            records.apps().forEach(Autoscaler.this::session);
            timer = loop.every(TICK, Autoscaler.this::tick);
        }

        @Override
        public void following() {
            stop();
        }

        @Override
        public void failed(LogException cause) {
            stop();
            health = UNIT.unwell("its log failed: " + cause.getMessage());
        }
    }
}
