package io.slipway.master;

import io.slipway.master.agents.Agent;
import io.slipway.master.frameworks.Framework;
import io.slipway.master.frameworks.RoleName;
import io.slipway.master.journal.RegistryRecord;
import io.slipway.master.tasks.Task;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.FrameworkInfo.Capability;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus.Reason;
import io.slipway.mesosapi.agent.ToAgent;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Subscriptions of frameworks: subscribing, failover, calls, and teardown. */
final class FrameworkSubscriptions {
    private static final Logger LOG = LoggerFactory.getLogger(FrameworkSubscriptions.class);

    private final State state;
    private final Priorities priorities;
    private final Offering offering;
    private final TaskFlow taskFlow;
    private final MachineMaintenance maintenance;

    FrameworkSubscriptions(
            State state, Priorities priorities, Offering offering, TaskFlow taskFlow, MachineMaintenance maintenance) {
        this.maintenance = maintenance;
        this.state = state;
        this.priorities = priorities;
        this.offering = offering;
        this.taskFlow = taskFlow;
    }

    /** Subscribes a framework over this connection. */
    void subscribe(long connection, FrameworkInfo asked, Set<String> suppressed, boolean builtIn, Moment moment) {
        String refusal = refusal(asked, suppressed);
        if (refusal != null) {
            LOG.warn("refusing the subscription of framework '{}': {}", asked.name(), refusal);
            state.metrics.count("master.frameworks.refused");
            state.out.add(new Effect.ToFramework(connection, new Event.Refused(refusal)));
            state.out.add(new Effect.Close(connection, refusal));
            return;
        }
        FrameworkId id = asked.id() == null ? state.newFrameworkId() : asked.id();
        FrameworkInfo info = asked.withId(id);
        Framework framework = state.frameworks.find(id);
        if (framework == null) {
            framework = new Framework(id, info, moment.now());
            state.frameworks.add(framework);
        } else {
            framework.resubscribed(moment.now());
            framework.terms(Call.PreemptionTerms.NONE);
            replaceSubscription(framework);
        }
        state.out.note("framework-subscribed", "framework", id.value(), "name", info.name());
        if (!info.equals(state.registry.frameworks().get(id))) {
            state.out.record(new RegistryRecord.FrameworkAdmitted(info));
        }
        framework.connect(connection, info, suppressed, moment.nanos());
        framework.builtIn(builtIn);
        state.frameworks.connected(framework, connection);
        state.share(framework);
        LOG.info("framework {} subscribed for roles {}", framework, info.roles());
        state.out.send(framework, new Event.Subscribed(id, state.config.heartbeatInterval(), state.masterId));
    }

    private void replaceSubscription(Framework framework) {
        offering.drop(framework.id());
        if (framework.isConnected()) {
            long old = framework.connection();
            state.out.add(new Effect.ToFramework(old, new Event.Refused("Framework failed over")));
            state.out.add(new Effect.Close(old, "replaced by a newer subscription of this framework"));
            state.frameworks.disconnected(old);
        }
    }

    private @Nullable String refusal(FrameworkInfo info, Set<String> suppressed) {
        if (info.id() != null && state.registry.isEnded(info.id())) {
            return Event.Refused.REMOVED.message();
        }
        if (info.roles().isEmpty() && !info.capabilities().contains(Capability.MULTI_ROLE)) {
            return "FrameworkInfo.roles is empty; name at least one role, such as '*'";
        }
        if (info.roles().size() > 1 && !info.capabilities().contains(Capability.MULTI_ROLE)) {
            return "FrameworkInfo.roles names " + info.roles() + ", which needs the capability MULTI_ROLE";
        }
        if (new HashSet<>(info.roles()).size() < info.roles().size()) {
            return "FrameworkInfo.roles names a role twice: " + info.roles();
        }
        for (String role : info.roles()) {
            if (!RoleName.isValid(role)) {
                return "FrameworkInfo.roles: '" + role + "' is not a valid role name: " + RoleName.RULE;
            }
        }
        List<FrameworkInfo> known =
                state.frameworks.all().stream().map(Framework::info).toList();
        return info.roles().containsAll(suppressed)
                ? state.guard.refusal(info, known).orElse(null)
                : "suppressed_roles " + suppressed + " are not all among the roles " + info.roles();
    }

