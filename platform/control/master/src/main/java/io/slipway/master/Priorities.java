package io.slipway.master;

import io.slipway.allocator.Grant;
import io.slipway.allocator.Holder;
import io.slipway.master.agents.Agent;
import io.slipway.master.frameworks.Framework;
import io.slipway.master.preemption.Need;
import io.slipway.master.tasks.Task;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Demand;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskGroup;
import io.slipway.mesosapi.TaskPriority;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Serves work that waits with a priority: before lower priorities where something is free, and else by preemption.
 * Nothing of this is in the log. A new master learns the priorities from the tasks and the demands from the frameworks,
 * and waits for victims that are still stopping instead of choosing others.
 */
final class Priorities {
    /** How long a new master waits for missing agents, which may have room. */
    private static final Duration AGENTS_EXPECTED = Duration.ofSeconds(15);

    /** How long free resources are kept from a lower priority at a time. */
    private static final Duration HEAD_START = Duration.ofMillis(250);

    /** A demand for which nothing could be done is tried less often the longer it waits, down to this. */
    private static final Duration RETRY_MAX = Duration.ofSeconds(5);

    /** The least time between rounds for new demands. */
    private static final Duration ROUND_PAUSE = Duration.ofMillis(200);

    /** Each search looks at all agents, so a round leaves further demands to the next one. */
    private static final int SEARCHES_MAX = 64;

    /** Of these, at most so many repeat a search that has failed. */
    private static final int RETRIES_MAX = 8;

    private final State state;
    private final Offering offering;
    private final Promises promises;
    private final Map<FrameworkId, Stated> stated = new LinkedHashMap<>();
    /** All, the highest priority first, and then the one that has waited longest. */
    private List<Waiter> waiters = List.of();

    private Moment latest;
    private boolean news;
    private long nextRoundNanos = Long.MIN_VALUE;

    /** What a framework has said in one subscription. */
    private static final class Stated {
        final Framework framework;
        final long connection;
        Map<String, Waiter> waiters = new LinkedHashMap<>();
        Set<String> otherRoles = Set.of();
        Map<String, String> explained = Map.of();

        Stated(Framework framework) {
            this.framework = framework;
            this.connection = framework.connection();
        }

        boolean isOver() {
            return !framework.isConnected() || framework.connection() != connection;
        }
    }

    /** Unrestricted demands that are equal in these fail alike. */
    private record Shape(
            FrameworkId framework,
            String role,
            int priority,
            Resources resources,
            int anyPorts,
            Set<String> resourceRoles) {
        static Shape of(Waiter waiter) {
            Demand demand = waiter.demand();
            return new Shape(
                    waiter.framework.id(),
                    demand.role(),
                    demand.priority(),
                    demand.resources(),
                    demand.anyPorts(),
                    demand.resourceRoles());
        }
    }

    Priorities(State state, Offering offering) {
        this.state = state;
        this.offering = offering;
        this.promises = new Promises(state, offering);
        this.latest = state.begin;
        state.tasks.onChange(this::taskChanged);
    }

    private void taskChanged(@Nullable Task before, Task after) {
        if (after.state().terminal()) {
            promises.taskEnded(after.agentId());
        }
        if (!after.info().labels().containsKey(TaskPriority.LABEL)) {
            return;
        }
        state.preemptible.changed(after, latest.now());
        Stated own = stated.get(after.frameworkId());
        TaskGroup group = after.info().group();
        boolean launch =
                before == null && after.statuses().isEmpty() && !after.info().runsExecutor();
        if (own != null && launch && (group == null || group.tasks().get(0).equals(after.id()))) {
            TaskPriority.of(after.info())
                    .map(priority -> own.waiters.get(priority.workload()))
                    .ifPresent(waiter -> {
                        waiter.launched(after.agentId(), latest.nanos());
                        promises.launched(waiter, after.agentId());
                    });
        }
    }

