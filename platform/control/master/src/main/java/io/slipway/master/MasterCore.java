package io.slipway.master;

import io.slipway.allocator.Quota;
import io.slipway.allocator.Rejection;
import io.slipway.http.HttpError;
import io.slipway.master.agents.Agent;
import io.slipway.master.frameworks.Framework;
import io.slipway.master.journal.Deactivation;
import io.slipway.master.journal.Registry;
import io.slipway.master.journal.RegistryRecord;
import io.slipway.master.tasks.Task;
import io.slipway.master.view.ConversionResult;
import io.slipway.master.view.MasterView;
import io.slipway.master.view.Presence;
import io.slipway.master.view.Roster;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Conversion;
import io.slipway.mesosapi.Demand;
import io.slipway.mesosapi.Fleet;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.Headroom;
import io.slipway.mesosapi.LaunchGuard;
import io.slipway.mesosapi.SchedulerGateway.Withheld;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskOwner;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.replication.Decision;
import io.slipway.resources.Resources;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.metrics.Metrics;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * All decisions of the master during one leadership. Deterministic: it uses no clock, thread or IO. {@link #take}
 * returns the resulting records and effects. Owned by the master's loop.
 */
final class MasterCore {
    private final State state;
    private final Offering offering;
    private final AgentMonitor agentMonitor;
    private final Drains drains;
    private final Priorities priorities;
    private final AgentRegistration agentRegistration;
    private final FrameworkSubscriptions subscriptions;
    private final RoleQuotas roleQuotas;
    private final MachineMaintenance maintenance;
    private final Views views;
    private final Changes changes;

    /** @param secrets returns the value of a secret by its path */
    MasterCore(
            MasterConfig config,
            Metrics metrics,
            Registry registry,
            Function<String, Optional<String>> secrets,
            LaunchGuard guard,
            AgentTrust trust,
            String masterId,
            Moment begin) {
        this.state = new State(config, metrics, registry, secrets, guard, trust, masterId, begin);
        TaskFlow taskFlow = new TaskFlow(state);
        this.offering = new Offering(state, taskFlow);
        this.priorities = new Priorities(state, offering);
        this.agentMonitor = new AgentMonitor(state, offering, taskFlow);
        this.drains = new Drains(state, offering, taskFlow, agentMonitor);
        state.endedByDrain = drains::isEnding;
        this.agentRegistration = new AgentRegistration(state, offering, taskFlow, agentMonitor);
        this.maintenance = new MachineMaintenance(state, offering, drains);
        this.views = new Views(state, priorities, offering, drains, maintenance);
        this.changes = new Changes(state, views);
        this.subscriptions = new FrameworkSubscriptions(state, priorities, offering, taskFlow, maintenance);
        this.roleQuotas = new RoleQuotas(state, offering);
    }

    void agentMessage(long connection, FromAgent message, Moment moment) {
        agentRegistration.message(connection, message, moment);
    }

    void agentClosed(long connection) {
        agentRegistration.closed(connection);
    }

    void subscribe(long connection, FrameworkInfo framework, Set<String> suppressed, boolean builtIn, Moment moment) {
        subscriptions.subscribe(connection, framework, suppressed, builtIn, moment);
    }

    void call(long connection, Call call, Moment moment) {
        state.pools.refresh(offering);
        subscriptions.call(connection, call, moment);
    }

    /** Updates a framework's registration. Returns the problem; empty on success. */
    String updateFramework(FrameworkId id, FrameworkInfo info, Set<String> suppressed) {
        Framework framework = state.frameworks.find(id);
        return framework == null ? "Framework cannot be found" : subscriptions.update(framework, info, suppressed);
    }

    void frameworkClosed(long connection, Moment moment) {
        subscriptions.closed(connection, moment);
    }

    Optional<Boolean> runs(String hostname, TaskId id) {
        boolean runs = state.agents.registered().stream()
                .filter(agent -> agent.info().hostname().equals(hostname))
                .anyMatch(agent -> state.tasks.on(agent.id()).stream()
                        .anyMatch(task -> task.id().equals(id)
                                && !task.state().terminal()
                                && state.seals.isGenuine(agent, task)));
        boolean awaited = Stream.concat(
                        state.agents.awaited().values().stream(),
                        state.registry.unreachable().values().stream().map(Registry.Unreachable::info))
                .anyMatch(info -> info.hostname().equals(hostname));
        return runs || !awaited ? Optional.of(runs) : Optional.empty();
    }

    /** See {@link LaunchSeals#begin}. */
    void beginSealing(Ids ids) {
        state.seals.begin(ids);
    }

    boolean teardown(FrameworkId id, Moment moment) {
        return subscriptions.teardown(id, moment);
    }

    /** Marks an agent as gone, for an operator. Returns false if it is unknown. */
    boolean markGone(AgentId id, Moment moment) {
        return agentMonitor.removeByOperator(id, moment);
    }

    /** Marks an agent as gone if it is away and has no volumes. Returns whether it did. */
    boolean forget(AgentId id, Moment moment) {
        boolean dispensable =
                standing(id, moment).filter(Roster.Entry::isDispensable).isPresent();
        if (dispensable) {
            agentMonitor.forget(id, moment);
        }
        return dispensable;
    }

    Roster roster(Moment moment) {
        return new Roster(views.roster(moment), agentMonitor.heldBack() != null);
    }

    Optional<Roster.Entry> standing(AgentId id, Moment moment) {
        return views.standing(id, moment);
    }

    /** Deactivates or drains an agent, for an operator. Returns false if it is unknown. */
    boolean deactivate(AgentId id, Deactivation deactivation, Moment moment) {
        boolean known = drains.put(id, deactivation);
        drains.tick(moment);
        return known;
    }

    /** See {@link AgentMonitor#awaitRestart}. */
    boolean awaitRestart(AgentId id, boolean awaited, Moment moment) {
        return agentMonitor.awaitRestart(id, awaited, moment);
    }

    /** Reactivates an agent, for an operator. Returns false if it is unknown. */
    boolean reactivate(AgentId id) {
        return drains.reactivate(id);
    }

    /** Changes the quotas of roles, for an operator. A refusal is a result, because a decision must not fail. */
    CompletableFuture<String> changeQuotas(
            Map<String, Quota> quotas, boolean force, Consumer<Map<String, Quota>> check) {
        try {
            check.accept(state.quotas);
        } catch (HttpError refusal) {
            return CompletableFuture.failedFuture(refusal);
        }
        return CompletableFuture.completedFuture(roleQuotas.change(quotas, force));
    }

    /** Changes the weights of roles, for an operator. */
    void changeWeights(Map<String, Double> weights) {
        roleQuotas.changeWeights(weights);
    }

    /** Reserves resources or creates volumes, for an operator. */
    ConversionResult convert(AgentId agent, Conversion conversion) {
        return offering.reservations().convert(agent, conversion);
    }

    MachineMaintenance maintenance() {
        return maintenance;
    }

    Changes changes() {
        return changes;
    }

    /** Processes everything that is due. Called about once per second. */
    void tick(Moment moment) {
        agentMonitor.tick(moment);
        drains.tick(moment);
        subscriptions.tick(moment);
        roleQuotas.tick(moment);
        maintenance.tick(moment);
        offering.reservations().tick();
        offering.expire(moment);
        state.rounds.tidy();
        priorities.tick(moment);
        offering.recallLoans(moment);
    }

    /** Completes a decision: offers free resources, and returns all records and effects. */
    Decision<RegistryRecord, Effect, Boolean> take(Moment moment) {
        state.pools.refresh(offering);
        priorities.settle(moment);
        offering.offer(priorities.allocate(moment), moment);
        return state.out.take();
    }

    /** When resources must be offered again even if nothing else happens, as {@link Moment#nanos}. */
    OptionalLong nextOfferNanos() {
        return priorities.nextDecision(state.allocator.nextExpiry());
    }

    /** Whether a framework is known and subscribed. */
    Presence presence(FrameworkId id) {
        Framework framework = state.frameworks.find(id);
        if (framework == null) {
            return Presence.UNKNOWN;
        }
        return framework.isConnected() ? Presence.SUBSCRIBED : Presence.AWAY;
    }

    /** Why frameworks get no offers, by role. */
    Map<FrameworkId, Map<String, Withheld>> waitReasons(Moment moment) {
        return WaitReasons.of(state, moment);
    }

    /** Why agents are not offered to any framework. */
    Map<AgentId, String> agentsNotOffered() {
        Map<AgentId, String> reasons = new HashMap<>();
        state.deactivations.forEach(
                (id, deactivation) -> reasons.put(id, "agent " + id + " " + Offering.describe(deactivation)));
        for (Agent agent : state.agents.registered()) {
            String why = offering.stateNotOffered(agent);
            if (why != null) {
                reasons.put(agent.id(), "agent " + agent.info().hostname() + " " + why);
            }
        }
        return Map.copyOf(reasons);
    }

    Fleet fleet(Moment moment) {
        return views.fleet(moment);
    }

    Prospect prospect(Moment moment) {
        return priorities.prospect(moment);
    }

    Set<AgentId> preemptable(Demand demand, Map<AgentId, Resources> leaving, Moment moment) {
        return priorities.preemptable(demand, leaving, moment);
    }

    Headroom headroom() {
        return offering.reservations().headroom();
    }

    /** Updates the gauges. */
    void measure(Gauges gauges) {
        long registered = state.agents.registered().size();
        long connected =
                state.agents.registered().stream().filter(Agent::isConnected).count();
        long frameworks =
                state.frameworks.all().stream().filter(Framework::isConnected).count();
        gauges.set(
                new Gauges.Numbers(
                        connected,
                        registered - connected,
                        frameworks,
                        state.tasks.countByState(),
                        state.offers.all().size()),
                new Gauges.Absent(
                        state.registry.unreachable().size(),
                        state.agents.awaited().size(),
                        state.deactivations.size(),
                        agentMonitor.heldBack()),
                state.quotas.entrySet().stream()
                        .map(role -> new Gauges.RoleQuota(
                                role.getKey(), role.getValue(), state.rounds.charged(role.getKey())))
                        .toList());
        gauges.set(use());
    }

    private Gauges.Use use() {
        Map<Gauges.Use.By, Map<String, Double>> amounts = new HashMap<>();
        Map<String, Double> shares = new HashMap<>();
        state.allocator.used().forEach((holder, scalars) -> {
            if (holder.framework().equals(Promises.KEEPER)) {
                return;
            }
            Framework framework = state.frameworks.find(new FrameworkId(holder.framework()));
            String name =
                    framework == null ? holder.framework() : framework.info().name();
            Map<String, Double> sums =
                    amounts.computeIfAbsent(new Gauges.Use.By(name, holder.role()), _ -> new HashMap<>());
            scalars.forEach((resource, amount) -> sums.merge(resource, amount.amount(), Double::sum));
            shares.put(holder.role(), state.allocator.share(holder.role()));
        });
        return new Gauges.Use(shares, amounts);
    }

    MasterView view(Moment moment) {
        return views.all(moment);
    }

    /** Why free resources are not offered. Checks each agent with each framework, so it is computed only on request. */
    List<Rejection> rejections(Moment moment) {
        return state.allocator.explain(moment.nanos()).stream()
                .map(this::withReason)
                .toList();
    }

    /** Adds why the agent accepts no tasks; the allocator does not know the reason. */
    private Rejection withReason(Rejection rejection) {
        Agent agent = state.agents.find(new AgentId(rejection.agent()));
        String why = agent == null ? null : offering.whyNotOffered(agent);
        return why == null || rejection.reason() != Rejection.Reason.AGENT_INACTIVE
                ? rejection
                : new Rejection(rejection.holder(), rejection.agent(), rejection.reason(), why);
    }

    Optional<AgentInfo> agent(AgentId id) {
        return Optional.ofNullable(state.agents.find(id)).map(Agent::info);
    }

    List<String> publicHosts() {
        return state.registry.admitted().values().stream()
                .filter(info -> info.resources().entries().stream()
                        .anyMatch(resource -> resource.role().equals("slave_public")))
                .map(AgentInfo::hostname)
                .sorted()
                .toList();
    }

    Map<AgentId, String> agentHosts() {
        Map<AgentId, String> hosts = new HashMap<>();
        state.registry
                .unreachable()
                .forEach((id, away) -> hosts.put(id, away.info().hostname()));
        state.registry.admitted().forEach((id, info) -> hosts.put(id, info.hostname()));
        return Collections.unmodifiableMap(hosts);
    }

    boolean setAddressProblem(AgentInfo at, Optional<String> problem) {
        state.addressProblems.compute(Agent.address(at), (address, before) -> problem.orElse(null));
        Agent agent = state.agents.at(at);
        if (agent != null) {
            offering.review(agent);
        }
        return agent != null && agent.isConnected();
    }

    Optional<List<TaskInfo>> taskGroup(AgentId agent, TaskId id) {
        return agent(agent)
                .map(registered -> state.tasks.on(agent).stream()
                        .map(Task::info)
                        .filter(task -> task.taskId().equals(id)
                                || (task.group() != null && task.group().tasks().contains(id)))
                        .toList());
    }

    boolean forgetEndedTasks(String path) {
        Stream.concat(state.frameworks.all().stream(), state.frameworks.ended().stream())
                .forEach(framework -> state.tasks.forgetCompleted(
                        framework.id(),
                        task -> TaskOwner.ofTask(task.id().value())
                                .filter(owner -> owner.isWithin(path))
                                .isPresent()));
        return true;
    }

    Map<String, Quota> quotas() {
        return Map.copyOf(state.quotas);
    }
}
