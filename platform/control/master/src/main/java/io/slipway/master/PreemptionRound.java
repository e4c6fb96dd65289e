package io.slipway.master;

import io.slipway.allocator.Quota;
import io.slipway.allocator.QuotaLedger;
import io.slipway.master.agents.Agent;
import io.slipway.master.offers.OpenOffer;
import io.slipway.master.preemption.Cost;
import io.slipway.master.preemption.Need;
import io.slipway.master.preemption.Victim;
import io.slipway.master.preemption.Victims;
import io.slipway.master.tasks.Task;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskPriority;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds room for waiting tasks, one demand after the other. Room that is free or offered comes first: it is counted,
 * and left to the framework's own placement. Then comes what earlier victims will leave over, and then the agent with
 * the cheapest victims. For one moment.
 */
final class PreemptionRound {
    /**
     * If a framework has not used free room for so long, filters or other frameworks keep it away, so it is promised.
     */
    private static final Duration STALLED = Duration.ofSeconds(1);

    private static final int TASKS_MAX = 1000;

    private final State state;
    private final Promises promises;
    private final Moment moment;
    private final QuotaLedger quotas;
    private final Protections protections;
    private final List<Site> sites = new ArrayList<>();

    /** The results of {@link Victims#forLimit} since the last choice. */
    private final Map<Need, List<Victim>> forLimit = new HashMap<>();

    private static final class Site {
        final Agent agent;
        /** Free or offered now. */
        Resources free;
        /** Free once all victims have ended. */
        Resources expected;

        int placed;

        Site(Agent agent, Resources free, Resources expected) {
            this.agent = agent;
            this.free = free;
            this.expected = expected;
        }
    }

    /** @param delayed whether tasks have to end first */
    private record Option(Site site, Need need, List<Victim> victims, Cost cost, boolean delayed, int placed) {
        static final Comparator<Option> BEST = Comparator.comparing(Option::cost)
                .thenComparing(Option::delayed)
                .thenComparingInt(Option::placed);
    }

    PreemptionRound(State state, Offering offering, Promises promises, Moment moment) {
        this.state = state;
        this.promises = promises;
        this.moment = moment;
        this.quotas = state.allocator.ledger();
        this.protections = new Protections(state, quotas);
        Map<AgentId, List<Task>> going =
                state.preemptible.going(moment).stream().collect(Collectors.groupingBy(Task::agentId));
        going.values()
                .forEach(tasks -> tasks.forEach(
                        task -> quotas.charge(task.info().role(), task.info().resources(), -1)));
        for (Agent agent : state.agents.registered()) {
            if (offering.stateNotOffered(agent) == null) {
                sites.add(site(agent, going.getOrDefault(agent.id(), List.of())));
            }
        }
    }

    private Site site(Agent agent, List<Task> going) {
        Resources free = state.allocator.free(agent.id().value());
        quotas.free(free, -1);
        for (OpenOffer open : promises.ordinaryOffers(agent.id())) {
            free = free.plus(open.offer().resources());
            quotas.charge(open.offer().role(), open.offer().resources(), -1);
        }
        free = Revocable.ordinary(free);
        Resources expected =
                going.isEmpty() && !promises.agents().contains(agent.id()) ? free : promises.left(agent, going);
        quotas.free(expected, 1);
        return new Site(agent, free, expected);
    }

    /** Returns why some of its tasks get no room; empty if all do. */
    String serve(Waiter waiter) {
        List<Need> needs = waiter.needs();
        List<Site> suitable =
                sites.stream().filter(site -> waiter.suits(site.agent, moment)).toList();
        Waiter.Slots slots = waiter.slots(waiter.promises);
        int left =
                place(waiter, Math.min(TASKS_MAX, waiter.open()), suitable, slots, site -> withoutVictims(site, needs));
        if (left > 0) {
            left = place(waiter, left, suitable, slots, site -> withVictims(site, needs, waiter));
        }
        return left == 0 || needs.isEmpty()
                ? ""
                : obstacle(
                        waiter,
                        needs,
                        suitable.stream()
                                .filter(site -> slots.has(site.agent.id()))
                                .toList());
    }

    /** Each choice uses up quotas and spare tasks, so an option is worked out again before it is taken. */
    private int place(
            Waiter waiter,
            int count,
            List<Site> suitable,
            Waiter.Slots slots,
            Function<Site, Optional<Option>> options) {
        PriorityQueue<Option> queue = new PriorityQueue<>(Option.BEST);
        suitable.forEach(site -> options.apply(site).ifPresent(queue::add));
        int left = count;
        while (left > 0 && !queue.isEmpty()) {
            Option earlier = queue.remove();
            Site site = earlier.site;
            Optional<Option> now = slots.has(site.agent.id()) ? options.apply(site) : Optional.empty();
            if (now.isPresent() && Option.BEST.compare(now.get(), earlier) <= 0) {
                take(waiter, now.get());
                slots.take(site.agent.id());
                left--;
                now = options.apply(site);
            }
            now.ifPresent(queue::add);
        }
        return left;
    }

    private Optional<Option> withoutVictims(Site site, List<Need> needs) {
        for (Need need : needs) {
            if (need.fits(site.expected, quotas)) {
                return Optional.of(option(site, need, List.of()));
            }
        }
        return Optional.empty();
    }

