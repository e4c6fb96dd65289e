package io.slipway.master;

import io.slipway.master.agents.Agent;
import io.slipway.master.frameworks.Framework;
import io.slipway.master.journal.RegistryRecord;
import io.slipway.master.tasks.Task;
import io.slipway.master.view.AgentVersions;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus.Reason;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.resources.Resources;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers and reregisters agents.
 *
 * <p>When an agent's session ends, it is disconnected: its offers are rescinded, and its tasks continue. When it
 * reregisters, it reports its tasks. Agents are identified by their id. A new agent at the address of another one
 * replaces it, because the data of the old one is lost. An agent that is gone ({@link AgentMonitor}) cannot reregister
 * with its id.
 */
final class AgentRegistration {
    private static final Logger LOG = LoggerFactory.getLogger(AgentRegistration.class);

    private final State state;
    private final Offering offering;
    private final TaskFlow taskFlow;
    private final AgentMonitor agentMonitor;

    AgentRegistration(State state, Offering offering, TaskFlow taskFlow, AgentMonitor agentMonitor) {
        this.state = state;
        this.offering = offering;
        this.taskFlow = taskFlow;
        this.agentMonitor = agentMonitor;
    }

    /** Processes a message from an agent's session. */
    void message(long connection, FromAgent message, Moment moment) {
        if (message instanceof FromAgent.Register register) {
            register(connection, register, moment);
            return;
        }
        Agent agent = state.agents.byConnection(connection);
        if (agent == null) {
            state.metrics.count("master.agents.messages.ignored");
            return;
        }
        agent.messageReceived(moment.nanos());
        if (message instanceof FromAgent.Update update) {
            offering.reservations().watch(agent.id(), update.status());
            taskFlow.update(agent, update);
        } else if (message instanceof FromAgent.Conditions conditions) {
            LOG.info(
                    conditions.pressures().isEmpty()
                            ? "agent {} is no longer low on resources"
                            : "agent {} is low on resources: {}",
                    agent,
                    conditions.pressures());
            agent.pressures(conditions.pressures());
            offering.rescind(agent.id()); // open offers may have other attributes
            offering.review(agent);
        } else if (message instanceof FromAgent.Usage usage) {
            agent.usage(usage);
            state.allocator.lend(agent.id().value(), usage.lendable());
        } else if (message instanceof FromAgent.AskSecrets ask) {
            taskFlow.sendSecrets(agent, ask);
        } else if (message instanceof FromAgent.Message sent) {
            taskFlow.executors().receive(agent, sent);
        } else if (message instanceof FromAgent.Unregister) {
            state.out.add(new Effect.Close(connection, "the agent unregistered"));
            agentMonitor.remove(agent.id(), "Agent " + agent + " unregistered", moment);
        } else if (!(message instanceof FromAgent.Pong)) {
            throw new IllegalStateException("unknown message " + message);
        }
    }

    /** An agent's session has ended. */
    void closed(long connection) {
        Agent agent = state.agents.byConnection(connection);
        if (agent != null) {
            LOG.info("agent {} disconnected", agent);
            state.out.note(
                    "agent-disconnected",
                    "agent",
                    agent.id().value(),
                    "host",
                    agent.info().hostname());
            agentMonitor.disconnect(agent);
        }
    }

    private void register(long connection, FromAgent.Register register, Moment moment) {
        AgentInfo info = register.info();
        if (isRepeated(connection, info)) {
            LOG.debug("agent {}:{} is already registered in this session", info.hostname(), info.port());
            return;
        }
        // The version comes first, because an agent that is told that it is gone kills its tasks.
        Optional<String> old = AgentVersions.tooOld(info);
        if (old.isEmpty() && info.id() != null && state.registry.isGone(info.id())) {
            refuseGone(connection, info.id());
            return;
        }
        String refusal = old.isPresent() ? old.get() : refusal(connection, info);
        if (refusal != null) {
            LOG.warn("refusing the registration of agent {}:{}: {}", info.hostname(), info.port(), refusal);
            state.metrics.count("master.agents.refused");
            state.out.note("agent-refused", "host", info.hostname(), "reason", refusal);
            state.out.add(new Effect.ToAgent(connection, new ToAgent.Refused(refusal)));
            state.out.add(new Effect.Close(connection, refusal));
            return;
        }
        AgentId id = info.id();
        if (id == null) {
            replaceOthersAt(info, moment);
            AgentInfo admitted = info.withId(state.newAgentId());
            admit(connection, admitted, new FromAgent.Register(admitted, List.of(), List.of()), moment);
        } else {
            admit(connection, info, register, moment);
        }
    }

