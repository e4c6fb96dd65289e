package io.slipway.master;

import io.slipway.allocator.Holder;
import io.slipway.master.agents.Agent;
import io.slipway.master.frameworks.Framework;
import io.slipway.master.offers.OpenOffer;
import io.slipway.master.reservations.Exchange;
import io.slipway.master.view.ConversionResult;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Conversion;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.Headroom;
import io.slipway.mesosapi.ImageVolume;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import io.slipway.resources.Roles;
import io.slipway.resources.Traits;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reserves resources and creates volumes, for frameworks and operators. What these operations made of an agent's
 * resources is in the replicated log, so it lasts until the agent is removed.
 */
final class Reservations {
    private static final Logger LOG = LoggerFactory.getLogger(Reservations.class);
    private static final int RESULTS_MAX = 10_000;

    private final State state;
    private final Consumer<AgentId> rescind;

    /** The last word of each framework about its claims. Without one, all its claims stay. */
    private final Map<FrameworkId, Call.KeepClaims> needed = new HashMap<>();

    private final Map<OperationKey, Event.OperationUpdate> results = new LinkedHashMap<>();

    /** Agents whose tasks have volumes without claims: those of images, and those of early versions. */
    private final Set<AgentId> withVolumes = new HashSet<>();

    private record OperationKey(FrameworkId framework, String id) {}

    /** @param rescind rescinds all offers of an agent */
    Reservations(State state, Consumer<AgentId> rescind) {
        this.state = state;
        this.rescind = rescind;
    }

    /**
     * Converts resources of accepted offers.
     *
     * @param left the unused resources of the offers, by role; updated by this method
     */
    void convert(Framework framework, Agent agent, Conversion conversion, Map<String, Resources> left) {
        try {
            Exchange exchange = Exchange.of(conversion, state.total(agent.info()), state.newVolumeFolder());
            String role = offeredTo(framework, exchange, left);
            Holder holder = new Holder(framework.id().value(), role);
            state.allocator.release(holder, agent.id().value(), exchange.from());
            apply(agent, conversion, exchange);
            needed.computeIfPresent(framework.id(), (id, earlier) -> withClaims(earlier, exchange.to()));
            state.allocator.charge(holder, agent.id().value(), exchange.to());
            left.computeIfPresent(role, (_, free) -> free.minus(exchange.from()).plus(exchange.to()));
            report(framework, conversion, agent.id(), "", exchange.to());
        } catch (IllegalArgumentException e) {
            refuse(framework, conversion, agent.id(), String.valueOf(e.getMessage()));
        }
    }

    /** A framework's last word says nothing about claims that it makes later, so these stay until its next one. */
    private static Call.KeepClaims withClaims(Call.KeepClaims earlier, Resources made) {
        Set<String> names = new HashSet<>(earlier.names());
        made.entries().stream()
                .flatMap(resource -> Stream.ofNullable(resource.traits().claim()))
                .forEach(claim -> names.add(claim.name()));
        return new Call.KeepClaims(names, earlier.volumes());
    }

    /** The role whose offers have what the exchange takes, and can have what it gives. */
    private static String offeredTo(Framework framework, Exchange exchange, Map<String, Resources> left) {
        String problem = null;
        for (Map.Entry<String, Resources> offered : left.entrySet()) {
            problem = exchange.problem(offered.getValue());
            for (Resource resource : exchange.to()) {
                Traits.Claim claim = resource.traits().claim();
                boolean own = claim == null
                        ? resource.isOpen() || Roles.isWithin(offered.getKey(), resource.role())
                        : claim.framework().equals(framework.id().value())
                                && claim.role().equals(offered.getKey());
                if (problem == null && !own) {
                    problem = resource + " is not for this framework in the role of the offer, " + offered.getKey();
                }
            }
            if (problem == null) {
                return offered.getKey();
            }
        }
        throw new IllegalArgumentException(problem);
    }

    /** Reports a conversion that was not made. */
    void refuse(Framework framework, Conversion conversion, @Nullable AgentId agent, String problem) {
        String message = conversion.type() + " is invalid: " + problem;
        LOG.warn("dropping an operation of framework {}: {}", framework, message);
        state.out.note("operation-dropped", "framework", framework.id().value(), "reason", message);
        report(framework, conversion, agent, message, Resources.EMPTY);
    }

