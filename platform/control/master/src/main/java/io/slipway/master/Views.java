package io.slipway.master;

import io.slipway.master.agents.Agent;
import io.slipway.master.agents.Finishing;
import io.slipway.master.frameworks.Framework;
import io.slipway.master.journal.Deactivation;
import io.slipway.master.journal.Registry;
import io.slipway.master.offers.OpenOffer;
import io.slipway.master.tasks.Task;
import io.slipway.master.view.AgentView;
import io.slipway.master.view.FrameworkView;
import io.slipway.master.view.MasterView;
import io.slipway.master.view.ResourceSum;
import io.slipway.master.view.Roster;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Fleet;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.resources.Resources;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Takes snapshots of the master's state. */
final class Views {
    private final State state;
    private final Priorities priorities;
    private final Offering offering;
    private final Drains drains;
    private final MachineMaintenance maintenance;

    Views(State state, Priorities priorities, Offering offering, Drains drains, MachineMaintenance maintenance) {
        this.state = state;
        this.priorities = priorities;
        this.offering = offering;
        this.drains = drains;
        this.maintenance = maintenance;
    }

    MasterView all(Moment moment) {
        Map<AgentId, ResourceSum> used = new HashMap<>();
        for (Framework framework : state.frameworks.all()) {
            for (Task task : state.tasks.present(framework.id())) {
                if (!task.state().terminal()) {
                    used.computeIfAbsent(task.agentId(), _ -> new ResourceSum())
                            .add(task.info().resources());
                }
            }
        }
        Map<AgentId, ResourceSum> offered = new HashMap<>();
        Map<FrameworkId, List<OpenOffer>> held = new HashMap<>();
        for (OpenOffer open : state.offers.all()) {
            held.computeIfAbsent(open.offer().frameworkId(), _ -> new ArrayList<>())
                    .add(open);
            offered.computeIfAbsent(open.offer().agentId(), _ -> new ResourceSum())
                    .add(open.offer().resources());
        }
        return new MasterView(
                state.masterId,
                state.begin.now(),
                moment.now(),
                state.agents.registered().stream()
                        .map(agent -> view(
                                agent,
                                used,
                                offered,
                                drains.waitReasons(agent.id(), moment),
                                drains.finishing(agent.id(), moment)))
                        .toList(),
                state.agents.awaited(),
                List.copyOf(state.registry.unreachable().values()),
                state.frameworks.all().stream()
                        .map(framework -> view(framework, held))
                        .toList(),
                state.frameworks.ended().stream()
                        .map(framework -> view(framework, held))
                        .toList(),
                state.tasksEnded,
                state.quotas,
                state.weights,
                state.maintenance,
                maintenance.answers(),
                state.registry.deactivations());
    }

    List<Roster.Entry> roster(Moment moment) {
        return Stream.concat(
                        state.registry.admitted().keySet().stream(), state.registry.unreachable().keySet().stream())
                .flatMap(id -> standing(id, moment).stream())
                .toList();
    }

    /** Empty if the agent is unknown or gone. */
    Optional<Roster.Entry> standing(AgentId id, Moment moment) {
        Registry.Unreachable away = state.registry.unreachable().get(id);
        Agent agent = state.agents.find(id);
        Deactivation deactivation = state.deactivations.get(id);
        long suspect = state.config.silenceMax().toNanos() / 2;
        return Optional.ofNullable(away == null ? state.registry.admitted().get(id) : away.info())
                .map(info -> new Roster.Entry(
                        id,
                        info,
                        agent != null && agent.isConnected() && moment.nanos() - agent.lastMessageNanos() < suspect,
                        away != null,
                        deactivation != null && deactivation.drained() && (agent != null || away != null),
                        state.converted(id).entries().stream()
                                .anyMatch(one -> one.traits().volume() != null)));
    }

    Fleet fleet(Moment moment) {
        List<Agent> connected =
                state.agents.registered().stream().filter(Agent::isConnected).toList();
        List<Fleet.Member> members = connected.stream()
                .map(agent -> new Fleet.Member(
                        agent.id(),
                        agent.info().hostname(),
                        agent.attributes(),
                        state.total(agent.info()),
                        offering.stateNotOffered(agent) == null))
                .toList();
        return new Fleet(
                members,
                offering.reservations().headroom(connected),
                !drains.isFleetIncomplete(moment),
                state.guard.pools());
    }

    /** An agent as if nothing of it were used or offered. */
    AgentView withoutUse(Agent agent) {
        return view(agent, Map.of(), Map.of(), List.of(), List.of());
    }

    /** A framework without its tasks and offers. */
    static FrameworkView withoutUse(Framework framework) {
        return new FrameworkView(
                framework.id(),
                framework.info(),
                framework.isConnected(),
                framework.isRecovered(),
                framework.registeredAt(),
                framework.reregisteredAt(),
                framework.disconnectedAt(),
                framework.suppressed(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of());
    }

    private AgentView view(
            Agent agent,
            Map<AgentId, ResourceSum> used,
            Map<AgentId, ResourceSum> offered,
            List<String> drainWaits,
            List<Finishing> finishing) {
        return new AgentView(
                agent.id(),
                agent.info().withResources(state.total(agent.info())),
                agent.isConnected(),
                agent.registeredAt(),
                agent.reregisteredAt(),
                offering.whyNotOffered(agent),
                state.addressProblems.containsKey(Agent.address(agent.info())),
                state.deactivations.get(agent.id()),
                drainWaits,
                finishing,
                total(used.get(agent.id())),
                total(offered.get(agent.id())),
                priorities.free(agent),
                agent.usage());
    }

    private static Resources total(@Nullable ResourceSum sum) {
        return sum == null ? Resources.EMPTY : sum.total();
    }

    private FrameworkView view(Framework framework, Map<FrameworkId, List<OpenOffer>> held) {
        FrameworkId id = framework.id();
        return new FrameworkView(
                id,
                framework.info(),
                framework.isConnected(),
                framework.isRecovered(),
                framework.registeredAt(),
                framework.reregisteredAt(),
                framework.disconnectedAt(),
                framework.suppressed(),
                state.tasks.present(id).stream()
                        .filter(task -> !task.info().runsExecutor())
                        .toList(),
                state.tasks.unreachable(id).stream()
                        .filter(task -> !task.info().runsExecutor())
                        .toList(),
                state.tasks.completed(id),
                held.getOrDefault(id, List.of()),
                state.tasks.present(id).stream()
                        .filter(task ->
                                task.info().runsExecutor() && !task.state().terminal())
                        .toList());
    }
}
