package io.slipway.simulation;

import io.slipway.master.view.AgentView;
import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.FrameworkInfo.Capability;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.testing.ClockError;
import io.slipway.runtime.testing.SimulatedTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A simulated cluster with its network and faults, determined by a seed. Every step runs one event and then checks the
 * invariants: no agent uses more resources than it has; no task is started twice; frameworks get status updates in
 * order; a task reported as gone is never reported as running again; no more agents are considered unreachable than the
 * scenario allows; and the master's used, offered and free resources of each agent add up to its total.
 */
public final class World {
    private static final int MANY = 20;
    private static final long VIEW_TIMEOUT_NANOS = 1_000_000_000;
    /** If one point in time has more events, the simulation is in an endless loop. */
    private static final long MAX_EVENTS_AT_ONCE = 1_000_000;

    /** After this time, a new master ignores the tasks of agents that have not registered again. */
    private static final Duration MAX_REREGISTRATION = Duration.ofSeconds(75);

    private final long seed;
    private final SimulatedTime time = new SimulatedTime();
    private final Ids ids;
    private final Faults faults;
    private final TaskHistory history = new TaskHistory();
    private final @Nullable MasterHost master;
    private final @Nullable Masters masters;
    private final List<? extends MasterEndpoint> stations;
    private final Network network;
    private final ServiceNodes services = new ServiceNodes(this);
    private final List<SimulatedAgent> agents = new ArrayList<>();
    private final List<ScriptedFramework> frameworks = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private final Set<AgentId> lostAgents = new HashSet<>();
    private final Map<String, Resources> limits = new HashMap<>();
    private final Set<AgentId> excluded = new HashSet<>();
    /** The pending request for a master's view. */
    private @Nullable ViewRequest viewRequest;
    /** Whether the last event only returned the master's view, so that a new one would be the same. */
    private boolean viewTaken;

    private int unreachableMax = Integer.MAX_VALUE;
    private int eventsPerCheck = 1;
    private long steps;
    private int checkedStarts;
    private long lastTime;
    private long stepsBeforeMoment;

    /** A request for a master's view. It is repeated if there is no response in time. */
    private record ViewRequest(MasterEndpoint asked, long againNanos) {}

    /** Creates a cluster with one master. */
    public World(long seed) {
        this(seed, null);
    }

    /** Creates a cluster with several masters, each with a scheduler. */
    public World(long seed, Masters.@Nullable Plan plan) {
        this.seed = seed;
        Random random = new Random(seed);
        this.ids = new Ids(random);
        this.faults = new Faults(random);
        if (plan == null) {
            MasterHost only = new MasterHost(time, faults, ids);
            this.master = only;
            this.masters = null;
            this.stations = List.of(only);
            this.network = new Network(time, faults, stations, history);
            only.start();
        } else {
            Masters several = new Masters(this, plan);
            this.master = null;
            this.masters = several;
            this.stations = several.nodes();
            this.network = new Network(time, faults, stations, history);
            several.start();
        }
    }

    public SimulatedTime time() {
        return time;
    }

    public Faults faults() {
        return faults;
    }

    public Ids ids() {
        return ids;
    }

    public TaskHistory history() {
        return history;
    }

    /** The only master. */
    public MasterHost master() {
        return Objects.requireNonNull(master, "there are several masters");
    }

    /** The several masters. */
    public Masters masters() {
        return Objects.requireNonNull(masters, "there is one master");
    }

    public List<SimulatedAgent> agents() {
        return agents;
    }

    /** The nodes of stateful services. */
    public ServiceNodes services() {
        return services;
    }

    public Network network() {
        return network;
    }

    /** Adds and starts agents. */
    public void addAgents(int number, String resources) {
        addAgents(number, resources, Attributes.NONE);
    }

    /** Adds and starts agents with attributes. */
    public void addAgents(int number, String resources, Attributes attributes) {
        for (int i = 0; i < number; i++) {
            SimulatedAgent agent =
                    new SimulatedAgent(this, network.newConnections(), "agent-" + agents.size(), resources, attributes);
            agents.add(agent);
            agent.start();
        }
    }

