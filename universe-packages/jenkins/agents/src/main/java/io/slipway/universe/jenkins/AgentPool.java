package io.slipway.universe.jenkins;

import io.slipway.http.HttpTransport;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.universe.framework.Answers;
import io.slipway.universe.framework.ClusterClient;
import io.slipway.universe.framework.Framework;
import io.slipway.universe.framework.PendingTask;
import io.slipway.universe.framework.StateStore;
import io.slipway.universe.framework.TaskReport;
import io.slipway.universe.jenkins.controller.ControllerClient;
import io.slipway.universe.jenkins.http.PoolAccess;
import io.slipway.universe.jenkins.pool.Action;
import io.slipway.universe.jenkins.pool.NodeNames;
import io.slipway.universe.jenkins.pool.NodeStatus;
import io.slipway.universe.jenkins.pool.PendingAgent;
import io.slipway.universe.jenkins.pool.Pool;
import io.slipway.universe.jenkins.pool.PoolStatus;
import io.slipway.universe.jenkins.pool.QueueItem;
import io.slipway.universe.jenkins.pool.SavedState;
import io.slipway.universe.jenkins.pool.Template;
import io.slipway.universe.jenkins.pool.Timeouts;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The shell around the {@link Pool}: passes it what controllers and cluster report, saves its decisions, and then
 * carries them out. All state belongs to the event loop.
 */
final class AgentPool implements Framework.Owner, ControllerPoller.Listener, PoolAccess {
    private static final Logger LOG = LoggerFactory.getLogger(AgentPool.class);
    private static final Duration DECIDE_INTERVAL = Duration.ofMillis(500);
    private static final Duration CAPACITY_INTERVAL = Duration.ofSeconds(20);
    private static final int LOG_TAIL_BYTES = 1500;
    private static final int MAX_PLACES = 500;
    /** How long a request of an agent waits until the pool has changed its node at the controller. */
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(25);

    /** Creates connections. */
    interface Network {
        /** Connects to a controller. */
        HttpTransport to(URI controller);

        /** Connects to the cluster's front door. */
        HttpTransport frontDoor();
    }

    private final EventLoop loop;
    private final String app;
    private final String role;
    private final StateStore<StateFormat.State> store;
    private final Pool pool;
    private final Framework framework;
    private final Tickets tickets;
    private final AgentTasks tasks;
    private final ClusterClient cluster;
    private final Map<String, ControllerPoller> controllers = new LinkedHashMap<>();
    private final Map<String, String> launchedOn = new LinkedHashMap<>();
    private final Set<Runnable> waiting = new HashSet<>();
    private Set<String> pending = Set.of();
    /** Why the state cannot be saved; empty if it can. */
    private String problem = "";

    private boolean isShutDown;

    private StateFormat.State state;

    AgentPool(
            PoolSettings settings,
            EventLoop loop,
            Ids ids,
            StateStore<StateFormat.State> store,
            Network network,
            Function<EventLoop, SchedulerGateway> gateway) {
        this.loop = loop;
        this.app = settings.task().app();
        this.role = settings.role();
        this.store = store;
        StateFormat.State before = store.read();
        this.state = new StateFormat.State(before.framework(), nodeMark(settings, before), before.pool());
        this.tickets = new Tickets(ids);
        this.tasks = new AgentTasks(
                settings.task().frontDoor().toString(),
                settings.task().address(),
                settings.task().taskPrefix());
        this.cluster = new ClusterClient(network.frontDoor());
        this.pool = new Pool(
                settings.templates(),
                settings.controllers().stream().map(ControllerSettings::name).toList(),
                new NodeNames(nodeMark(settings, before), () -> ids.hex(2)),
                Timeouts.DEFAULTS,
                state.pool(),
                loop.clock().now());
        this.framework = new Framework(
                gateway.apply(loop),
                loop,
                ids,
                this,
                Framework.describe(
                        state.framework(),
                        "jenkins" + app.replace('/', '-'),
                        settings.role(),
                        settings.task().host(),
                        app));
        for (ControllerSettings controller : settings.controllers()) {
            controllers.put(
                    controller.name(),
                    new ControllerPoller(
                            controller,
                            new ControllerLookup(network.frontDoor(), app),
                            network::to,
                            loop,
                            this,
                            pool.placeholders(),
                            () -> pool.isChangeExpected(controller.name())));
        }
    }

    /**
     * Never changes, because the pool recognises its nodes by it. Earlier versions derived it from the pool's id alone.
     */
    private static String nodeMark(PoolSettings settings, StateFormat.State before) {
        if (before.mark() != null) {
            return before.mark();
        }
        return NodeNames.mark(
                before.framework() == null
                        ? settings.cluster() + settings.task().app()
                        : settings.task().app());
    }