    /** Replaces what a framework waits for. */
    void waiting(Framework framework, Call.Waiting waiting, Moment moment) {
        forgetEndedSubscriptions();
        promises.closeAnswered(moment);
        Stated own = stated.computeIfAbsent(framework.id(), unused -> new Stated(framework));
        Map<String, Waiter> before = own.waiters;
        own.waiters = new LinkedHashMap<>();
        own.otherRoles = waiting.otherRoles();
        for (Demand demand : waiting.demands()) {
            if (!demand.resources().isEmpty()
                    && !Revocable.isIn(demand.resources())
                    && state.guard.mayPreempt(framework.info(), demand.workload(), demand.priority())) {
                Waiter waiter = own.waiters.computeIfAbsent(
                        demand.workload(),
                        name -> Objects.requireNonNullElseGet(
                                before.remove(name), () -> new Waiter(framework, demand, state.pools, moment)));
                news |= waiter.state(demand);
                waiter.surplus(moment).forEach(promises::drop);
            }
        }
        before.values().forEach(this::forget);
        sort();
    }

    /** Replaces what a framework says about its tasks. */
    void terms(Framework framework, Call.PreemptionTerms terms) {
        framework.terms(terms);
        for (AgentId agent : state.preemptible.withdraw(framework)) {
            promises.dropOn(agent);
            news = true;
        }
    }

    private void forget(Waiter waiter) {
        List.copyOf(waiter.promises).forEach(promises::drop);
    }

    private void forgetEndedSubscriptions() {
        for (Stated own : List.copyOf(stated.values())) {
            if (own.isOver()) {
                stated.remove(own.framework.id());
                own.waiters.values().forEach(this::forget);
                sort();
            }
        }
    }

    private void sort() {
        waiters = stated.values().stream()
                .flatMap(own -> own.waiters.values().stream())
                .sorted(Comparator.comparingInt(Waiter::priority)
                        .reversed()
                        .thenComparingLong(waiter -> waiter.progressNanos))
                .toList();
    }

    /** Called about once per second. */
    void tick(Moment moment) {
        state.preemptible.killDue(moment);
        promises.tick(moment);
        news = true;
        nextRoundNanos = Long.MIN_VALUE;
    }

    /** The earlier of this time and that of a round that is pending. */
    OptionalLong nextDecision(OptionalLong otherNanos) {
        return news && !stated.isEmpty() && nextRoundNanos < otherNanos.orElse(Long.MAX_VALUE)
                ? OptionalLong.of(nextRoundNanos)
                : otherNanos;
    }

    /** Completes a decision, before free resources are offered. */
    void settle(Moment moment) {
        latest = moment;
        promises.closeAnswered(moment);
        if (stated.isEmpty()) {
            return;
        }
        forgetEndedSubscriptions();
        boolean due = news && moment.nanos() >= nextRoundNanos;
        if (due) {
            news = false;
            nextRoundNanos = moment.nanos() + ROUND_PAUSE.toNanos();
            round(moment);
            state.preemptible.killDue(moment);
        }
        promises.offer(moment);
        if (due) {
            stated.values().forEach(this::explain);
        }
    }

    /** Work of the lowest priority has nobody to preempt or to overtake, so a backlog of it costs nothing. */
    private void round(Moment moment) {
        boolean incomplete = !state.agents.awaited().isEmpty()
                && moment.nanos() - state.begin.nanos()
                        < AGENTS_EXPECTED.plus(state.spread()).toNanos();
        if (waiters.isEmpty() || incomplete) {
            return;
        }
        int lowest = Math.min(
                state.preemptible.lowest(), waiters.get(waiters.size() - 1).priority());
        Map<Shape, String> failed = new HashMap<>();
        PreemptionRound round = null;
        int searches = 0;
        Set<Waiter> retried = waiters.stream()
                .filter(waiter -> waiter.priority() > lowest && waiter.isDue(moment) && waiter.hasFailed())
                .sorted(Comparator.comparingLong(waiter -> waiter.nextTryNanos))
                .limit(RETRIES_MAX)
                .collect(Collectors.toSet());
        for (Waiter waiter : waiters) {
            if (!waiter.isDue(moment)) {
                continue;
            }
            if (waiter.priority() <= lowest) {
                waiter.obstacle = "finds nothing to preempt: no task without volumes has a lower one";
                continue;
            }
            String obstacle = failed.get(Shape.of(waiter));
            if (obstacle == null && (!waiter.hasFailed() || retried.contains(waiter)) && searches++ < SEARCHES_MAX) {
                round = round == null ? new PreemptionRound(state, offering, promises, moment) : round;
                obstacle = round.serve(waiter);
                waiter.nextTryNanos = Long.MIN_VALUE;
            }
            waiter.obstacle = Objects.requireNonNullElse(obstacle, waiter.obstacle);
            if (obstacle != null && !obstacle.isEmpty()) {
                waiter.nextTryNanos =
                        moment.nanos() + Math.min(RETRY_MAX.toNanos(), (moment.nanos() - waiter.progressNanos) / 4);
                if (waiter.isUnrestricted()) {
                    failed.put(Shape.of(waiter), obstacle);
                }
            }
        }
    }