    /** Replaces a machine by a new one with the same address but without its data. */
    public SimulatedAgent replace(SimulatedAgent old, String resources) {
        old.losePower();
        SimulatedAgent agent =
                new SimulatedAgent(this, network.newConnections(), old.hostname(), resources, Attributes.NONE);
        agents.set(agents.indexOf(old), agent);
        agent.start();
        return agent;
    }

    /** Makes a long run faster: the master's accounts are only checked after so many events. */
    void setEventsPerCheck(int events) {
        eventsPerCheck = events;
    }

    /** Sets the maximum number of agents that the master may consider unreachable. */
    public void setMaxUnreachable(int most) {
        unreachableMax = most;
    }

    /**
     * Sets the maximum resources for the processes of a role. Agents that a master considered lost do not count: they
     * may return with tasks that were replaced in the meantime.
     */
    public void setMaxResources(String role, Resources most) {
        limits.put(role, most);
    }

    /** Adds and starts a framework with a number of tasks. */
    public ScriptedFramework addFramework(int tasks, Capability... capabilities) {
        return addFramework(Resources.UNRESERVED, tasks, capabilities);
    }

    /** Adds and starts a framework with a role and a number of tasks. */
    public ScriptedFramework addFramework(String role, int tasks, Capability... capabilities) {
        FrameworkInfo info = new FrameworkInfo(
                null,
                "scripted-" + frameworks.size(),
                "",
                List.of(role),
                Duration.ofDays(7),
                true,
                "",
                "",
                "",
                Set.of(capabilities),
                Map.of());
        ScriptedFramework framework = new ScriptedFramework(this, network.newConnections(), info);
        frameworks.add(framework);
        framework.scale(tasks);
        framework.start();
        return framework;
    }

    /** Adds and starts a real scheduler. */
    public SchedulerHost addScheduler() {
        SchedulerHost scheduler = new SchedulerHost(this, network.newConnections());
        scheduler.start();
        return scheduler;
    }

    /** Adds and starts the real component for jobs. */
    public JobsHost addJobs() {
        JobsHost jobs = new JobsHost(this, network.newConnections());
        jobs.start(ClockError.EXACT);
        return jobs;
    }

    /** The master's process crashes and restarts after {@code pause}. */
    public void crashMaster(Duration pause) {
        MasterHost only = master();
        only.crash();
        network.crashed(only);
        SimulatedTime.Event unused = time.after(pause, only::start);
    }

    /** Runs the simulation for a time. */
    public void pass(Duration duration) {
        boolean[] over = {false};
        SimulatedTime.Event unused = time.after(duration, () -> over[0] = true);
        while (!over[0]) {
            step();
        }
        checkMaster();
    }

    /**
     * Runs the simulation until a condition is true.
     *
     * @throws AssertionError if it is not true within {@code limit}
     */
    public void until(String what, BooleanSupplier condition, Duration limit) {
        long end = time.nanoTime() + limit.toNanos();
        for (long i = 0; i % checkInterval() != 0 || !condition.getAsBoolean(); i++) {
            if (time.nanoTime() > end) {
                throw new AssertionError("seed " + seed + ": timeout after " + limit + ": " + what + "\n" + describe());
            }
            step();
        }
        checkMaster();
    }

    private void checkMaster() {
        if (stations.stream().anyMatch(MasterEndpoint::failed)) {
            throw error("a decision of a master threw an exception; see its log");
        }
    }

    /** Runs one event and the checks. */
    public void step() {
        try {
            if (!time.step()) {
                throw new AssertionError("there are no further events");
            }
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("seed " + seed + ", step " + steps + ": " + e.getMessage(), e);
        }
        steps++;
        checkProgress();
        requestView();
        if (masters != null) {
            check(masters);
        }
        if (history.starts() != checkedStarts) { // only a start raises the use of a role
            checkedStarts = history.starts();
            limits.forEach(this::checkRole);
        }
        if (!violations.isEmpty()) {
            throw error(violations.get(0));
        }
    }

