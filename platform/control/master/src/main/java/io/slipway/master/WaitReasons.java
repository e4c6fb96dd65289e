package io.slipway.master;

import io.slipway.allocator.Holder;
import io.slipway.allocator.Quota;
import io.slipway.master.agents.Agent;
import io.slipway.master.frameworks.Framework;
import io.slipway.master.offers.OpenOffer;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.SchedulerGateway.Withheld;
import io.slipway.resources.Resources;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Why frameworks get no offers although they want some: which frameworks hold agents without answering their offers,
 * and which quota limits a role. Offers that were sent only a moment ago do not count.
 */
final class WaitReasons {
    private static final Duration MOMENT = Duration.ofSeconds(1);

    private final State state;
    private final Moment moment;
    /** Who has held offers for long, by the role that the resources are reserved for. */
    private final Map<String, Map<FrameworkId, Held>> held = new HashMap<>();

    private static final class Held {
        final Set<AgentId> agents = new HashSet<>();
        long sinceNanos = Long.MAX_VALUE;

        void add(Held other) {
            agents.addAll(other.agents);
            sinceNanos = Math.min(sinceNanos, other.sinceNanos);
        }
    }

    private WaitReasons(State state, Moment moment) {
        this.state = state;
        this.moment = moment;
    }

    /** The reasons by framework and role; empty if nothing prevents offers. */
    static Map<FrameworkId, Map<String, Withheld>> of(State state, Moment moment) {
        WaitReasons reasons = new WaitReasons(state, moment);
        reasons.collect();
        Map<FrameworkId, Map<String, Withheld>> all = new HashMap<>();
        for (Framework framework : state.frameworks.all()) {
            Map<String, Withheld> own = framework.isConnected() ? reasons.of(framework) : Map.of();
            if (!own.isEmpty()) {
                all.put(framework.id(), own);
            }
        }
        return Map.copyOf(all);
    }

    private void collect() {
        for (OpenOffer open : state.offers.all()) {
            if (moment.nanos() - open.madeNanos() < MOMENT.toNanos()) {
                return; // oldest first
            }
            for (String role : open.offer().resources().roles()) {
                Held by = held.computeIfAbsent(role, unused -> new TreeMap<>())
                        .computeIfAbsent(open.offer().frameworkId(), unused -> new Held());
                by.agents.add(open.offer().agentId());
                by.sinceNanos = Math.min(by.sinceNanos, open.madeNanos());
            }
        }
    }

    private Map<String, Withheld> of(Framework framework) {
        Map<String, Withheld> reasons = new TreeMap<>();
        for (String role : framework.info().roles()) {
            if (!framework.suppressed().contains(role)) {
                // For a moment, widened offers look as if they used up quotas.
                List<String> texts = new ArrayList<>(
                        state.rounds
                                        .widened()
                                        .anyMatch(offer -> !offer.round()
                                                        .allowance()
                                                        .open()
                                                        .isEmpty()
                                                || Quota.owner(offer.role()).equals(Quota.owner(role)))
                                ? List.of()
                                : state.allocator.quotaReasons(role));
                boolean byLimit = !texts.isEmpty() && state.allocator.hasLimits(role);
                texts.addAll(
                        state.allocator.loanReasons(new Holder(framework.id().value(), role)));
                texts.addAll(heldByOthers(framework.id(), role));
                state.allocator
                        .keptFrom(new Holder(framework.id().value(), role))
                        .forEach((agent, by) -> texts.add(describeHeldBack(agent, by)));
                if (!texts.isEmpty()) {
                    reasons.put(role, new Withheld(String.join("; ", texts), byLimit));
                }
            }
        }
        return reasons;
    }

    private List<String> heldByOthers(FrameworkId own, String role) {
        Map<FrameworkId, Held> others = new TreeMap<>();
        for (String usable : new TreeSet<>(List.of(Resources.UNRESERVED, role))) {
            held.getOrDefault(usable, Map.of())
                    .forEach((id, by) ->
                            others.computeIfAbsent(id, unused -> new Held()).add(by));
        }
        others.remove(own);
        return others.entrySet().stream()
                .map(one -> describeHolder(one.getKey(), one.getValue()))
                .toList();
    }

    private String describeHeldBack(String agent, Holder by) {
        Framework waiting = state.frameworks.find(new FrameworkId(by.framework()));
        Agent kept = state.agents.find(new AgentId(agent));
        return "agent " + (kept == null ? agent : kept.info().hostname()) + " is held back for framework "
                + (waiting == null ? by.framework() : waiting.info().name()) + ", which waits for a larger task";
    }

    private String describeHolder(FrameworkId id, Held by) {
        Framework holder = state.frameworks.find(id);
        int agents = by.agents.size();
        return agents + (agents == 1 ? " agent is" : " agents are") + " offered to framework "
                + (holder == null ? id : holder.info().name()) + ", for "
                + Duration.ofNanos(moment.nanos() - by.sinceNanos).toSeconds() + " s";
    }
}