    /**
     * Updates the registration of a subscribed framework. Tasks keep the role that they were launched with.
     *
     * @return the problem; empty on success
     */
    String update(Framework framework, FrameworkInfo asked, Set<String> suppressed) {
        FrameworkInfo info = asked.withId(framework.id());
        String refusal = refusal(info, suppressed);
        if (refusal == null) {
            refusal = unchangeable(framework.info(), info);
        }
        if (refusal != null) {
            LOG.warn("refusing an update of framework {}: {}", framework, refusal);
            state.metrics.count("master.frameworks.refused");
            return refusal;
        }
        if (!info.equals(framework.info())) {
            LOG.info("framework {} now has the roles {}", framework, info.roles());
            state.out.record(new RegistryRecord.FrameworkAdmitted(info));
        }
        framework.update(info, suppressed);
        offering.rescindOtherThan(framework.id(), info.roles());
        state.share(framework);
        return "";
    }

    private static @Nullable String unchangeable(FrameworkInfo before, FrameworkInfo after) {
        if (!before.user().equals(after.user())) {
            return unchangeable("user", before.user(), after.user());
        }
        if (!before.principal().equals(after.principal())) {
            return unchangeable("principal", before.principal(), after.principal());
        }
        return before.checkpoint() == after.checkpoint()
                ? null
                : unchangeable("checkpoint", String.valueOf(before.checkpoint()), String.valueOf(after.checkpoint()));
    }

    private static String unchangeable(String field, String before, String after) {
        return "Updating 'FrameworkInfo." + field + "' is unsupported: it is '" + before + "', not '" + after + "'";
    }

    /** A framework's subscription has ended. */
    void closed(long connection, Moment moment) {
        Framework framework = state.frameworks.byConnection(connection);
        if (framework == null) {
            return;
        }
        Duration failoverTimeout = framework.info().failoverTimeout();
        LOG.info("framework {} disconnected; its failover timeout is {}", framework, failoverTimeout);
        state.frameworks.disconnected(connection);
        state.out.note("framework-disconnected", "framework", framework.id().value());
        framework.disconnect(moment.now(), moment.nanos() + State.nanos(failoverTimeout));
        state.allocator.setFrameworkActive(framework.id().value(), false);
        offering.drop(framework.id());
        if (failoverTimeout.isZero()) {
            end(framework, "it disconnected and has no failover timeout", moment);
        }
    }

    /** Processes a call of a framework. */
    void call(long connection, Call call, Moment moment) {
        Framework framework = state.frameworks.byConnection(connection);
        if (framework == null) {
            state.metrics.count("master.calls.ignored");
        } else if (call instanceof Call.Accept accept) {
            offering.accept(framework, accept, moment);
        } else if (call instanceof Call.Decline decline) {
            offering.decline(framework, decline, moment);
        } else if (call instanceof Call.Revive revive) {
            Set<String> roles = framework.affectedRoles(revive.roles());
            framework.revive(roles);
            state.allocator.revive(framework.id().value(), roles);
        } else if (call instanceof Call.Suppress suppress) {
            Set<String> roles = framework.affectedRoles(suppress.roles());
            framework.suppress(roles);
            state.allocator.suppress(framework.id().value(), roles);
        } else if (call instanceof Call.UpdateFramework update) {
            String refusal = update(framework, update.framework(), update.suppressedRoles());
            if (!refusal.isEmpty()) {
                state.out.send(framework, new Event.Refused(refusal));
            }
        } else if (call instanceof Call.Acknowledge acknowledge) {
            taskFlow.acknowledge(framework, acknowledge);
        } else if (call instanceof Call.Kill kill) {
            taskFlow.kill(framework, kill, moment);
        } else if (call instanceof Call.Reconcile reconcile) {
            taskFlow.reconcile(framework, reconcile, moment);
        } else if (call instanceof Call.DestroyVolumes destroy) {
            destroyVolumes(framework, destroy);
        } else if (call instanceof Call.KeepClaims claims) {
            offering.reservations().keep(framework, claims);
        } else if (call instanceof Call.ReconcileOperations reconcile) {
            offering.reservations().reconcile(framework, reconcile);
        } else if (call instanceof Call.Shutdown shutdown) {
            taskFlow.executors().shutdown(framework, shutdown);
        } else if (call instanceof Call.Message message) {
            taskFlow.executors().send(framework, message);
        } else if (call instanceof Call.AnswerInverseOffers answer) {
            maintenance.answer(framework, answer, moment);
        } else if (call instanceof Call.Waiting waiting) {
            priorities.waiting(framework, waiting, moment);
        } else if (call instanceof Call.PreemptionTerms terms) {
            priorities.terms(framework, terms);
        } else if (call instanceof Call.Teardown) {
            end(framework, "it requested its teardown", moment);
        } else {
            throw new IllegalStateException("unknown call " + call);
        }
    }

