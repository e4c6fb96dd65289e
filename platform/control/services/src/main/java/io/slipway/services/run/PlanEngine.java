package io.slipway.services.run;

import io.slipway.endpoints.AppView;
import io.slipway.endpoints.EndpointFeed;
import io.slipway.endpoints.SchedulerView;
import io.slipway.http.HttpError;
import io.slipway.marathonapi.PathId;
import io.slipway.replication.Decision;
import io.slipway.replication.LogException;
import io.slipway.replication.ReplicatedLog;
import io.slipway.replication.Shell;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.events.EventLog;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.loop.Failures;
import io.slipway.services.journal.PlanCore;
import io.slipway.services.plan.PlanChange;
import io.slipway.services.plan.PlanMachine;
import io.slipway.services.plan.PlanRun;
import io.slipway.services.plan.Planner;
import io.slipway.services.plan.Reply;
import io.slipway.services.plan.Request;
import io.slipway.services.plan.ServiceSpec;
import io.slipway.services.plan.ServiceState;
import io.slipway.services.plan.StepRun;
import io.slipway.services.plan.Work;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs plans on the leader. {@link PlanMachine} decides from the recorded run, the state of the service and the replies
 * of its nodes. Each change of a run is recorded before anything is done about it, so a new leader continues where the
 * last one stopped. Costs nothing while no plan is active. Thread-safe.
 */
public final class PlanEngine {
    /** The name under which it joins the log. */
    public static final String LOG_NAME = "services";

    private static final Logger LOG = LoggerFactory.getLogger(PlanEngine.class);
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final UnitHealth.Unit UNIT =
            new UnitHealth.Unit("slipway-plans", "Slipway Plans", "Runs the plans of stateful services");
    private static final UnitHealth STANDING_BY = UNIT.well("stands by");

    private final EventLoop loop;
    private final Ids ids;
    private final EventLog events;
    private final SchedulerView scheduler;
    private final NodeCalls nodes;
    private final Shell<PlanCore, PlanRun, Void> shell;
    private final PlanCore core = new PlanCore();
    private final Map<String, Session> sessions = new HashMap<>();
    private final ChangedServices changed;
    private final LostNodeWatch lost;
    private final WarningWatch warnings;
    private final NodePauses pauses;
    private final HostGates gates;
    private final DeletionGate deletions;
    /** Why updates do not start, by app. */
    private final Map<String, String> obstacles = new HashMap<>();

    private EventLoop.@Nullable Timer timer;
    private volatile UnitHealth health = STANDING_BY;
    private volatile Function<PathId, Instant> teamRemoved = app -> Instant.MIN;

    /**
     * Joins the log, which must not have been started.
     *
     * @param apps tells when a service was changed, so that its update starts
     */
    public PlanEngine(
            ComponentContext context, ReplicatedLog log, SchedulerView scheduler, NodeCalls nodes, EndpointFeed apps) {
        this.loop = context.loop();
        this.ids = context.ids();
        this.events = context.events();
        this.scheduler = scheduler;
        this.nodes = nodes;
        this.changed = new ChangedServices(apps);
        this.pauses = new NodePauses(scheduler, nodes, events);
        this.gates = new HostGates(nodes);
        this.deletions = new DeletionGate(nodes);
        this.lost = new LostNodeWatch(
                this, events, apps, app -> core.find(app, ServiceSpec.REPLACE).map(PlanRun::startedAt));
        this.warnings = new WarningWatch(
                this,
                apps,
                app -> core.all().stream().filter(run -> run.app().equals(app)).toList());
        this.shell = new Shell<>(loop, log, LOG_NAME, core, effect -> {}, new Role());
    }

    /** Unhealthy while a plan cannot continue by itself. */
    public UnitHealth health() {
        return health;
    }

    /** Sets when a team was last removed at the path of an app. Older runs are not shown as those of the app. */
    public void hideRunsBefore(Function<PathId, Instant> removal) {
        teamRemoved = removal;
    }

    private boolean isShown(PlanRun run) {
        return run.isActive() || run.startedAt().isAfter(teamRemoved.apply(PathId.absolute(run.app())));
    }

    /** Pauses nodes. */
    public NodePauses pauses() {
        return pauses;
    }

    /** Asks services about the restart of a host. */
    public HostGates gates() {
        return gates;
    }

    /** Asks services what they would lose. */
    public DeletionGate deletions() {
        return deletions;
    }

    /** The present state of a service; empty if there is no such app. */
    public CompletableFuture<Optional<ServiceState>> state(String app) {
        return scheduler
                .app(PathId.absolute(app))
                .thenApply(found -> found.filter(AppView::isApp).map(ServiceState::of));
    }

