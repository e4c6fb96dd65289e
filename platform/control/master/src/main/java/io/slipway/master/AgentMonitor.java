package io.slipway.master;

import io.slipway.master.agents.Agent;
import io.slipway.master.agents.UnreachablePolicy;
import io.slipway.master.journal.Registry;
import io.slipway.master.journal.RegistryRecord;
import io.slipway.master.tasks.Task;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus.Reason;
import io.slipway.mesosapi.agent.ToAgent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Marks agents as unreachable or gone.
 *
 * <p>Reachable to unreachable: the agent did not answer for {@link MasterConfig#silenceMax}, or did not reregister with
 * a new master or after an announced restart within {@link MasterConfig#reregisterTimeout}, and
 * {@link UnreachablePolicy} allows it. Its tasks are unreachable until it returns. Unreachable to gone: it was
 * unreachable for {@link MasterConfig#goneAfter} during one leadership and is no machine of {@link AgentTrust}, an
 * operator marked it, or another agent has its address. Its tasks are gone. If it returns nevertheless, its
 * registration is refused; it kills the tasks and registers as a new agent.
 */
final class AgentMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(AgentMonitor.class);

    private final State state;
    private final Offering offering;
    private final TaskFlow taskFlow;
    private final UnreachablePolicy unreachablePolicy;
    private final Map<AgentId, Long> unreachableSince = new HashMap<>();
    private final Map<AgentId, Long> restartingUntil = new HashMap<>();
    private @Nullable String heldBack;

    AgentMonitor(State state, Offering offering, TaskFlow taskFlow) {
        this.state = state;
        this.offering = offering;
        this.taskFlow = taskFlow;
        this.unreachablePolicy = new UnreachablePolicy(state.config.unreachablePolicy(), state.begin.nanos());
    }

    /** Pings the agents, and marks those as unreachable that did not answer for too long. */
    void tick(Moment moment) {
        ping(moment);
        List<UnreachablePolicy.Silence> fleet = new ArrayList<>();
        restartingUntil.values().removeIf(until -> until - moment.nanos() <= 0);
        for (Agent agent : state.agents.registered()) {
            long silent = moment.nanos() - agent.lastMessageNanos();
            fleet.add(new UnreachablePolicy.Silence(
                    agent.id(), silent, limit(agent.id(), silent, state.config.silenceMax(), moment), true));
        }
        long waited = moment.nanos() - state.begin.nanos();
        for (AgentId id : state.agents.awaited().keySet()) {
            long wait = limit(id, waited, state.config.reregisterTimeout(), moment);
            fleet.add(new UnreachablePolicy.Silence(id, waited, wait, false));
        }
        UnreachablePolicy.Verdict verdict = unreachablePolicy.evaluate(fleet, moment.nanos());
        if (!Objects.equals(heldBack, verdict.heldBack())) {
            heldBack = verdict.heldBack();
            state.out.note("agents-kept", "reason", heldBack == null ? "cleared: agents answer again" : heldBack);
            LOG.warn(
                    heldBack == null
                            ? "unresponsive agents are marked as unreachable again"
                            : "unresponsive agents are not marked as unreachable: {}",
                    heldBack);
        }
        for (AgentId id : verdict.toMark()) {
            Agent agent = state.agents.find(id);
            if (agent == null) {
                markAwaitedUnreachable(id, moment);
            } else {
                markUnreachable(agent, moment);
            }
        }
        if (heldBack == null) {
            removeLongUnreachable(moment);
        }
    }

    /** The nanoseconds of silence after which an agent is overdue: more than usual while it restarts. */
    private long limit(AgentId id, long silentNanos, Duration usual, Moment moment) {
        Long until = restartingUntil.get(id);
        return until == null ? usual.toNanos() : Math.max(usual.toNanos(), silentNanos + until - moment.nanos());
    }

    /**
     * Gives an agent that is about to restart as much time as a new master gives it. This is not stored, because a new
     * master waits as long. A new session does not end it: after a change of the leader, that may be one of the old
     * process. Returns false if the agent is unknown or unreachable.
     *
     * @param awaited false when the restart is over
     */
    boolean awaitRestart(AgentId id, boolean awaited, Moment moment) {
        if (state.agents.find(id) == null && !state.agents.awaited().containsKey(id)) {
            return false;
        }
        if (awaited) {
            Duration time = state.config.reregisterTimeout();
            restartingUntil.put(id, moment.nanos() + time.toNanos());
            LOG.info("agent {} is about to restart; waiting up to {} s for it", id, time.toSeconds());
        } else {
            restartingUntil.remove(id);
        }
        return true;
    }

    /** Why overdue agents are currently not marked as unreachable; null if there are none. */
    @Nullable
    String heldBack() {
        return heldBack;
    }

    private void ping(Moment moment) {
        Duration window = state.spread();
        for (Agent agent : state.agents.registered()) {
            if (moment.nanos() - agent.pingedNanos()
                    >= state.config.pingInterval().toNanos()) {
                agent.pinged(moment.nanos());
                state.out.send(agent, new ToAgent.Ping());
                sendSpread(agent, window);
            }
        }
    }

    /** Sends an agent the time over which to spread reconnections, if it changed by half or more. */
    void sendSpread(Agent agent, Duration window) {
        long last = agent.spread().toMillis();
        long now = window.toMillis();
        if (agent.isConnected() && (now * 2 <= last || last * 2 <= now) && now != last) {
            agent.spread(window);
            state.out.send(agent, new ToAgent.Spread(window));
        }
    }

    private void markAwaitedUnreachable(AgentId id, Moment moment) {
        LOG.warn("agent {} did not reregister with the new master; marking it as unreachable", id);
        state.metrics.count("master.agents.unreachable");
        unreachableSince.put(id, moment.nanos());
        state.out.record(new RegistryRecord.AgentUnreachable(id, moment.now()));
        state.out.note("agent-unreachable", "agent", id.value(), "reason", "did not reregister with the new master");
        state.agents.remove(id);
        state.allocator.stopExpecting(id.value());
        notifyFrameworks(new Event.Failure(id, "Agent did not re-register with the new master"));
    }

    private void markUnreachable(Agent agent, Moment moment) {
        LOG.warn("agent {} did not answer for {}; marking it as unreachable", agent, state.config.silenceMax());
        state.metrics.count("master.agents.unreachable");
        unreachableSince.put(agent.id(), moment.nanos());
        state.out.record(new RegistryRecord.AgentUnreachable(agent.id(), moment.now()));
        state.out.note(
                "agent-unreachable",
                "agent",
                agent.id().value(),
                "host",
                agent.info().hostname(),
                "reason",
                "did not answer for " + state.config.silenceMax().toSeconds() + " s");
        if (agent.isConnected()) {
            state.out.add(new Effect.Close(agent.connection(), "no answer to pings"));
        }
        offering.rescind(agent.id());
        state.allocator.removeAgent(agent.id().value());
        for (Task task : state.tasks.on(agent.id())) {
            if (task.state().terminal()) {
                state.tasks.complete(task);
            } else {
                state.tasks.moveToUnreachable(taskFlow.move(
                        task,
                        TaskState.TASK_UNREACHABLE,
                        Reason.REASON_AGENT_REMOVED,
                        "Agent " + agent.info().hostname() + " is unreachable: health check timed out",
                        moment));
            }
        }
        state.agents.remove(agent.id());
        notifyFrameworks(new Event.Failure(agent.id(), "Agent is unreachable: health check timed out"));
    }

    /** The time of agents that are already in the registry starts when this master first sees them. */
    private void removeLongUnreachable(Moment moment) {
        unreachableSince.keySet().retainAll(state.registry.unreachable().keySet());
        for (AgentId id : List.copyOf(state.registry.unreachable().keySet())) {
            long since = unreachableSince.computeIfAbsent(id, unused -> moment.nanos());
            if (moment.nanos() - since >= state.config.goneAfter().toNanos() && !isMachine(id)) {
                remove(id, "Agent " + id + " was unreachable for " + state.config.goneAfter(), moment);
            }
        }
    }

    /** Its token decides when such an agent is removed: never with data, and together with its certificate. */
    private boolean isMachine(AgentId id) {
        Registry.Unreachable agent = state.registry.unreachable().get(id);
        return agent != null && state.trust.isMachine().test(agent.info().hostname());
    }

    /** Removes an agent permanently, with its tasks. */
    void remove(AgentId id, String why, Moment moment) {
        remove(id, why, TaskState.TASK_GONE, Reason.REASON_AGENT_REMOVED, moment);
    }

    /** Removes an agent that stayed away. A drained one may still have a session that nobody has closed. */
    void forget(AgentId id, Moment moment) {
        String why = "Agent " + id + " joined with a reusable token and stayed away";
        Agent agent = state.agents.find(id);
        if (agent != null && agent.isConnected()) {
            state.out.add(new Effect.Close(agent.connection(), why));
        }
        remove(id, why, moment);
    }

    /** Marks an agent as gone. Returns false if it is unknown. */
    boolean removeByOperator(AgentId id, Moment moment) {
        Agent agent = state.agents.find(id);
        if (agent == null
                && !state.agents.awaited().containsKey(id)
                && !state.registry.unreachable().containsKey(id)) {
            return false;
        }
        String why = "Agent " + (agent == null ? id : agent) + " was marked gone by an operator";
        if (agent != null && agent.isConnected()) {
            state.out.send(agent, new ToAgent.Gone(why));
            state.out.add(new Effect.Close(agent.connection(), why));
        }
        remove(id, why, TaskState.TASK_GONE_BY_OPERATOR, Reason.REASON_AGENT_REMOVED_BY_OPERATOR, moment);
        return true;
    }

    private void remove(AgentId id, String why, TaskState end, Reason reason, Moment moment) {
        LOG.warn("{}", why);
        state.metrics.count("master.agents.removed");
        state.out.record(new RegistryRecord.AgentRemoved(id));
        state.out.note("agent-gone", "agent", id.value(), "reason", why);
        offering.rescind(id);
        state.allocator.removeAgent(id.value());
        state.converted.remove(id);
        state.frameworks.all().forEach(framework -> framework.reconciliation().take(id));
        List<Task> tasks = new ArrayList<>(state.tasks.on(id));
        tasks.addAll(state.tasks.unreachableOn(id));
        for (Task task : tasks) {
            boolean over = task.state().terminal();
            state.tasks.complete(over ? task : taskFlow.move(task, end, reason, why, moment));
        }
        state.agents.remove(id);
        state.deactivations.remove(id);
        unreachableSince.remove(id);
        notifyFrameworks(new Event.Failure(id, why));
    }

    /** The agent's session has ended. */
    void disconnect(Agent agent) {
        state.agents.disconnect(agent);
        offering.review(agent);
    }

    private void notifyFrameworks(Event event) {
        state.frameworks.all().forEach(framework -> state.out.send(framework, event));
    }
}
