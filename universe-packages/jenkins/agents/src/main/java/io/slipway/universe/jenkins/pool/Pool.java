package io.slipway.universe.jenkins.pool;

import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.TaskId;
import io.slipway.universe.framework.FrameworkTask;
import io.slipway.universe.framework.TaskReport;
import io.slipway.universe.jenkins.pool.Agent.NodeState;
import io.slipway.universe.jenkins.pool.Agent.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The core of the agent pool. It gets reports of controllers and cluster, which may be late, reordered, repeated or
 * lost. {@link #decide} compares the reported state with the desired one and returns actions. Actions themselves are
 * not recorded, so those that got lost are repeated.
 *
 * <p>Only recent data of a controller leads to actions: one that is down or returns invalid data keeps its agents and
 * gets no new ones. Owner thread only.
 */
public final class Pool {
    private static final Duration BUSY_RETRY = Duration.ofSeconds(2);
    /** A controller that was silent for less than this time has not restarted. */
    private static final Duration SHORTEST_RESTART = Duration.ofSeconds(8);

    /** Responses requested before a node was deleted arrive within this time. */
    private static final Duration MAX_RESPONSE_AGE = Duration.ofMinutes(2);

    private final Map<String, Template> templates = new LinkedHashMap<>();
    private final Map<String, Controller> controllers = new LinkedHashMap<>();
    private final Map<String, Agent> agents = new LinkedHashMap<>();
    private final Map<String, Instant> removed = new HashMap<>();
    private final Map<String, LaunchBackoff> retries = new HashMap<>();
    private final Map<String, SavedState.Limits> limits = new TreeMap<>();
    private final List<Failed> failed = new ArrayList<>();
    private final Map<String, String> oversized = new HashMap<>();
    private Map<String, String> limited = Map.of();
    private final NodeNames names;
    private final PlaceholderNodes placeholders;
    private final Timeouts timeouts;
    private final BuildStats stats;
    private final AgentLifecycle lifecycle;
    private final AgentPlanner planner;

    /**
     * Creates a pool with a restored state.
     *
     * @param controllers their names
     * @param saved the last result of {@link #saved}
     */
    public Pool(
            List<Template> templates,
            Collection<String> controllers,
            NodeNames names,
            Timeouts timeouts,
            SavedState saved,
            Instant now) {
        this.names = names;
        this.placeholders = new PlaceholderNodes(names.mark(), templates);
        this.timeouts = timeouts;
        this.stats = new BuildStats(saved.jobs());
        this.lifecycle = new AgentLifecycle(timeouts);
        this.planner = new AgentPlanner(this.templates, agents, this::retries, this::newName, oversized.keySet());
        controllers.forEach(name -> this.controllers.put(name, new Controller(name)));
        templates.forEach(template -> this.templates.put(template.name(), template));
        saved.limits().forEach((name, set) -> limit(name, set.minimum(), set.maximum()));
        saved.agents().forEach(agent -> restore(agent, now));
    }

    private void restore(SavedState.SavedAgent saved, Instant now) {
        Agent agent = new Agent(saved.name(), saved.controller(), saved.template(), saved.created());
        if (saved.agentId() != null) {
            agent.location = new Agent.Location(saved.agentId(), String.valueOf(saved.host()), saved.slot());
            agent.task(Task.LAUNCHED, now);
            Template template = templates.get(saved.template());
            agent.version = saved.version();
            agent.outdated = template == null || !template.version().equals(saved.version());
        }
        agent.taskId = Objects.requireNonNullElse(saved.task(), saved.name());
        agent.seenAt = now;
        agent.resuming.restore(saved.pipelines(), now);
        if (saved.version() == null && saved.wasOnline()) {
            agent.resuming.outageEnded(now); // earlier versions did not save pipelines
        }
        agent.wasOnline = saved.wasOnline();
        agent.node(NodeState.UNKNOWN, now);
        if (saved.removalReason() != null) {
            agent.remove(saved.removalReason(), true, false, now);
        }
        agents.put(agent.name, agent);
    }

    /** The state to save before the actions of a decision are carried out. */
    public SavedState saved() {
        return new SavedState(agents.values().stream().map(Pool::saved).toList(), limits, stats.jobs());
    }

    private static SavedState.SavedAgent saved(Agent agent) {
        Agent.Location location = agent.location;
        Agent.Removal removal = agent.removal;
        return new SavedState.SavedAgent(
                agent.name,
                agent.controller,
                agent.template,
                agent.created,
                location == null ? null : location.agentId(),
                location == null ? null : location.host(),
                location == null ? 0 : location.slot(),
                agent.wasOnline,
                removal == null ? null : removal.why(),
                agent.version,
                agent.resuming.pipelines(),
                agent.taskId.equals(agent.name) ? null : agent.taskId);
    }

    /** Sets the limits of a template; returns empty if there is no such template. */
    public Optional<Template> limit(String name, int minimum, int maximum) {
        Template changed = templates.computeIfPresent(name, (key, template) -> template.withLimits(minimum, maximum));
        if (changed != null) {
            retries(name).askedAgain();
            limits.put(name, new SavedState.Limits(minimum, maximum));
        }
        return Optional.ofNullable(changed);
    }

    /**
     * Reports that a controller did not respond, or that its response was invalid.
     *
     * @return whether this begins an outage, as the failure of the first request does
     */
    public boolean unreachable(String name, String problem, Instant now) {
        Controller controller = controller(name);
        boolean begins = controller.problem == null || !controller.contacted;
        controller.failed(problem, now);
        return begins;
    }

    /**
     * Whether the nodes of a controller are about to change: agents start or stop, or a build waits while an agent was
     * free at the last poll.
     */
    public boolean isChangeExpected(String controller) {
        boolean waits = controller(controller).queue.stream().anyMatch(QueueItem::needsNode);
        return agents.values().stream()
                .anyMatch(agent -> agent.controller.equals(controller)
                        && agent.task != Task.WANTED
                        && agent.builds.isEmpty()
                        && (waits || agent.removal != null || !agent.online));
    }

    /** Whether this pool created a node, or an earlier one with the same id. */
    public boolean isOurs(String node) {
        return names.isOurs(node) || placeholders.isOurs(node);
    }

    /** Whether there are templates for which no machine is large enough at present. */
    public boolean knowsOversized() {
        return !oversized.isEmpty();
    }

    /** The placeholder nodes that each controller must have. */
    public PlaceholderNodes placeholders() {
        return placeholders;
    }

    /** All templates. */
    public List<Template> templates() {
        return List.copyOf(templates.values());
    }

    /** The cluster's agent that runs a build agent; empty if that is not launched or unknown. */
    public Optional<String> agentId(String name) {
        Agent agent = agents.get(name);
        return agent == null || agent.location == null ? Optional.empty() : Optional.of(agent.location.agentId());
    }

    /**
     * Reports a controller's queue.
     *
     * @param asked when it was requested
     */
    public void queue(String name, List<QueueItem> items, Instant asked) {
        Controller controller = controller(name);
        if (asked.isBefore(controller.queueAt)) {
            return;
        }
        Set<Long> known = controller.queue.stream().map(QueueItem::id).collect(Collectors.toSet());
        if (items.stream().anyMatch(item -> !known.contains(item.id()))) {
            retries.values().forEach(LaunchBackoff::askedAgain);
        }
        stats.queue(controller, items, asked);
        controller.queue(items, asked, placeholders::template);
        controller.responded(asked);
    }

    /**
     * Reports all nodes of a controller.
     *
     * @param asked when they were requested
     */
    public void nodes(String name, List<NodeStatus> nodes, Instant asked) {
        Controller controller = controller(name);
        if (asked.isBefore(controller.nodesAt)) {
            return;
        }
        controller.nodesAt = asked;
        controller.responded(asked);
        Map<String, NodeStatus> onSeen =
                nodes.stream().collect(Collectors.toMap(NodeStatus::name, Function.identity(), (one, other) -> one));
        for (Agent agent : agents.values()) {
            if (agent.controller.equals(name) && !onSeen.containsKey(agent.name)) {
                onMissing(agent, asked);
            }
        }
        onSeen.values().stream()
                // Known agents may have names of an earlier version.
                .filter(node -> names.isOurs(node.name()) || agents.containsKey(node.name()))
                .forEach(node -> onSeen(name, node, asked));
    }

    /** Reports a single node of a controller. */
    public void node(String name, NodeStatus node, Instant asked) {
        onSeen(controller(name).name, node, asked);
    }

    private static void onMissing(Agent agent, Instant asked) {
        if (agent.node == NodeState.UNKNOWN) {
            agent.node(NodeState.NONE, asked);
        } else if (agent.node == NodeState.PRESENT && !agent.calling && asked.isAfter(agent.nodeSince)) {
            agent.node(NodeState.GONE, asked);
        }
    }

    private void onSeen(String controller, NodeStatus node, Instant asked) {
        Agent agent = agents.get(node.name());
        if (agent == null) {
            if (!removed.getOrDefault(node.name(), Instant.MIN).isBefore(asked)) {
                return;
            }
            agent = new Agent(node.name(), controller, NodeNames.template(node.name()), asked);
            agent.task(Task.ENDED, asked);
            agent.node(NodeState.PRESENT, asked);
            agent.remove("the pool has no record of it", true, false, asked);
            agent.resuming.outageEnded(asked);
            agents.put(agent.name, agent);
        }
        if ((agent.node == NodeState.GONE && !asked.isAfter(agent.nodeSince)) || !agent.isNewest(asked)) {
            return;
        }
        agent.controller = controller;
        agent.node(NodeState.PRESENT, asked);
        boolean first = !agent.wasOnline;
        stats.builds(agent, node.builds(), templates.get(agent.template), asked);
        trackPipelines(agent, node, asked);
        agent.update(node, asked);
        if (first && agent.wasOnline) {
            retries(agent.template).succeeded();
        }
    }

    private void trackPipelines(Agent agent, NodeStatus node, Instant asked) {
        boolean failedSince = controller(agent.controller).hasFailedSince(agent.seenAt);
        if (failedSince && agent.seenAt.plus(SHORTEST_RESTART).isBefore(asked)) {
            agent.resuming.outageEnded(asked);
        }
        boolean interrupted = failedSince || agent.seenAt.plus(timeouts.fresh()).isBefore(asked);
        boolean disconnected = !node.online() && !node.temporarilyOffline();
        agent.resuming.update(node.pipelines(), !interrupted && !disconnected, asked);
    }

    /** Reports the result of a call to a controller. */
    public void called(Action action, Action.Outcome outcome, String problem, Instant now) {
        Agent agent = agents.get(action.node());
        if (agent == null) {
            return;
        }
        agent.called(outcome != Action.Outcome.FAILED, now);
        agent.callProblem = outcome == Action.Outcome.FAILED ? problem : "";
        if (outcome == Action.Outcome.BUSY) {
            agent.temporarilyOffline = true;
            agent.callLater(now.plus(BUSY_RETRY));
        } else if (outcome == Action.Outcome.OPEN) {
            agent.temporarilyOffline = false;
        } else if (outcome == Action.Outcome.DONE) {
            agent.node(action instanceof Action.CreateNode ? NodeState.PRESENT : NodeState.GONE, now);
        }
    }

    /** Whether the controller has an agent's node, and so the agent's credential. */
    public boolean hasNode(String name) {
        Agent agent = agents.get(name);
        return agent != null && agent.node == NodeState.PRESENT;
    }

    /** Whether an agent's node can get no more builds, except those that wait for it by name. */
    public boolean isClosed(String name) {
        Agent agent = agents.get(name);
        return agent == null
                || agent.node == NodeState.GONE
                || (agent.removal != null && (agent.temporarilyOffline || agent.resuming.isAwaited()));
    }

    /** The tasks that the cluster should know. */
    public List<String> tasks() {
        return agents.values().stream()
                .filter(agent -> agent.isLive() && agent.task != Task.WANTED)
                .map(agent -> agent.taskId)
                .toList();
    }

    /** The id of an agent's task; empty if the agent is unknown. */
    public Optional<String> taskId(String name) {
        return Optional.ofNullable(agents.get(name)).map(agent -> agent.taskId);
    }

    /** Idle agents are preempted first, and then those whose builds began last. */
    public Call.PreemptionTerms terms(Instant now) {
        Set<TaskId> idle = new HashSet<>();
        Map<TaskId, Instant> working = new HashMap<>();
        for (Agent agent : agents.values()) {
            Template template = templates.get(agent.template);
            boolean known = agent.isLive() && agent.task != Task.WANTED && agent.node != NodeState.UNKNOWN;
            if (!known || template == null || !template.sharing().preempts()) {
                continue;
            }
            if (!agent.hasWork(now)) {
                idle.add(new TaskId(agent.taskId));
            } else if (template.executors() == 1) { // with several builds, the start of the oldest is not known
                working.put(new TaskId(agent.taskId), agent.buildsSince);
            }
        }
        return new Call.PreemptionTerms(idle, working, Set.of(), Map.of());
    }

    /** The controller of an agent; empty if the agent has ended or is being removed. */
    public Optional<String> controllerOf(String name) {
        Agent agent = agents.get(name);
        return agent == null || !agent.isKept() || !agent.isLive() ? Optional.empty() : Optional.of(agent.controller);
    }

    /** The agents to launch as soon as there are resources, the longest waiting first. */
    public List<PendingAgent> pendingAgents() {
        return agents.values().stream()
                .filter(agent -> agent.task == Task.WANTED && agent.isKept())
                .flatMap(agent -> Optional.ofNullable(templates.get(agent.template))
                        .map(template -> new PendingAgent(agent.name, agent.controller, template, agent.created))
                        .stream())
                .toList();
    }

    /** Reports that a task is about to be launched. The state must be saved before it is. */
    public void launching(String name, String taskId, String agentId, String host, Instant now) {
        Agent agent = agents.get(name);
        if (agent == null || agent.task != Task.WANTED) {
            throw new IllegalStateException("agent " + name + " does not wait to be launched");
        }
        agent.taskId = taskId;
        agent.location = new Agent.Location(agentId, host, freeSlot(agentId, agent.template));
        agent.version = Objects.requireNonNull(templates.get(agent.template)).version();
        agent.task(Task.LAUNCHED, now);
    }

    private int freeSlot(String agentId, String template) {
        Set<Integer> taken = new HashSet<>();
        for (Agent other : agents.values()) {
            Agent.Location there = other.location;
            if (there != null
                    && other.isLive()
                    && other.template.equals(template)
                    && there.agentId().equals(agentId)) {
                taken.add(there.slot());
            }
        }
        int slot = 0;
        while (taken.contains(slot)) {
            slot++;
        }
        return slot;
    }

    /** The number of a launched agent's cache volume on its machine, from 0. */
    public int volumeSlot(String name) {
        Agent agent = agents.get(name);
        return agent == null || agent.location == null ? 0 : agent.location.slot();
    }

    /** Reports the state of a task. */
    public void task(TaskReport report, Instant now) {
        String name = FrameworkTask.name(report.task());
        Agent agent = agents.get(name);
        if (agent == null) {
            if (report.state() == TaskReport.State.ENDED) {
                return;
            }
            agent = new Agent(name, "", NodeNames.template(name), now);
            agent.node(NodeState.UNKNOWN, now);
            agent.remove("the pool has no record of its task", true, false, now);
            agents.put(agent.name, agent);
        }
        agent.taskId = report.task();
        switch (report.state()) {
            case STARTING -> agent.task(Task.LAUNCHED, now);
            case RUNNING -> agent.task(Task.RUNNING, now);
            case UNREACHABLE -> agent.task(Task.UNREACHABLE, now);
            case ENDED -> {
                if (agent.task != Task.ENDED) {
                    agent.endMessage = report.message();
                    stats.taskEnded(agent, now);
                    if (!agent.isKept()) {
                        agent.remove(agent.endReason(), false, false, now);
                    }
                }
                agent.task(Task.ENDED, now);
            }
        }
        switch (report.cause()) {
            case DRAINED -> agent.remove("its machine is being drained", true, false, now);
            case PREEMPTED -> agent.remove(report.message(), agent.isLive(), false, now);
            case REFUSED -> {
                agent.remove(report.message(), false, false, now);
                retries(agent.template).refused(report.message());
            }
            case NONE, DROPPED -> {}
        }
        if (report.agent() != null && agent.location == null) {
            agent.location = new Agent.Location(report.agent(), "", 0);
        }
    }

    /**
     * Reports why the cluster cannot run agents of some templates.
     *
     * @param never by template: why no machine is large enough
     * @param now by template: why the quota of the pool's role does not allow an agent at the moment
     */
    public void setShortages(Map<String, String> never, Map<String, String> now) {
        oversized.clear();
        oversized.putAll(never);
        limited = Map.copyOf(now);
    }

    /**
     * An agent that failed to start or to connect.
     *
     * @param agentId the cluster's agent with its log; null if it was never launched
     */
    public record Failed(
            String name, String template, @Nullable String agentId) {}

    /** The agents that failed since the last call. */
    public List<Failed> drainFailed() {
        List<Failed> all = List.copyOf(failed);
        failed.clear();
        return all;
    }

    /** Adds the end of the log of an agent that failed. */
    public void log(String template, String text) {
        retries(template).log(text);
    }

    /** Compares the reported state with the desired one and returns the necessary actions. */
    public List<Action> decide(Instant now) {
        removed.values().removeIf(then -> then.plus(MAX_RESPONSE_AGE).isBefore(now));
        agents.values().forEach(agent -> review(agent, now));
        List<Controller> fresh = controllers.values().stream()
                .filter(controller -> controller.isFresh(now, timeouts.fresh()))
                .toList();
        planner.plan(fresh, now);
        List<Action> actions = new ArrayList<>();
        for (Agent agent : List.copyOf(agents.values())) {
            Template template = templates.get(agent.template);
            lifecycle.addActions(agent, controllers.get(agent.controller), template, now, actions);
            if (agent.isRemoved()) {
                agents.remove(agent.name);
                removed.put(agent.name, now);
                stats.builds(agent, List.of(), template, now);
            }
        }
        return actions;
    }

    private void review(Agent agent, Instant now) {
        Controller controller = controllers.get(agent.controller);
        if (controller == null
                && agent.node == NodeState.UNKNOWN
                && controllers.values().stream().anyMatch(other -> other.nodesAt.isBefore(agent.nodeSince))) {
            return; // its node may be at a controller that has not answered yet, for example a renamed one
        }
        agent.resuming.setAwaited(controller != null && controller.awaits(agent.name));
        boolean wasStaying = agent.isKept();
        lifecycle.review(agent, controller, templates.get(agent.template), now);
        Agent.Removal removal = agent.removal;
        if (wasStaying && removal != null && removal.failure()) {
            retries(agent.template).failed(removal.why(), now);
            failed.add(
                    new Failed(agent.name, agent.template, agent.location == null ? null : agent.location.agentId()));
        }
    }

    /**
     * The present state.
     *
     * @param master what the master says about a workload
     */
    public PoolStatus status(Instant now, Function<String, Optional<String>> master) {
        Map<String, String> explained = new HashMap<>();
        pendingAgents()
                .forEach(agent -> master.apply(agent.workload()).ifPresent(why -> explained.put(agent.name(), why)));
        return new StatusReporter(
                        controllers,
                        templates,
                        agents,
                        planner.matchers(),
                        this::retries,
                        oversized,
                        limited,
                        explained,
                        stats)
                .status(now);
    }

    private String newName(String template) {
        String name = names.next(template);
        while (agents.containsKey(name) || removed.containsKey(name)) {
            name = names.next(template);
        }
        return name;
    }

    private Controller controller(String name) {
        Controller controller = controllers.get(name);
        if (controller == null) {
            throw new IllegalArgumentException(
                    "unknown controller '" + name + "', expected one of " + controllers.keySet());
        }
        return controller;
    }

    private LaunchBackoff retries(String template) {
        return retries.computeIfAbsent(template, name -> new LaunchBackoff());
    }
}