    /**
     * An agent registers only once per session. A repeated message has an outdated list of tasks, and tasks that were
     * started since would be removed.
     */
    private boolean isRepeated(long connection, AgentInfo info) {
        Agent here = state.agents.byConnection(connection);
        return here != null && here.info().equals(info.id() == null ? info.withId(here.id()) : info);
    }

    /**
     * Refuses an agent that is gone. Its tasks were reported as gone and may have been replaced, so they must not
     * return.
     */
    private void refuseGone(long connection, AgentId id) {
        String reason = "agent " + id + " was marked as gone with its tasks; it can register as a new agent";
        LOG.warn("{}", reason);
        state.metrics.count("master.agents.gone.returned");
        state.out.add(new Effect.ToAgent(connection, new ToAgent.Gone(reason)));
        state.out.add(new Effect.Close(connection, reason));
    }

    /** Why an agent cannot register; null if it can. */
    private @Nullable String refusal(long connection, AgentInfo info) {
        Agent here = state.agents.byConnection(connection);
        if (here != null && !here.id().equals(info.id())) {
            return "this session already belongs to agent " + here;
        }
        Agent same = info.id() == null ? null : state.agents.find(info.id());
        if (same != null && same.isConnected() && same.connection() != connection && !same.isAt(info)) {
            return "agent id " + info.id() + " is in use by the agent at "
                    + same.info().hostname() + ":" + same.info().port() + "; give this agent its own work folder";
        }
        Agent neighbour = state.agents.at(info);
        if (neighbour != null && neighbour.isConnected() && !neighbour.id().equals(info.id())) {
            return "another agent, " + neighbour.id() + ", is connected from " + info.hostname() + ":" + info.port();
        }
        return null;
    }

    /**
     * An agent without an id replaces the previous agent at its address, whose data is lost. An agent with its own id
     * has only moved to that address.
     */
    private void replaceOthersAt(AgentInfo info, Moment moment) {
        Set<AgentId> others = new HashSet<>(state.agents.idsAt(info));
        state.registry.unreachable().forEach((id, other) -> {
            if (Agent.isSameAddress(other.info(), info)) {
                others.add(id);
            }
        });
        for (AgentId other : others) {
            agentMonitor.remove(other, "Agent " + other + " was replaced by a new agent at its address", moment);
        }
    }

    private void admit(long connection, AgentInfo info, FromAgent.Register register, Moment moment) {
        AgentId id = java.util.Objects.requireNonNull(info.id());
        boolean returning = state.registry.unreachable().containsKey(id);
        Agent agent = state.agents.find(id);
        if (agent == null) {
            agent = new Agent(id, info, moment.now());
            state.agents.add(agent);
        } else if (agent.isConnected() && agent.connection() != connection) {
            state.out.add(new Effect.Close(agent.connection(), "replaced by a newer session of this agent"));
            agentMonitor.disconnect(agent);
        }
        if (returning || state.registry.admitted().containsKey(id)) {
            agent.reregistered(moment.now());
        }
        if (!info.equals(state.registry.admitted().get(id))) {
            state.out.record(new RegistryRecord.AgentAdmitted(info));
        }
        offering.rescind(id);
        state.agents.connect(agent, connection, info, moment.nanos());
        offering.reservations().adopt(id, register.tasks());
        state.allocator.putAgent(id.value(), state.total(info));
        state.allocator.lend(id.value(), Resources.EMPTY); // until it reports what is idle now
        LOG.info(
                "agent {} {} with {} tasks",
                agent,
                returning ? "reregistered" : "registered",
                register.tasks().size());
        state.out.note(
                returning ? "agent-returned" : "agent-registered",
                "agent",
                id.value(),
                "host",
                info.hostname(),
                "tasks",
                String.valueOf(register.tasks().size()));
        state.out.send(agent, new ToAgent.Registered(id));
        agent.spread(Duration.ZERO);
        agentMonitor.sendSpread(agent, state.spread());
        updateTasks(agent, register, returning, moment);
        taskFlow.completeReconciliation(id, moment);
        offering.review(agent);
    }