    private void checkProgress() {
        if (time.nanoTime() != lastTime) {
            lastTime = time.nanoTime();
            stepsBeforeMoment = steps;
        } else if (steps - stepsBeforeMoment > MAX_EVENTS_AT_ONCE) {
            throw error("endless loop: over " + MAX_EVENTS_AT_ONCE + " events at this point in time\n" + describe());
        }
    }

    /** Describes masters, agents and tasks, for error messages. */
    private String describe() {
        StringBuilder text = new StringBuilder(stations.toString());
        for (SimulatedAgent agent : agents) {
            text.append('\n').append(agent.describe());
        }
        return text.append('\n')
                .append("undelivered: ")
                .append(history.undelivered())
                .toString();
    }

    public long steps() {
        return steps;
    }

    private AssertionError error(String what) {
        return new AssertionError("seed " + seed + ", step " + steps + ", at " + time.now() + ": " + what);
    }

    private void check(Masters several) {
        try {
            several.check(steps % checkInterval() == 0);
        } catch (AssertionError e) {
            violations.add(e.getMessage());
        }
    }

    private void checkRole(String role, Resources most) {
        Resources taken = agents.stream()
                .filter(agent -> !excluded.contains(agent.id()))
                .map(agent -> agent.used(role))
                .reduce(Resources.EMPTY, Resources::plus);
        if (most.entries().stream().anyMatch(one -> taken.milli(one.name()) > most.milli(one.name()))) {
            violations.add("the limit of role " + role + " is [" + most + "], but its tasks use [" + taken + "]");
        }
    }

    /** With many agents, checks of all agents do not run after each event. */
    private long checkInterval() {
        return agents.size() <= MANY ? eventsPerCheck : agents.size();
    }

    /**
     * Requests the master's view after every event. The master returns it between two of its own events. If it has
     * crashed, the next leader is asked. A late response of a paused master is checked, too, but causes no further
     * request: otherwise requests would accumulate in its queue.
     */
    private void requestView() {
        MasterEndpoint asked = masters == null ? master : masters.leader();
        ViewRequest last = viewRequest;
        boolean waits = last != null && last.asked() == asked && time.nanoTime() < last.againNanos();
        if (viewTaken || waits || asked == null || !asked.isUp() || steps % checkInterval() != 0) {
            viewTaken = false;
            return;
        }
        ViewRequest mine = new ViewRequest(asked, time.nanoTime() + VIEW_TIMEOUT_NANOS);
        viewRequest = mine;
        var unused = asked.view().whenComplete((view, failure) -> {
            if (mine.equals(viewRequest)) {
                viewRequest = null;
                viewTaken = true;
            }
            if (view != null) {
                check(view);
            }
        });
    }

    private void check(MasterView view) {
        if (view.unreachable().size() > unreachableMax) {
            violations.add("the master considers " + view.unreachable() + " unreachable, at most " + unreachableMax
                    + " are allowed");
        }
        view.unreachable().forEach(agent -> excluded.add(agent.info().id()));
        if (Duration.between(view.startedAt(), view.takenAt()).compareTo(MAX_REREGISTRATION) >= 0) {
            excluded.addAll(view.awaited().keySet());
        }
        if (masters != null) {
            lostAgents(masters, view);
        }
        for (AgentView agent : view.agents()) {
            Resources sum =
                    Revocable.ordinary(agent.used().plus(agent.offered()).plus(agent.free()));
            if (!sum.equals(agent.info().resources())) {
                violations.add(agent.id() + ": used [" + agent.used() + "] + offered [" + agent.offered() + "] + free ["
                        + agent.free() + "] is not [" + agent.info().resources() + "]");
            }
        }
    }

    /** Tasks of agents that were considered lost may be killed when the agents return. */
    private void lostAgents(Masters several, MasterView view) {
        Set<AgentId> unreachable = new HashSet<>();
        view.unreachable().forEach(agent -> unreachable.add(agent.info().id()));
        lostAgents.retainAll(unreachable);
        for (SimulatedAgent agent : agents) {
            AgentId id = agent.id();
            if (id != null && unreachable.contains(id) && lostAgents.add(id)) {
                several.agentLost(agent);
            }
        }
    }
}