    void start() {
        loop.execute(() -> {
            framework.start();
            controllers.values().forEach(ControllerPoller::start);
            EventLoop.Timer unusedStep = loop.every(DECIDE_INTERVAL, this::step);
            EventLoop.Timer unusedSizes = loop.every(CAPACITY_INTERVAL, this::checkCapacity);
        });
    }

    /**
     * Must be called before the process exits. If the pool's app was removed, tears down the framework with its tasks
     * and deletes the pool's nodes. Otherwise changes nothing: the pool restarts soon.
     *
     * @return whether the app was removed
     */
    CompletableFuture<Boolean> shutDown() {
        return onLoop(() -> cluster.isRemoved(app)
                .exceptionally(unreachable -> false)
                .thenComposeAsync(removed -> removed ? removeAll() : CompletableFuture.completedFuture(false), loop));
    }

    private CompletableFuture<Boolean> removeAll() {
        LOG.info("app {} was removed: stopping all agents and deleting their nodes", app);
        isShutDown = true;
        controllers.values().forEach(ControllerPoller::stop);
        Stream<CompletableFuture<Void>> cleared = controllers.values().stream()
                .flatMap(watch -> watch.client().stream())
                // Twice, because nodes may still be created during the first call.
                .map(client -> client.clear(pool::isOurs).thenCompose(once -> client.clear(pool::isOurs)));
        return CompletableFuture.allOf(
                        Stream.concat(Stream.of(framework.teardown()), cleared).toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> true);
    }

    /** Runs after each report: decides, saves the decisions, carries them out. */
    private void step() {
        if (isShutDown) {
            return;
        }
        Instant now = loop.clock().now();
        List<Action> actions = pool.decide(now);
        if (!isSaved()) {
            actions.stream()
                    .filter(action -> !(action instanceof Action.KillTask))
                    .forEach(action -> pool.called(action, Action.Outcome.FAILED, problem, now));
            return;
        }
        actions.forEach(this::act);
        pool.drainFailed().forEach(this::addLog);
        Set<String> before = pending;
        pending = new HashSet<>(
                pool.pendingAgents().stream().map(PendingAgent::name).toList());
        if (before.containsAll(pending)) {
            framework.pendingChanged();
        } else {
            framework.pendingAdded();
            if (pool.pendingAgents().stream()
                    .anyMatch(agent -> agent.template().sharing().preempts())) {
                checkCapacity(); // the master must know which machines suit it
            }
        }
        List.copyOf(waiting).forEach(Runnable::run);
    }

    /** Saves the state. Nothing is done that a restart would forget. */
    private boolean isSaved() {
        try {
            save();
            problem = "";
        } catch (UncheckedIOException e) {
            if (problem.isEmpty()) {
                LOG.error(
                        "cannot save the pool's state, no agents are started or stopped until this is fixed: {}",
                        e.getMessage());
            }
            problem = String.valueOf(e.getMessage());
        }
        return problem.isEmpty();
    }

    private void save() {
        SavedState saved = pool.saved();
        if (!saved.equals(state.pool())) {
            persist(new StateFormat.State(state.framework(), state.mark(), saved));
        }
    }

    private void persist(StateFormat.State next) {
        store.write(next);
        state = next;
    }

    private void act(Action action) {
        if (action instanceof Action.KillTask kill) {
            LOG.info("killing task {}", kill.node());
            framework.kill(taskId(kill.node()));
            return;
        }
        CompletableFuture<Action.Outcome> answer;
        try {
            answer = call(action);
        } catch (RuntimeException e) {
            answer = CompletableFuture.failedFuture(e);
        }
        answer.whenComplete((outcome, failure) -> loop.execute(() -> {
            String problem = failure == null ? "" : ControllerPoller.message(failure);
            if (failure != null) {
                LOG.warn("{} failed: {}", action, problem);
            }
            pool.called(
                    action,
                    failure == null ? outcome : Action.Outcome.FAILED,
                    problem,
                    loop.clock().now());
            step();
        }));
    }

    private CompletableFuture<Action.Outcome> call(Action action) {
        if (action instanceof Action.CreateNode create) {
            LOG.info("creating node {} at {}", create.node(), create.controller());
            return client(create.controller()).create(create.node(), create.template());
        }
        if (action instanceof Action.RetireNode retire) {
            LOG.info("draining node {} at {}", retire.node(), retire.controller());
            return client(retire.controller()).retire(retire.node());
        }
        if (action instanceof Action.CloseNode close) {
            LOG.info("closing node {} at {} to new builds", close.node(), close.controller());
            return client(close.controller()).close(close.node());
        }
        if (action instanceof Action.OpenNode open) {
            LOG.info("opening node {} at {} for a build that waits for it", open.node(), open.controller());
            return client(open.controller()).open(open.node());
        }
        Action.DeleteNode delete = (Action.DeleteNode) action;
        LOG.info("deleting node {} at {}", delete.node(), delete.controller());
        return client(delete.controller()).delete(delete.node());
    }