    /**
     * Starts a plan. Fails with an {@link HttpError} if another is active, or it cannot start.
     *
     * @param parameters the user's values
     */
    public CompletableFuture<PlanView> start(ServiceState state, String plan, Map<String, String> parameters) {
        String id = ids.uuid().toString();
        Function<Instant, PlanRun> planned =
                now -> Planner.create(id, plan, ServiceSpec.of(state.app(), state.labels()), state, parameters, now);
        return CompletableFuture.completedFuture(Instant.EPOCH)
                .thenApply(planned)
                .thenCompose(run -> deletions.check(state, run))
                .thenCompose(_ -> record(state, planned))
                .thenApplyAsync(this::started, loop);
    }

    private CompletableFuture<PlanRun> record(ServiceState state, Function<Instant, PlanRun> planned) {
        return shell.submit((plans, now) -> {
            PlanRun run = planned.apply(now);
            if (run.isUpdate() && run.deployment().isEmpty()) {
                throw Planner.nothingToUpdate(state);
            }
            plans.conflict(run).ifPresent(PlanEngine::refuse);
            return new Decision<>(List.of(run), List.of(), run);
        });
    }

    /** Starts the updates that deployments wait for. */
    private void findUpdates() {
        changed.all()
                .forEach((app, version) -> scheduler
                        .app(PathId.absolute(app))
                        .thenAcceptAsync(found -> found.ifPresent(view -> findUpdate(app, version, view)), loop));
    }

    private void findUpdate(String app, Instant version, AppView view) {
        if (view.deployment().isEmpty()) {
            changed.settled(app, version);
            obstacles.remove(app);
        } else if (shell.isLeading() && view.replacing() && !hasUpdate(core, app, view.deployment())) {
            update(ServiceState.of(view));
        }
    }

    /** Whether the update of a deployment was started before, even if an operator has stopped it. */
    private static boolean hasUpdate(PlanCore plans, String app, String deployment) {
        return plans.find(app, ServiceSpec.UPDATE)
                .filter(run -> run.deployment().equals(deployment))
                .isPresent();
    }

    private void update(ServiceState state) {
        String id = ids.uuid().toString();
        shell.submitNow((plans, now) -> {
                    ServiceSpec spec = ServiceSpec.forUpdate(state.app(), state.labels());
                    PlanRun fresh = Planner.create(id, ServiceSpec.UPDATE, spec, state, Map.of(), now);
                    PlanRun run = plans.find(state.app(), ServiceSpec.UPDATE)
                            .filter(PlanRun::isActive)
                            .map(earlier -> fresh.after(earlier, state))
                            .orElse(fresh);
                    if (hasUpdate(plans, state.app(), run.deployment())) {
                        return Decision.<PlanRun, Void, Optional<PlanRun>>reply(Optional.empty());
                    }
                    plans.conflict(run).ifPresent(PlanEngine::refuse);
                    return new Decision<PlanRun, Void, Optional<PlanRun>>(List.of(run), List.of(), Optional.of(run));
                })
                .whenCompleteAsync(
                        (run, failure) -> {
                            if (failure != null) {
                                obstacles.put(state.app(), message(failure));
                            } else {
                                obstacles.remove(state.app());
                                run.ifPresent(this::started);
                            }
                        },
                        loop);
    }

    /** Why a plan that starts by itself has not started yet; empty if nothing is in its way. */
    public CompletableFuture<String> obstacle(String app, String plan) {
        return shell.submit(
                (plans, now) -> Decision.reply(plan.equals(ServiceSpec.UPDATE) ? obstacles.getOrDefault(app, "") : ""));
    }

    private static void refuse(PlanRun active) {
        throw new HttpError(
                409,
                "the plan '" + active.plan() + "' of " + active.app() + " is active since " + active.startedAt()
                        + ", and only one runs at a time: wait until it is complete, or stop it");
    }

    private PlanView started(PlanRun run) {
        events.log("service-plan-started", "app", run.app(), "plan", run.plan());
        tick();
        return view(run);
    }

    /**
     * Changes a run on behalf of an operator. Fails with {@link PlanChange.NotFoundException} or an {@link HttpError}.
     *
     * @return whether there was anything to change
     */
    public CompletableFuture<Boolean> change(
            String app, String plan, PlanChange change, Optional<String> phase, Optional<String> step) {
        CompletableFuture<Optional<PlanRun>> recorded = shell.submit((plans, now) -> {
            PlanRun run = plans.find(app, plan).orElseThrow(PlanChange::notFound);
            PlanRun changed = change.apply(run, phase, step, now);
            if (changed.equals(run)) {
                return Decision.reply(Optional.empty());
            }
            plans.conflict(changed).ifPresent(PlanEngine::refuse);
            return new Decision<>(List.of(changed), List.of(), Optional.of(changed));
        });
        return recorded.thenApplyAsync(run -> changed(run, change), loop);
    }

