package io.slipway.scheduler;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Conversion;
import io.slipway.mesosapi.Demand;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.Fleet;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.Headroom;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.mesosapi.SchedulerGateway.Withheld;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.resources.Resources;
import io.slipway.runtime.testing.SimulatedLoop;
import io.slipway.runtime.testing.SimulatedTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A master and its agents as a framework sees them. Tests can break the connection and lose agents. */
final class FakeMaster implements SchedulerGateway {
    /** As in the second before the real master updates its list of agents that are not offered. */
    boolean listsNoDrains;

    private static final Duration NETWORK = Duration.ofMillis(2);

    private final SimulatedLoop loop;
    private final Map<AgentId, FakeAgent> agents = new TreeMap<>();
    final FakeTasks tasks;
    private final FakeOffers offers;
    final List<Call> calls = new ArrayList<>();
    final List<Call.DestroyVolumes> destroyed = new ArrayList<>();
    Predicate<Call> lost = call -> false;
    Map<String, Withheld> reasons = Map.of();

    List<String> publicHosts = List.of();

    /** What quotas leave, in {@link #fleet} only. */
    Map<String, Map<String, Long>> quotas = Map.of();

    @Nullable
    FrameworkInfo framework;

    boolean removed;
    private @Nullable Line line;
    private int frameworks;

    FakeMaster(SimulatedTime time) {
        this.loop = time.newLoop("master");
        this.tasks = new FakeTasks(loop, time, agents, this::send);
        this.offers = new FakeOffers(time, agents, tasks);
        loop.every(Duration.ofMillis(100), this::offerAll);
    }

    FakeAgent agent(String id, String resources) {
        return agent(id, resources, "");
    }

    FakeAgent agent(String id, String resources, String attributes) {
        FakeAgent agent = new FakeAgent(id, resources, attributes);
        agents.put(agent.id, agent);
        return agent;
    }

    // Gateway

    @Override
    public Subscription subscribe(FrameworkInfo info, Set<String> suppressedRoles, Listener listener) {
        Line fresh = new Line(listener);
        loop.schedule(NETWORK, () -> subscribed(info, suppressedRoles, fresh));
        return fresh;
    }

    @Override
    public Map<String, Withheld> waitReasons(FrameworkId id) {
        return reasons;
    }

    @Override
    public List<String> publicHosts() {
        return publicHosts;
    }

    @Override
    public Optional<Map<AgentId, String>> agentsNotOffered() {
        return Optional.of(agents.values().stream()
                .filter(agent -> agent.drained && !listsNoDrains)
                .collect(Collectors.toMap(
                        agent -> agent.id, agent -> "agent " + agent.hostname + " is draining by an operator")));
    }

    @Override
    public void fleet(Consumer<Fleet> receiver) {
        List<Fleet.Member> members = new ArrayList<>();
        Map<AgentId, Resources> free = new HashMap<>();
        agents.values().stream().filter(agent -> agent.reachable).forEach(agent -> {
            members.add(new Fleet.Member(agent.id, agent.hostname, agent.attributes, agent.total, !agent.drained));
            free.put(agent.id, offers.free(agent));
        });
        receiver.accept(new Fleet(members, new Headroom(free, quotas), true));
    }

    @Override
    public void preemptable(Demand demand, Map<AgentId, Resources> leaving, Consumer<Set<AgentId>> receiver) {
        receiver.accept(leaving.keySet());
    }

    private void subscribed(FrameworkInfo info, Set<String> suppressedRoles, Line fresh) {
        if (fresh.closed) {
            return;
        }
        if (removed && info.id() != null) {
            fresh.listener.onEvent(new Event.Refused("Framework has been removed"));
            return;
        }
        removed = false;
        FrameworkId id = info.id() == null ? new FrameworkId("framework-" + ++frameworks) : info.id();
        framework = info.withId(id);
        line = fresh;
        offers.begin(suppressedRoles);
        fresh.send(new Event.Subscribed(id, Duration.ofSeconds(15), "master@fake"));
    }

    /** Tears down the framework, like an operator. */
    void remove() {
        removed = true;
        tasks.removeAll();
        disconnect(new Event.Refused("Framework has been removed"));
    }

    /** Breaks the connection. */
    void disconnect(@Nullable Event last) {
        Line old = line;
        line = null;
        offers.withdrawAll();
        if (old != null) {
            if (last != null) {
                old.send(last);
            }
            old.closed = true;
            old.listener.onClosed("the test cut the line");
        }
    }