    private String taskId(String agent) {
        return pool.taskId(agent).orElse(tasks.prefix() + agent);
    }

    private ControllerClient client(String controller) {
        ControllerPoller watch = controllers.get(controller);
        return Optional.ofNullable(watch)
                .flatMap(ControllerPoller::client)
                .orElseThrow(() -> new IllegalStateException("controller '" + controller + "' is not known yet"));
    }

    /** Adds the end of the agent's log to the reported failure. */
    private void addLog(Pool.Failed failed) {
        String id = state.framework();
        if (failed.agentId() == null || id == null) {
            return;
        }
        cluster.tail(new ClusterClient.Sandbox(failed.agentId(), id, taskId(failed.name())), LOG_TAIL_BYTES)
                .whenComplete((text, failure) -> loop.execute(() -> {
                    if (failure == null) {
                        pool.log(failed.template(), text);
                    }
                }));
    }

    /** Finds out why waiting agents are not launched. */
    private void checkCapacity() {
        if (!pending.isEmpty() || pool.knowsOversized()) {
            Set<Template> templates = Stream.concat(
                            pool.templates().stream(), pendingAgents().stream().map(PendingAgent::template))
                    .collect(Collectors.toSet());
            cluster.capacity(role).whenComplete((capacity, failure) -> {
                if (failure == null) {
                    loop.execute(() -> {
                        pool.setShortages(
                                Shortages.oversized(templates, capacity), Shortages.limited(templates, capacity));
                        framework.capacity(capacity);
                    });
                }
            });
        }
    }

    @Override
    public void queue(String controller, List<QueueItem> items, Instant asked) {
        pool.queue(controller, items, asked);
        step();
    }

    @Override
    public void nodes(String controller, List<NodeStatus> nodes, Instant asked) {
        pool.nodes(controller, nodes, asked);
        step();
    }

    @Override
    public void unreachable(String controller, String problem) {
        if (pool.unreachable(controller, problem, loop.clock().now())) {
            LOG.warn("controller {} is unreachable: {}; its agents are not changed", controller, problem);
        }
    }

    @Override
    public void subscribed(FrameworkId id) {
        if (!id.value().equals(state.framework())) {
            persist(new StateFormat.State(id.value(), state.mark(), state.pool()));
        }
    }

    @Override
    public List<PendingTask> pending() {
        return problem.isEmpty()
                ? pendingAgents().stream().map(AgentTasks::pending).toList()
                : List.of();
    }

    private List<PendingAgent> pendingAgents() {
        return pool.pendingAgents().stream()
                .flatMap(pendingAgent -> Optional.ofNullable(controllers.get(pendingAgent.controller()))
                        .flatMap(ControllerPoller::client)
                        .map(client -> pendingAgent.withDefaultJdk(client.jdk()))
                        .stream())
                .toList();
    }

    @Override
    public List<TaskInfo> launch(Offer offer, List<Framework.Launch> launches) {
        Map<String, Framework.Launch> byName = new HashMap<>();
        launches.forEach(launch -> byName.put(launch.task().key(), launch));
        List<PendingAgent> launched = pendingAgents().stream()
                .filter(agent -> byName.containsKey(agent.name()))
                .toList();
        for (PendingAgent agent : launched) {
            LOG.info(
                    "launching agent {} of template {} on {}",
                    agent.name(),
                    agent.template().name(),
                    offer.hostname());
            String place = offer.agentId().value();
            pool.launching(
                    agent.name(),
                    tasks.prefix() + agent.name(),
                    place,
                    offer.hostname(),
                    loop.clock().now());
            launchedOn.put(agent.name(), place);
        }
        while (launchedOn.size() > MAX_PLACES) {
            launchedOn.remove(launchedOn.keySet().iterator().next());
        }
        loop.execute(this::step); // creates its node while its files are fetched
        return isSaved()
                ? launched.stream()
                        .map(agent -> task(agent, offer, Objects.requireNonNull(byName.get(agent.name()))))
                        .toList()
                : List.of();
    }

    private TaskInfo task(PendingAgent pendingAgent, Offer offer, Framework.Launch launch) {
        return launch.labelled(tasks.task(
                pendingAgent,
                offer,
                launch.resources(),
                client(pendingAgent.controller()).program(pendingAgent.name()),
                tickets.issue(pendingAgent.name()),
                pool.volumeSlot(pendingAgent.name())));
    }

    @Override
    public List<String> tasks() {
        return pool.tasks();
    }