    private void report(
            Framework framework, Conversion conversion, @Nullable AgentId agent, String problem, Resources converted) {
        String id = conversion.id();
        if (id == null) {
            return;
        }
        Event.OperationUpdate.State result = problem.isEmpty()
                ? Event.OperationUpdate.State.OPERATION_FINISHED
                : Event.OperationUpdate.State.OPERATION_ERROR;
        Event.OperationUpdate update = new Event.OperationUpdate(id, result, problem, agent, converted);
        results.put(new OperationKey(framework.id(), id), update);
        if (results.size() > RESULTS_MAX) {
            results.remove(results.keySet().iterator().next());
        }
        state.out.send(framework, update);
    }

    /** Sends results again. Those from before a change of masters are unknown. */
    void reconcile(Framework framework, Call.ReconcileOperations call) {
        for (String id : call.ids()) {
            state.out.send(
                    framework,
                    results.getOrDefault(
                            new OperationKey(framework.id(), id),
                            new Event.OperationUpdate(
                                    id, Event.OperationUpdate.State.OPERATION_UNKNOWN, "", null, Resources.EMPTY)));
        }
    }

    /** Converts resources that no task uses, for an operator. */
    ConversionResult convert(AgentId id, Conversion conversion) {
        Agent agent = state.connected(id);
        if (agent == null) {
            return ConversionResult.invalid("No agent found with specified ID '" + id + "' that is connected");
        }
        Exchange exchange;
        try {
            exchange = Exchange.of(conversion, state.total(agent.info()), state.newVolumeFolder());
        } catch (IllegalArgumentException e) {
            return ConversionResult.invalid(conversion.type() + " is invalid: " + e.getMessage());
        }
        if (exchange.to().entries().stream()
                .anyMatch(resource -> resource.traits().claim() != null)) {
            return ConversionResult.invalid("Only its framework can change a claim; remove the app or pod instead");
        }
        String problem = exchange.problem(unused(id));
        if (problem != null) {
            return ConversionResult.conflict(conversion.type() + " is not possible now: " + problem);
        }
        rescind.accept(id);
        apply(agent, conversion, exchange);
        return ConversionResult.DONE;
    }

    /** The resources of an agent that are free or offered. */
    private Resources unused(AgentId agent) {
        Resources unused = state.allocator.free(agent.value());
        for (OpenOffer open : state.offers.all()) {
            unused = open.offer().agentId().equals(agent)
                    ? unused.plus(open.offer().resources())
                    : unused;
        }
        return unused;
    }

    /** What tasks with claims could grow into. Offered resources count as free. */
    Headroom headroom() {
        return headroom(state.quotas.isEmpty() ? agentsWithVolumes() : state.agents.registered());
    }

    Headroom headroom(Collection<Agent> watched) {
        if (watched.isEmpty()) {
            return Headroom.NONE;
        }
        Map<AgentId, Resources> agents = new HashMap<>();
        Set<String> roles = new HashSet<>(state.quotas.keySet());
        for (Agent agent : watched) {
            Resources claimed =
                    state.converted(agent.id()).filter(one -> one.traits().claim() != null);
            claimed.forEach(one ->
                    roles.add(Objects.requireNonNull(one.traits().claim()).role()));
            agents.put(
                    agent.id(),
                    claimed.plus(unclaimed(state.allocator.free(agent.id().value())))
                            .plus(state.allocator.unlent(agent.id().value())));
        }
        Map<String, Resources> offered = new HashMap<>();
        for (OpenOffer open : state.offers.all()) {
            if (!agents.containsKey(open.offer().agentId())) {
                continue;
            }
            Resources resources = unclaimed(open.offer().resources());
            agents.merge(open.offer().agentId(), resources, Resources::plus);
            offered.merge(open.offer().role(), resources.filter(one -> one.milli() > 0), Resources::plus);
        }
        state.frameworks
                .all()
                .forEach(framework -> roles.addAll(framework.info().roles()));
        Map<String, Map<String, Long>> quotas = new HashMap<>();
        roles.forEach(role -> quotas.put(role, state.allocator.allowance(role, offered)));
        return new Headroom(agents, quotas);
    }