    private boolean changed(Optional<PlanRun> changed, PlanChange change) {
        changed.ifPresent(run -> {
            events.log("service-plan-changed", "app", run.app(), "plan", run.plan(), "command", change.command());
            session(run).changed();
            stopOperations(run);
            tick();
        });
        return changed.isPresent();
    }

    /** The last run of a plan; empty if it was never started. */
    public CompletableFuture<Optional<PlanView>> find(String app, String plan) {
        return shell.submit((plans, now) ->
                Decision.reply(plans.find(app, plan).filter(this::isShown).map(this::view)));
    }

    /** The runs of an app whose steps can still start or end. */
    public CompletableFuture<List<PlanView>> active(String app) {
        return runs(app)
                .thenApply(all ->
                        all.stream().filter(view -> view.run().isActive()).toList());
    }

    /** The last run of each plan of an app. */
    public CompletableFuture<List<PlanView>> runs(String app) {
        return shell.submit((plans, now) -> Decision.reply(plans.all().stream()
                .filter(run -> run.app().equals(app) && isShown(run))
                .map(this::view)
                .toList()));
    }

    /**
     * Asks the first healthy node for a report. Backups are also listed while none is healthy.
     *
     * @param query the parameters as in a URL
     */
    public CompletableFuture<Reply> report(ServiceState state, String name, String query) {
        return state.anyNode(name.equals("backups"))
                .map(node -> nodes.ask(state, node, "show-" + name, query))
                .orElseGet(() -> CompletableFuture.completedFuture(new Reply.Unreachable("none is healthy")));
    }

    /** A run with the step that a node knows by an id. */
    public record NodeStep(PlanRun run, StepRun step) {}

    /** The step that a node knows by this id. */
    public CompletableFuture<Optional<NodeStep>> step(String nodeStep) {
        return shell.submit((plans, now) -> Decision.reply(plans.all().stream()
                .flatMap(run -> run.ofNode(nodeStep).map(step -> new NodeStep(run, step)).stream())
                .findFirst()));
    }

    private PlanView view(PlanRun run) {
        Session session = sessions.get(run.id());
        return session == null
                ? new PlanView(run, Map.of(), "")
                : new PlanView(run, run.isActive() ? session.notes : Map.of(), session.problem);
    }

    private Session session(PlanRun run) {
        return sessions.computeIfAbsent(run.id(), id -> new Session());
    }

    private void tick() {
        if (!shell.isLeading()) {
            return;
        }
        List<PlanRun> active = core.all().stream().filter(PlanRun::isActive).toList();
        sessions.keySet()
                .removeIf(id -> active.stream().noneMatch(run -> run.id().equals(id)));
        active.forEach(run -> read(run, session(run)));
        warnings.tick(loop.clock().now(), loop.clock().nanoTime());
        // A failed plan is a problem of its service, and no fault of this master.
        health = UNIT.well("active plans: " + active.size())
                .withProblems(Stream.concat(
                                warnings.problems(),
                                active.stream().map(this::view).flatMap(view -> view.needsPerson().stream()))
                        .toList());
        findUpdates();
        lost.tick(loop.clock().now(), loop.clock().nanoTime());
    }

    /** Why the nodes of a service whose agents are unreachable were not replaced, by instance. */
    public CompletableFuture<Map<Integer, String>> lostNodes(ServiceState state) {
        return state.nodes().stream().allMatch(node -> node.lostSince() == null)
                ? CompletableFuture.completedFuture(Map.of())
                : shell.submit((plans, now) -> Decision.reply(lost.reasons(state, now)));
    }

    /** Continues on the event loop with a result or a failure. */
    <T> void onLoop(CompletableFuture<T> result, BiConsumer<T, @Nullable Throwable> next) {
        result.whenCompleteAsync(next, loop);
    }

    private void read(PlanRun run, Session session) {
        if (session.reading || session.saving) {
            return;
        }
        session.reading = true;
        int epoch = session.epoch();
        state(run.app())
                .whenCompleteAsync(
                        (state, failure) -> {
                            session.reading = false;
                            if (failure != null) {
                                session.problem = "the scheduler does not answer: " + message(failure);
                            } else if (session.epoch() == epoch) {
                                session.problem = "";
                                session.state = state.orElse(null);
                                decide(run.app(), run.plan(), session);
                            }
                        },
                        loop);
    }