    private record Found(FrameworkId framework, TaskId task) {}

    /** Updates the known tasks of an agent to those that it reports. */
    private void updateTasks(Agent agent, FromAgent.Register register, boolean returning, Moment moment) {
        Set<Found> found = new HashSet<>();
        Set<FrameworkId> endedFrameworks = new HashSet<>();
        for (FromAgent.RunningTask running : register.tasks()) {
            Framework framework = framework(running.frameworkId(), register.frameworks(), moment);
            if (framework == null) {
                endedFrameworks.add(running.frameworkId());
            } else if (updateTasks(agent, framework, running, returning, moment)) {
                found.add(new Found(running.frameworkId(), running.task().taskId()));
            }
        }
        for (FrameworkId ended : endedFrameworks) {
            LOG.info("agent {} has tasks of framework {}, which has ended; killing them", agent, ended);
            state.out.send(agent, new ToAgent.ShutdownFramework(ended));
        }
        List<Task> missing = new ArrayList<>(state.tasks.on(agent.id()));
        missing.addAll(state.tasks.unreachableOn(agent.id()));
        missing.removeIf(task -> found.contains(new Found(task.frameworkId(), task.id())));
        missing.forEach(task -> endMissingTask(task, moment));
    }

    private boolean updateTasks(
            Agent agent, Framework framework, FromAgent.RunningTask running, boolean returning, Moment moment) {
        Task known = state.tasks.find(framework.id(), running.task().taskId());
        if (known != null && !known.agentId().equals(agent.id())) {
            LOG.warn(
                    "killing a duplicate on agent {}: task {} also runs on agent {}",
                    agent,
                    known.id(),
                    known.agentId());
            state.out.send(agent, new ToAgent.Kill(framework.id(), known.id(), null));
            return false;
        }
        Task task;
        if (known == null) {
            task = Task.found(framework.id(), running.task(), running.latest());
            state.tasks.put(task);
            if (!task.state().terminal()) {
                state.allocator.charge(
                        task.holder(), agent.id().value(), task.info().resources());
            }
        } else {
            task = known.seen(running.latest());
            taskFlow.change(known, task);
        }
        if (task.state().terminal()) {
            return true;
        }
        if (known != null && known.kill() != null) {
            state.kill(task, known.kill().policy());
        } else if (returning && framework.isPartitionAware()) {
            taskFlow.move(task, task.state(), Reason.REASON_AGENT_REREGISTERED, "Agent re-registered", moment);
        } else if (returning) {
            state.kill(task, null);
        } else if (known == null && framework.reconciliation().hasAskedForAll()) {
            framework.reconciliation().ask(agent.id(), task.id());
        }
        return true;
    }

    /** Returns the framework of an agent's task. An unknown one is added from the agent's data unless it has ended. */
    private @Nullable Framework framework(FrameworkId id, List<FrameworkInfo> reported, Moment moment) {
        Framework known = state.frameworks.find(id);
        if (known != null || state.registry.isEnded(id)) {
            return known;
        }
        for (FrameworkInfo info : reported) {
            if (id.equals(info.id())) {
                LOG.warn("framework {} ({}) is not in the log; restoring it from an agent's data", id, info.name());
                state.out.record(new RegistryRecord.FrameworkAdmitted(info));
                return state.expect(id, info, moment);
            }
        }
        return null;
    }

    /** Ends a task that its agent no longer has. */
    private void endMissingTask(Task task, Moment moment) {
        if (task.state().terminal()) {
            state.tasks.complete(task);
            return;
        }
        TaskState ended = task.state() == TaskState.TASK_STAGING ? TaskState.TASK_DROPPED : TaskState.TASK_GONE;
        Task moved = taskFlow.move(task, ended, Reason.REASON_RECONCILIATION, "Task is no longer on its agent", moment);
        state.tasks.complete(moved);
    }
}