    private void explain(Stated own) {
        Map<String, String> reasons = new HashMap<>();
        own.waiters.forEach((workload, waiter) -> reasons.put(workload, waiter.reason()));
        reasons.values().removeIf(String::isEmpty);
        if (!reasons.equals(own.explained)) {
            own.explained = reasons;
            state.out.send(own.framework, new Event.WaitingExplained(reasons));
        }
    }

    /**
     * Allocates free resources. A holder loses its turn on an agent if all that it would launch there has a lower
     * priority than what another one could. Holders with work that has no priority always keep theirs.
     */
    List<Grant> allocate(Moment moment) {
        if (waiters.isEmpty()
                || waiters.get(0).priority() == waiters.get(waiters.size() - 1).priority()) {
            return state.allocator.allocate(moment.nanos());
        }
        List<Grant> grants = new ArrayList<>();
        for (boolean again = true; again; ) {
            again = false;
            for (Grant grant : state.allocator.allocate(moment.nanos())) {
                if (takeBack(grant, moment)) {
                    again = true;
                } else {
                    grants.add(grant);
                }
            }
        }
        return grants;
    }

    private boolean takeBack(Grant grant, Moment moment) {
        Holder holder = grant.holder();
        Stated own = stated.get(new FrameworkId(holder.framework()));
        if (own == null || own.otherRoles.contains(holder.role())) {
            return false;
        }
        Agent agent = Objects.requireNonNull(state.agents.find(new AgentId(grant.agent())));
        Resources all = grant.resources().plus(state.allocator.free(grant.agent()));
        Predicate<Need> granted = need -> need.role().equals(holder.role()) && need.fits(all, null);
        int priority = waiters.stream()
                .filter(waiter -> waiter.framework == own.framework && couldUse(waiter, agent, granted, moment))
                .findFirst()
                .map(Waiter::priority)
                .orElse(TaskPriority.MAX);
        List<Waiter> higher = waiters.stream()
                .takeWhile(waiter -> waiter.priority() > priority)
                .filter(waiter -> waiter.open() > 0
                        && !waiter.isPaused(moment)
                        && couldUse(waiter, agent, need -> need.fits(all, null), moment))
                .toList();
        if (higher.isEmpty()) {
            return false;
        }
        state.allocator.release(holder, grant.agent(), grant.resources());
        for (Waiter waiter : higher) {
            if (waiter.needs().stream()
                    .anyMatch(need ->
                            need.fits(state.allocator.available(waiter.holder(need.role()), grant.agent()), null))) {
                state.allocator.refuse(holder, grant.agent(), all, moment.nanos() + HEAD_START.toNanos());
                waiter.nextTryNanos = Long.MIN_VALUE;
                return true;
            }
        }
        state.allocator.charge(holder, grant.agent(), grant.resources());
        return false;
    }

    private static boolean couldUse(Waiter waiter, Agent agent, Predicate<Need> fits, Moment moment) {
        return waiter.suits(agent, moment)
                && waiter.needs().stream().anyMatch(fits)
                && waiter.slots(waiter.promises).has(agent.id());
    }

    /** What is neither used nor offered on an agent, also if it is promised. */
    Resources free(Agent agent) {
        return promises.agents().contains(agent.id())
                ? state.unoffered(agent)
                : state.allocator.free(agent.id().value());
    }

    Prospect prospect(Moment moment) {
        return new PreemptionRound(state, offering, promises, moment).prospect();
    }

    /** See {@link io.slipway.mesosapi.SchedulerGateway#preemptable}. */
    Set<AgentId> preemptable(Demand demand, Map<AgentId, Resources> leaving, Moment moment) {
        Prospect prospect = prospect(moment);
        Set<AgentId> found = new HashSet<>();
        leaving.forEach((id, resources) -> {
            Agent agent = state.connected(id);
            if (agent != null && prospect.hasVictims(demand, id, promises.left(agent, List.of()), resources)) {
                found.add(id);
            }
        });
        return found;
    }
}