    private void send(Event event) {
        if (line != null) {
            line.send(event);
        }
    }

    private final class Line implements Subscription {
        private final Listener listener;
        private boolean closed;

        Line(Listener listener) {
            this.listener = listener;
        }

        void send(Event event) {
            loop.schedule(NETWORK, () -> {
                if (!closed) {
                    listener.onEvent(event);
                }
            });
        }

        @Override
        public void call(Call call) {
            loop.schedule(NETWORK, () -> {
                if (!closed && line == this && !lost.test(call)) {
                    onCall(call);
                }
            });
        }

        @Override
        public void close() {
            closed = true;
            if (line == this) {
                line = null;
                offers.withdrawAll();
            }
        }
    }

    private void onCall(Call call) {
        calls.add(call);
        if (call instanceof Call.Accept accept) {
            accept(accept);
        } else if (call instanceof Call.Decline decline) {
            decline.offerIds()
                    .forEach(id -> offers.take(id)
                            .ifPresent(offered ->
                                    offers.refuse(offered, decline.filters().refuse())));
        } else if (call instanceof Call.Revive revive) {
            offers.revive(revive.roles());
            offerAll();
        } else if (call instanceof Call.Suppress suppress) {
            offers.suppress(suppress.roles());
        } else if (call instanceof Call.UpdateFramework update) {
            framework = update.framework().withId(framework.id());
            offers.change(framework.roles(), update.suppressedRoles());
            offerAll();
        } else if (call instanceof Call.Kill kill) {
            tasks.kill(kill);
        } else if (call instanceof Call.Acknowledge ack) {
            tasks.acknowledge(ack);
        } else if (call instanceof Call.Reconcile reconcile) {
            tasks.reconcile(reconcile);
        } else if (call instanceof Call.DestroyVolumes destroy) {
            destroyed.add(destroy);
        }
    }

    private void offerAll() {
        if (line != null) {
            List<Offer> fresh = offers.make(framework);
            if (!fresh.isEmpty()) {
                line.send(new Event.Offers(fresh));
            }
        }
    }

    private void accept(Call.Accept accept) {
        List<FakeOffers.Offered> used = accept.offerIds().stream()
                .flatMap(id -> offers.take(id).stream())
                .toList();
        boolean valid = used.size() == accept.offerIds().size();
        for (Call.Operation operation : accept.operations()) {
            if (operation instanceof Conversion) {
                continue; // only the real master of the simulation has reservations
            }
            List<TaskInfo> launched = operation instanceof Call.Operation.LaunchGroup group
                    ? group.tasks()
                    : ((Call.Operation.Launch) operation).tasks();
            launched.forEach(valid ? tasks::launch : tasks::drop);
        }
        used.stream()
                .findFirst()
                .ifPresent(
                        offered -> offers.refuseRest(offered, accept.filters().refuse()));
    }

    // Losses

    void lose(String agentId) {
        AgentId id = new AgentId(agentId);
        offers.withdraw(id);
        tasks.lose(id);
        agents.get(id).reachable = false;
    }

    /** An operator marks the agent as gone. */
    void remove(String agentId) {
        AgentId id = new AgentId(agentId);
        tasks.remove(id);
        offers.withdraw(id);
        agents.remove(id);
        send(new Event.Failure(id, "marked gone by an operator"));
    }

    /** The agent is removed, and a new master does not know its tasks. */
    void removeUnseen(String agentId) {
        tasks.forget(new AgentId(agentId));
        remove(agentId);
    }

    /** Starts draining the agent. */
    void drain(String agentId) {
        AgentId id = new AgentId(agentId);
        agents.get(id).drained = true;
        offers.withdraw(id);
        tasks.drain(id);
    }

    /** Ends draining the agent. */
    void activate(String agentId) {
        agents.get(new AgentId(agentId)).drained = false;
    }

    void bringBack(String agentId) {
        AgentId id = new AgentId(agentId);
        agents.get(id).reachable = true;
        tasks.bringBack(id);
    }

    // For assertions

    /** The volumes that the framework asked to destroy. */
    List<String> destroyed() {
        return destroyed.stream()
                .flatMap(call -> call.persistenceIds().stream())
                .toList();
    }

    int outstandingOffers() {
        return offers.outstanding();
    }

    boolean isSuppressed() {
        return offers.isSuppressed(framework.roles());
    }
}