    private void decide(String app, String plan, Session session) {
        ServiceState state = session.state;
        PlanRun run = core.find(app, plan).filter(PlanRun::isActive).orElse(null);
        if (run == null || sessions.get(run.id()) != session || session.saving) {
            return;
        }
        if (state == null) {
            save(
                    run,
                    PlanChange.STOP.apply(
                            run,
                            Optional.empty(),
                            Optional.empty(),
                            loop.clock().now()),
                    session);
            return;
        }
        long nanos = loop.clock().nanoTime();
        PlanMachine.Next next = PlanMachine.next(
                run,
                state,
                request -> session.reply(request, nanos),
                loop.clock().now());
        session.notes = next.notes();
        if (next.run().equals(run)) {
            next.requests().forEach(request -> send(request, state, run, session));
        } else {
            save(run, next.run(), session);
        }
    }

    private void save(PlanRun run, PlanRun changed, Session session) {
        session.changed();
        session.saving = true;
        shell.submitNow((plans, now) -> new Decision<PlanRun, Void, PlanRun>(List.of(changed), List.of(), changed))
                .whenCompleteAsync(
                        (done, failure) -> {
                            session.saving = false;
                            if (failure == null) {
                                logChange(run, changed);
                                tick();
                            }
                        },
                        loop);
    }

    private void logChange(PlanRun before, PlanRun after) {
        after.steps()
                .filter(step -> before.steps().noneMatch(step::equals))
                .forEach(step -> events.log(
                        "service-step",
                        "app",
                        after.app(),
                        "plan",
                        after.plan(),
                        "step",
                        step.name(),
                        "state",
                        step.state().name(),
                        "reason",
                        step.result()));
        if (!after.isActive()) {
            String outcome = after.isComplete()
                    ? "complete"
                    : after.isUpdate() ? "its deployment has ended" : "the app was deleted";
            events.log("service-plan-ended", "app", after.app(), "plan", after.plan(), "reason", outcome);
        }
    }

    private void send(Request request, ServiceState state, PlanRun run, Session session) {
        if (!session.begin(request, loop.clock().nanoTime())) {
            return;
        }
        int epoch = session.epoch();
        call(request, state)
                .whenCompleteAsync(
                        (reply, failure) -> {
                            Reply received = failure == null ? reply : new Reply.Unreachable(message(failure));
                            if (session.receive(
                                    epoch, request, received, loop.clock().nanoTime())) {
                                decide(run.app(), run.plan(), session);
                            }
                        },
                        loop);
    }

    private CompletableFuture<Reply> call(Request request, ServiceState state) {
        if (request instanceof Request.Kill kill) {
            LOG.info("services: ending task {}{}", kill.task(), kill.wipe() ? " with its data" : "");
            return scheduler.kill(kill.task(), kill.wipe()).thenApply(done -> new Reply.Answer(true, ""));
        }
        int instance = request instanceof Request.Ask ask ? ask.instance() : ((Request.Operate) request).instance();
        ServiceState.Node node = state.node(instance).orElseThrow();
        return request instanceof Request.Ask ask
                ? nodes.ask(state, node, ask.question(), ask.query())
                : nodes.operate(node, ((Request.Operate) request).nodeStep());
    }

    /** Makes the nodes of a stopped run look up their steps, which are not wanted any more. */
    private void stopOperations(PlanRun run) {
        List<StepRun> steps = run.steps()
                .filter(step -> step.work().kind() == Work.Kind.RUN && step.state() == StepRun.State.STARTED)
                .toList();
        if (run.isActive() || steps.isEmpty()) {
            return;
        }
        state(run.app())
                .thenAccept(state -> steps.forEach(step -> state.flatMap(present -> present.node(step.instance()))
                        .ifPresent(node -> nodes.look(node, step.nodeStep()))));
    }

    static String message(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        return Objects.requireNonNullElse(cause.getMessage(), cause.toString());
    }

    private void stop() {
        health = STANDING_BY;
        sessions.clear();
        obstacles.clear();
        lost.end();
        warnings.end();
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    private final class Role implements Shell.LeadershipListener<PlanCore> {
        @Override
        public void leading(PlanCore plans) {
            stop();
            plans.all().forEach(PlanEngine.this::stopOperations);
            lost.begin(loop.clock().now());
            timer = loop.every(PERIOD, PlanEngine.this::tick);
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