    private List<Agent> agentsWithVolumes() {
        withVolumes.removeIf(id -> state.connected(id) == null);
        return Stream.concat(state.converted.keySet().stream(), withVolumes.stream())
                .distinct()
                .flatMap(id -> Stream.ofNullable(state.connected(id)))
                .toList();
    }

    private static Resources unclaimed(Resources resources) {
        return resources.filter(one -> one.traits().claim() == null);
    }

    private void apply(Agent agent, Conversion conversion, Exchange exchange) {
        apply(agent, exchange);
        if (conversion.type() != Conversion.Type.DESTROY) {
            return;
        }
        for (Resource resource : exchange.from()) {
            Traits.Claim claim = resource.traits().claim();
            Traits.Volume volume = Objects.requireNonNull(resource.traits().volume());
            FrameworkId owner = new FrameworkId(claim == null ? volume.folder() : claim.framework());
            state.out.send(agent, new ToAgent.DestroyVolumes(owner, List.of(volume.id())));
        }
    }

    private void apply(Agent agent, Exchange exchange) {
        Resources after = state.converted(agent.id()).without(exchange.from()).plus(dynamic(exchange.to()));
        state.setConverted(agent.id(), after);
        state.allocator.putAgent(agent.id().value(), state.total(agent.info()));
    }

    private static Resources dynamic(Resources resources) {
        return resources.filter(resource -> resource.traits().isDynamic());
    }

    /** Includes the agent in the {@link #headroom} if a task there has got a volume for its image. */
    void watch(AgentId agent, TaskStatus status) {
        if (!ImageVolume.in(status.attached().labels()).isEmpty()) {
            withVolumes.add(agent);
        }
    }

    /** Adds what running tasks have and the log does not, as after a restore from an earlier backup. */
    void adopt(AgentId agent, List<FromAgent.RunningTask> tasks) {
        Resources used = Resources.EMPTY;
        for (FromAgent.RunningTask running : tasks) {
            watch(agent, running.latest());
            if (!running.task().volumes().isEmpty()
                    || !running.task().namedVolumes().isEmpty()) {
                withVolumes.add(agent);
            }
            used = running.latest().state().terminal()
                    ? used
                    : used.plus(dynamic(running.task().resources()));
        }
        Resources missing = used.without(state.converted(agent));
        if (!missing.isEmpty()) {
            LOG.warn("tasks of agent {} have reservations that are not in the log; restoring [{}]", agent, missing);
            state.setConverted(agent, state.converted(agent).plus(missing));
        }
    }

    /** The ids of the volumes that a framework has claimed on an agent. */
    Set<String> claimedVolumes(String framework, AgentId agent) {
        Set<String> ids = new HashSet<>();
        for (Resource resource : state.converted(agent)) {
            Traits traits = resource.traits();
            if (traits.volume() != null
                    && traits.claim() != null
                    && traits.claim().framework().equals(framework)) {
                ids.add(traits.volume().id());
            }
        }
        return ids;
    }

    void keep(Framework framework, Call.KeepClaims claims) {
        needed.put(framework.id(), claims);
        tick();
    }

    /** Ends the claims that are neither needed nor used. */
    void tick() {
        needed.keySet().removeIf(framework -> state.frameworks.find(framework) == null);
        for (AgentId id : List.copyOf(state.converted.keySet())) {
            Agent agent = state.connected(id);
            Resources over = state.converted(id).filter(this::isOver);
            Resources idle = agent == null || over.isEmpty() ? Resources.EMPTY : over.without(over.without(unused(id)));
            if (agent != null && !idle.isEmpty()) {
                rescind.accept(id);
                apply(
                        agent,
                        new Exchange(
                                idle,
                                idle.map(one ->
                                        one.with(one.traits().withClaim(null).withVolume(null)))));
            }
        }
    }

    private boolean isOver(Resource resource) {
        Traits.Claim claim = resource.traits().claim();
        if (claim == null) {
            return false;
        }
        FrameworkId framework = new FrameworkId(claim.framework());
        Call.KeepClaims kept = needed.get(framework);
        if (kept == null) {
            return state.frameworks.find(framework) == null;
        }
        Traits.Volume volume = resource.traits().volume();
        return !kept.names().contains(claim.name())
                && !kept.names().contains(claim.stem())
                && (volume == null || !kept.volumes().contains(volume.id()));
    }
}
