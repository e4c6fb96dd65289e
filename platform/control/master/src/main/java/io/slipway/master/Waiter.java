package io.slipway.master;

import io.slipway.allocator.Holder;
import io.slipway.master.agents.Agent;
import io.slipway.master.frameworks.Framework;
import io.slipway.master.preemption.Need;
import io.slipway.master.preemption.Victim;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Demand;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.resources.Resources;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** A {@link Demand} of a framework, with what the master has done for it so far. */
final class Waiter {
    private static final Duration AVOIDED = Duration.ofMinutes(1);
    private static final Duration PAUSE_MIN = Duration.ofSeconds(5);
    private static final int DOUBLINGS_MAX = 7;

    final Framework framework;
    final List<Promises.Promise> promises = new ArrayList<>();
    /** Why preemption could not help at the last try; empty if it could. */
    String obstacle = "";
    /** When it began to wait, or last launched a task. */
    long progressNanos;
    /** No victims are looked for before. */
    long nextTryNanos = Long.MIN_VALUE;

    private final NodePools pools;
    private Demand demand;
    private List<Need> needs = List.of();
    /** Where tasks were launched since the demand was stated. */
    private final List<AgentId> launched = new ArrayList<>();

    private final Map<AgentId, List<Integer>> limitsByAgent = new HashMap<>();
    private final Map<AgentId, Long> avoidedUntil = new HashMap<>();
    private long pausedUntilNanos = Long.MIN_VALUE;
    private int wasted;

    Waiter(Framework framework, Demand demand, NodePools pools, Moment moment) {
        this.pools = pools;
        this.framework = framework;
        this.demand = demand;
        this.progressNanos = moment.nanos();
    }

    /** Takes the framework's latest word. Returns whether that is news. */
    boolean state(Demand latest) {
        boolean news = needs.isEmpty() || !latest.equals(demand) || !launched.isEmpty();
        demand = latest;
        launched.clear();
        if (news) {
            nextTryNanos = Long.MIN_VALUE;
            needs = Stream.concat(
                            Stream.of(latest.role()),
                            latest.resourceRoles().stream()
                                    .filter(role -> !role.equals(Resources.UNRESERVED))
                                    .sorted())
                    .distinct()
                    .map(role -> new Need(latest, role))
                    .toList();
            limitsByAgent.clear();
            for (int i = 0; i < latest.limits().size(); i++) {
                for (AgentId agent : latest.limits().get(i).agents()) {
                    limitsByAgent
                            .computeIfAbsent(agent, unused -> new ArrayList<>())
                            .add(i);
                }
            }
        }
        return news;
    }

    Demand demand() {
        return demand;
    }

    int priority() {
        return demand.priority();
    }

    PreemptibleTasks.Workload workload() {
        return new PreemptibleTasks.Workload(framework.id(), demand.workload());
    }

    Holder holder(String role) {
        return new Holder(framework.id().value(), role);
    }

    /** One for each of the framework's roles whose offers it can use. */
    List<Need> needs() {
        return needs.stream()
                .filter(need -> framework.info().roles().contains(need.role()))
                .toList();
    }

    /** How many of its tasks have neither been launched nor been promised room. */
    int open() {
        return demand.count() - launched.size() - promises.size();
    }

    void launched(AgentId agent, long nowNanos) {
        if (launched.size() < demand.count()) {
            launched.add(agent);
        }
        progressNanos = nowNanos;
        wasted = 0;
    }

    /**
     * It did not use what was promised, for a reason that its demand does not tell. Without a growing pause it would
     * preempt again and again.
     */
    void declined(AgentId agent, boolean hadVictims, Moment moment) {
        avoidedUntil.put(agent, moment.nanos() + AVOIDED.toNanos());
        if (hadVictims && !isPaused(moment)) {
            pausedUntilNanos = moment.nanos() + (PAUSE_MIN.toNanos() << Math.min(wasted++, DOUBLINGS_MAX));
            obstacle = "did not use the room that was made for it, so it preempts nothing for a while";
        }
    }