    private void destroyVolumes(Framework framework, Call.DestroyVolumes destroy) {
        Agent agent = state.connected(destroy.agentId());
        if (agent == null) {
            LOG.warn(
                    "cannot destroy volumes for framework {}: {} are on agent {}, which is not connected",
                    framework,
                    destroy.persistenceIds(),
                    destroy.agentId());
            return;
        }
        state.out.send(agent, new ToAgent.DestroyVolumes(framework.id(), destroy.persistenceIds()));
    }

    /** Sends heartbeats, and ends frameworks whose failover timeout has expired. */
    void tick(Moment moment) {
        for (Framework framework : List.copyOf(state.frameworks.all())) {
            if (!framework.isConnected()) {
                if (moment.nanos() >= framework.endsNanos()) {
                    end(framework, "it did not resubscribe within its failover timeout", moment);
                }
            } else if (moment.nanos() - framework.beatNanos()
                    >= state.config.heartbeatInterval().toNanos()) {
                framework.beat(moment.nanos());
                state.out.send(framework, new Event.Heartbeat());
            }
        }
    }

    /** Tears down a framework for an operator. Returns false if it is unknown. */
    boolean teardown(FrameworkId id, Moment moment) {
        Framework framework = state.frameworks.find(id);
        if (framework == null) {
            return false;
        }
        state.out.send(framework, Event.Refused.REMOVED);
        end(framework, "an operator tore it down", moment);
        return true;
    }

    /** Ends a framework and kills its tasks. Its id cannot be used again. */
    private void end(Framework framework, String why, Moment moment) {
        LOG.info("framework {} ended: {}", framework, why);
        state.metrics.count("master.frameworks.ended");
        state.out.note("framework-ended", "framework", framework.id().value(), "reason", why);
        state.out.record(new RegistryRecord.FrameworkRemoved(framework.id()));
        offering.drop(framework.id());
        if (framework.isConnected()) {
            state.out.add(new Effect.Close(framework.connection(), "the framework ended: " + why));
            state.frameworks.disconnected(framework.connection());
            framework.disconnect(moment.now(), moment.nanos());
        }
        Set<AgentId> agents = new HashSet<>();
        for (Task task : state.tasks.present(framework.id())) {
            agents.add(task.agentId());
            state.tasks.complete(task.state().terminal() ? task : killed(task, moment));
        }
        state.tasks.unreachable(framework.id()).forEach(state.tasks::complete);
        for (AgentId id : agents) {
            Agent agent = state.connected(id);
            if (agent != null) {
                state.out.send(agent, new ToAgent.ShutdownFramework(framework.id()));
            }
        }
        state.allocator.removeFramework(framework.id().value());
        state.frameworks.remove(framework).ifPresent(old -> state.tasks.removeFramework(old.id()));
    }

    private Task killed(Task task, Moment moment) {
        return taskFlow.move(
                task, TaskState.TASK_KILLED, Reason.REASON_FRAMEWORK_REMOVED, "Framework has been removed", moment);
    }
}