    @Override
    public Call.PreemptionTerms terms() {
        return pool.terms(loop.clock().now());
    }

    @Override
    public void task(TaskReport report) {
        if (report.cause() != TaskReport.Cause.NONE) {
            LOG.info("{}: {}", report.task(), report.message());
        }
        pool.task(report, loop.clock().now());
        step();
    }

    private <T> CompletableFuture<T> onLoop(Supplier<CompletableFuture<T>> question) {
        return Answers.of(loop, question);
    }

    @Override
    public CompletableFuture<String> problem() {
        return onLoop(() -> CompletableFuture.completedFuture(problem));
    }

    @Override
    public CompletableFuture<Snapshot> status() {
        return onLoop(() -> {
            Map<String, String> addresses = new HashMap<>();
            controllers.forEach((name, watch) -> watch.url().ifPresent(url -> addresses.put(name, url.toString())));
            PoolStatus status = pool.status(loop.clock().now(), framework::reason);
            return CompletableFuture.completedFuture(new Snapshot(status, addresses));
        });
    }

    @Override
    public CompletableFuture<Optional<Template>> limit(
            String name, Optional<Integer> minimum, Optional<Integer> maximum) {
        return onLoop(() -> {
            Optional<Template> known = pool.templates().stream()
                    .filter(template -> template.name().equals(name))
                    .findFirst();
            if (known.isEmpty()) {
                return CompletableFuture.completedFuture(known);
            }
            int newMinimum = minimum.orElse(known.get().minimum());
            int newMaximum = maximum.orElse(known.get().maximum());
            if (newMinimum > newMaximum) {
                return CompletableFuture.failedFuture(new IllegalArgumentException(
                        "minimum " + newMinimum + " is greater than maximum " + newMaximum));
            }
            Optional<Template> changed = pool.limit(name, newMinimum, newMaximum);
            step();
            return CompletableFuture.completedFuture(changed);
        });
    }

    @Override
    public CompletableFuture<Optional<String>> redeem(String agent, String ticket) {
        return onLoop(() -> {
            Optional<String> controller = pool.controllerOf(agent);
            if (controller.isEmpty() || !tickets.use(agent, ticket)) {
                return CompletableFuture.completedFuture(Optional.empty());
            }
            // The node is created while the agent's files are fetched, so it may not exist yet.
            return awaitCondition(() -> pool.hasNode(agent), "the controller did not create node " + agent + " in time")
                    .thenCompose(made -> client(controller.get()).credential(agent))
                    .whenCompleteAsync(
                            (credential, failure) -> {
                                if (failure != null) {
                                    tickets.restore(agent, ticket);
                                }
                            },
                            loop)
                    .thenApply(Optional::of);
        });
    }

    @Override
    public CompletableFuture<Boolean> buildStarted(String agent) {
        return onLoop(() -> {
            Optional<String> controller = pool.controllerOf(agent);
            if (controller.isEmpty()) {
                return awaitClosed(agent);
            }
            Instant asked = loop.clock().now();
            return client(controller.get())
                    .node(agent)
                    .thenComposeAsync(
                            seen -> {
                                seen.ifPresent(node -> pool.node(controller.get(), node, asked));
                                step();
                                return seen.isPresent() && seen.get().builds().isEmpty()
                                        ? CompletableFuture.completedFuture(false)
                                        : awaitClosed(agent);
                            },
                            loop);
        });
    }

    private CompletableFuture<Boolean> awaitClosed(String agent) {
        return awaitCondition(
                () -> pool.isClosed(agent),
                "the controller did not close node " + agent + " to further builds in time");
    }

    /** Completes when the condition holds; fails after {@link #NODE_TIMEOUT}. */
    private CompletableFuture<Boolean> awaitCondition(BooleanSupplier condition, String error) {
        CompletableFuture<Boolean> met = new CompletableFuture<>();
        Runnable check = new Runnable() {
            @Override
            public void run() {
                if (condition.getAsBoolean()) {
                    met.complete(true);
                }
                if (met.isDone()) {
                    waiting.remove(this);
                }
            }
        };
        waiting.add(check);
        check.run();
        EventLoop.Timer unused =
                loop.schedule(NODE_TIMEOUT, () -> met.completeExceptionally(new IllegalStateException(error)));
        return met;
    }

    @Override
    public CompletableFuture<Optional<String>> log(String agent, String stream, long offset) {
        return onLoop(() -> {
            String place = launchedOn.getOrDefault(agent, pool.agentId(agent).orElse(""));
            String id = state.framework();
            return place.isEmpty() || id == null
                    ? CompletableFuture.completedFuture(Optional.empty())
                    : cluster.log(new ClusterClient.Sandbox(place, id, taskId(agent)), stream, offset);
        });
    }
}