    /** Whether to look for room now. */
    boolean isDue(Moment moment) {
        return open() > 0 && !isPaused(moment) && moment.nanos() >= nextTryNanos;
    }

    /** Whether the last search for its present demand has failed. */
    boolean hasFailed() {
        return nextTryNanos != Long.MIN_VALUE;
    }

    boolean isPaused(Moment moment) {
        return moment.nanos() < pausedUntilNanos;
    }

    /** Whether only its size, roles and priority decide where it fits. */
    boolean isUnrestricted() {
        return demand.agents() == null
                && demand.limits().isEmpty()
                && avoidedUntil.isEmpty()
                && pools.present().isNone();
    }

    boolean suits(Agent agent, Moment moment) {
        Set<AgentId> named = demand.agents();
        return (named == null || named.contains(agent.id()))
                && pools.suits(framework, demand, agent)
                && avoidedUntil.getOrDefault(agent.id(), Long.MIN_VALUE) <= moment.nanos()
                && (agent.info().resources().milli(Resources.GPUS) == 0
                        || framework.info().capabilities().contains(FrameworkInfo.Capability.GPU_RESOURCES));
    }

    /** What its limits leave after the launches and these promises. */
    Slots slots(List<Promises.Promise> counted) {
        Slots slots = new Slots();
        if (!limitsByAgent.isEmpty()) {
            launched.forEach(slots::take);
            counted.forEach(promise -> slots.take(promise.agent.id()));
        }
        return slots;
    }

    /** The promises that its present demand has no use for. */
    List<Promises.Promise> surplus(Moment moment) {
        List<Promises.Promise> offered =
                promises.stream().filter(promise -> promise.offered).toList();
        Slots slots = slots(offered);
        int left = demand.count() - launched.size() - offered.size();
        List<Promises.Promise> surplus = new ArrayList<>();
        for (Promises.Promise promise : promises) {
            if (promise.offered) {
                continue;
            }
            boolean fits = needs().stream()
                    .anyMatch(need -> need.role().equals(promise.role) && need.fits(promise.resources, null));
            if (left > 0 && fits && suits(promise.agent, moment) && slots.has(promise.agent.id())) {
                left--;
                slots.take(promise.agent.id());
            } else {
                surplus.add(promise);
            }
        }
        return surplus;
    }

    /** A sentence for users; empty if there is nothing to say. */
    String reason() {
        List<String> hosts = promises.stream()
                .filter(promise -> !promise.offered)
                .map(promise -> promise.agent.info().hostname())
                .distinct()
                .toList();
        String own = "with priority " + priority() + " it ";
        if (hosts.isEmpty()) {
            return obstacle.isEmpty() || open() <= 0 ? "" : own + obstacle;
        }
        List<String> victims = promises.stream()
                .flatMap(promise -> promise.victims.stream())
                .filter(victim -> victim.activity() != Victim.Activity.LEAVING)
                .map(Victim::workload)
                .distinct()
                .toList();
        return own + (victims.isEmpty() ? "gets the room of tasks" : "preempts tasks of " + first(victims)) + " on "
                + first(hosts) + ", and waits for them to stop";
    }

    private static String first(List<String> names) {
        return names.get(0) + (names.size() == 1 ? "" : " and " + (names.size() - 1) + " more");
    }

    /** Counts tasks against the limits of the demand. */
    final class Slots {
        private final int[] taken = new int[demand.limits().size()];

        boolean has(AgentId agent) {
            for (int limit : limitsByAgent.getOrDefault(agent, List.of())) {
                if (taken[limit] >= demand.limits().get(limit).most()) {
                    return false;
                }
            }
            return true;
        }

        void take(AgentId agent) {
            limitsByAgent.getOrDefault(agent, List.of()).forEach(limit -> taken[limit]++);
        }
    }
}