    private Optional<Option> withVictims(Site site, List<Need> needs, Waiter waiter) {
        List<Victim> lower = candidates(site, waiter);
        return needs.stream()
                .flatMap(need -> Victims.choose(
                        need, site.expected, quotas, lower, ofRole(need, waiter), some -> protections.allow(need, some))
                        .map(victims -> option(site, need, victims))
                        .stream())
                .min(Option.BEST);
    }

    private List<Victim> ofRole(Need need, Waiter waiter) {
        return forLimit.computeIfAbsent(
                need, any -> Victims.forLimit(need, quotas, everywhere(waiter), some -> protections.allow(need, some)));
    }

    private Stream<Victim> everywhere(Waiter waiter) {
        return sites.stream().flatMap(site -> candidates(site, waiter).stream());
    }

    private static Option option(Site site, Need need, List<Victim> victims) {
        return new Option(
                site, need, victims, Cost.of(victims), !victims.isEmpty() || !need.fits(site.free, null), site.placed);
    }

    private List<Victim> candidates(Site site, Waiter waiter) {
        return state.preemptible.candidates(site.agent.id(), waiter.priority(), waiter.workload(), moment.now());
    }

    /** What this round would start from, for a forecast. The round cannot be used afterwards. */
    Prospect prospect() {
        PreemptibleTasks.Workload nobody = new PreemptibleTasks.Workload(new FrameworkId("none"), "");
        Map<AgentId, List<Victim>> all = new HashMap<>();
        sites.forEach(site -> all.put(
                site.agent.id(),
                state.preemptible.candidates(site.agent.id(), TaskPriority.MAX, nobody, moment.now())));
        return new Prospect(all, quotas, protections);
    }

    private void take(Waiter waiter, Option option) {
        Site site = option.site;
        Resources freed = Resources.EMPTY;
        forLimit.clear();
        for (Victim victim : option.victims) {
            Site own = sites.stream()
                    .filter(one -> one.agent.id().equals(victim.agent()))
                    .findFirst()
                    .orElseThrow();
            state.preemptible.preempt(own.agent, victim, waiter.demand(), moment);
            if (own == site) {
                freed = freed.plus(victim.resources());
            } else {
                own.expected = own.expected.plus(victim.resources());
                quotas.free(victim.resources(), 1);
            }
            quotas.charge(victim.role(), victim.resources(), -1);
            protections.lose(victim);
        }
        Resources taken = option.need.take(site.expected, freed, moment.now().toEpochMilli());
        quotas.charge(option.need.role(), taken, 1);
        quotas.free(freed, 1);
        quotas.free(taken, -1);
        site.expected = site.expected.plus(freed).minus(taken);
        site.free = site.free.without(taken);
        site.placed++;
        if (!option.victims.isEmpty()
                || (!promises.hasPlenty(waiter, site.agent.id())
                        && (option.delayed || isStalled(waiter, site.agent)))) {
            long until = option.victims.stream()
                    .mapToLong(victim -> state.preemptible.overdueNanos(victim.agent(), moment))
                    .reduce(state.preemptible.overdueNanos(site.agent.id(), moment), Math::max);
            promises.add(
                    new Promises.Promise(waiter, site.agent, option.need.role(), taken, option.victims, until),
                    site.expected);
        }
    }

    /** Offers that are probably being answered are left alone. */
    private boolean isStalled(Waiter waiter, Agent agent) {
        long before = moment.nanos() - STALLED.toNanos();
        return waiter.progressNanos <= before
                && promises.ordinaryOffers(agent.id()).stream()
                        .allMatch(open -> open.madeNanos() <= before
                                && !open.offer().frameworkId().equals(waiter.framework.id()));
    }

    /** Looks at the first agent on which victims would be enough if nothing protected them. */
    private String obstacle(Waiter waiter, List<Need> needs, List<Site> suitable) {
        for (Site site : suitable) {
            List<Victim> lower = candidates(site, waiter);
            for (Need need : needs) {
                if (Victims.choose(need, site.expected, null, lower, any -> true)
                        .isPresent()) {
                    return protection(
                            need,
                            Victims.choose(
                                            need,
                                            site.expected,
                                            quotas,
                                            lower,
                                            Victims.forLimit(need, quotas, everywhere(waiter), any -> true),
                                            any -> true)
                                    .orElse(List.of()));
                }
            }
        }
        return "finds too little to preempt: on no suitable agent would tasks of a lower priority, without"
                + " volumes, make enough room";
    }

    private String protection(Need need, List<Victim> victims) {
        Victim needed = protections.indispensable(victims);
        if (needed != null) {
            return "could preempt " + needed.workload()
                    + ", but that cannot spare more instances; see its minimumHealthCapacity or disruptionPercent";
        }
        Victim guaranteed = protections.guaranteed(need, victims);
        return guaranteed == null
                ? "preempts nothing, because quotas allow role " + need.role() + " no more; see 'slipway quota list'"
                : "could preempt " + guaranteed.workload() + ", but role " + Quota.owner(guaranteed.role())
                        + " would have less than its guarantee";
    }
}
