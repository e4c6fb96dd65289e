package io.slipway.master;

import io.slipway.allocator.Grant;
import io.slipway.allocator.Holder;
import io.slipway.allocator.Quota;
import io.slipway.allocator.QuotaLedger;
import io.slipway.master.agents.Agent;
import io.slipway.master.offers.OpenOffer;
import io.slipway.master.preemption.Victim;
import io.slipway.master.tasks.Task;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.OfferId;
import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Room that is kept for waiting tasks. A promise is allocated at once, also while victims still use its resources, so
 * the allocator offers them to nobody else. When they are free it becomes an offer, and it ends with that offer.
 * Before, it ends if it is no longer needed, its agent is no longer offered, or a victim stays.
 */
final class Promises {
    /** Holds all promises in the allocator. Their own frameworks cannot: a victim may have the same port. */
    static final String KEEPER = "";

    /** Per framework and agent. Tasks can be tiny, and each offer is compared with all others of its agent. */
    private static final int PLENTY = 100;

    private final State state;
    private final Offering offering;
    private final Map<AgentId, List<Promise>> byAgent = new LinkedHashMap<>();
    private final Map<OfferId, Promise> byOffer = new HashMap<>();
    /** Those whose offer has ended in this decision, without a launch so far. */
    private final List<Promise> answered = new ArrayList<>();

    private final Set<AgentId> changed = new LinkedHashSet<>();

    /** Room for one task. */
    static final class Promise {
        final Waiter waiter;
        final Agent agent;
        final String role;
        final Resources resources;
        final List<Victim> victims;
        final long untilNanos;
        boolean offered;

        Promise(Waiter waiter, Agent agent, String role, Resources resources, List<Victim> victims, long untilNanos) {
            this.waiter = waiter;
            this.agent = agent;
            this.role = role;
            this.resources = resources;
            this.victims = victims;
            this.untilNanos = untilNanos;
        }
    }

    Promises(State state, Offering offering) {
        this.state = state;
        this.offering = offering;
        state.offers.onEnd(offer -> {
            Promise promise = offer.promisedTo() == null ? null : byOffer.remove(offer.id());
            if (promise != null) {
                answered.add(promise);
            }
        });
        offering.onRescind(this::dropOn);
    }

    Set<AgentId> agents() {
        return byAgent.keySet();
    }

    private List<Promise> on(AgentId agent) {
        return List.copyOf(byAgent.getOrDefault(agent, List.of()));
    }

    /** Whether the waiter's framework has to use some of its room on an agent before it is promised more. */
    boolean hasPlenty(Waiter waiter, AgentId agent) {
        return on(agent).stream()
                        .filter(one -> one.waiter.framework == waiter.framework)
                        .count()
                >= PLENTY;
    }

    /** The offers of an agent that are not promised. */
    List<OpenOffer> ordinaryOffers(AgentId agent) {
        return state.offers.of(agent).stream()
                .filter(open -> open.offer().promisedTo() == null)
                .toList();
    }

    /** What is neither used nor promised on an agent once these tasks have ended. */
    Resources left(Agent agent, Collection<Task> going) {
        Resources left = state.unused(agent, going);
        for (Promise promise : on(agent.id())) {
            left = left.without(promise.resources);
        }
        return left;
    }

    /** @param rest what its agent will have left besides; offers of more are rescinded */
    void add(Promise promise, Resources rest) {
        AgentId agent = promise.agent.id();
        Resources left = rest;
        for (OpenOffer open : ordinaryOffers(agent)) {
            Resources offered = Revocable.ordinary(open.offer().resources());
            if (left.contains(offered)) {
                left = left.minus(offered);
            } else {
                offering.rescind(open.offer());
            }
        }
        state.allocator.charge(new Holder(KEEPER, promise.role), agent.value(), promise.resources);
        byAgent.computeIfAbsent(agent, unused -> new ArrayList<>()).add(promise);
        promise.waiter.promises.add(promise);
        changed.add(agent);
    }

    /** Ends a promise, unless it is offered. */
    void drop(Promise promise) {
        if (!promise.offered) {
            release(promise);
            forget(promise);
        }
    }

    void dropOn(AgentId agent) {
        on(agent).forEach(this::drop);
    }

    private void release(Promise promise) {
        state.allocator.release(
                new Holder(KEEPER, promise.role), promise.agent.id().value(), promise.resources);
    }

    private void forget(Promise promise) {
        promise.waiter.promises.remove(promise);
        byAgent.computeIfPresent(promise.agent.id(), (agent, all) -> {
            all.remove(promise);
            return all.isEmpty() ? null : all;
        });
    }

    void taskEnded(AgentId agent) {
        if (byAgent.containsKey(agent)) {
            changed.add(agent);
        }
    }

    void launched(Waiter waiter, AgentId agent) {
        answered.stream()
                .filter(promise ->
                        promise.waiter == waiter && promise.agent.id().equals(agent))
                .findFirst()
                .ifPresent(promise -> {
                    answered.remove(promise);
                    forget(promise);
                    state.metrics.count("master.preemption.offers", "outcome", "used");
                });
    }

    /** Ends the promises whose offers were not used. */
    void closeAnswered(Moment moment) {
        for (Promise promise : answered) {
            forget(promise);
            promise.waiter.declined(promise.agent.id(), !promise.victims.isEmpty(), moment);
            state.metrics.count("master.preemption.offers", "outcome", "unused");
        }
        answered.clear();
    }

    /** Ends the promises whose victims are overdue, and has the others looked at again. */
    void tick(Moment moment) {
        byAgent.values().stream()
                .flatMap(List::stream)
                .filter(promise -> moment.nanos() >= promise.untilNanos)
                .toList()
                .forEach(this::drop);
        changed.addAll(byAgent.keySet());
    }

    /** Offers what has become free. */
    void offer(Moment moment) {
        for (AgentId agent : changed) {
            for (Promise promise : on(agent)) {
                if (!promise.waiter.framework.info().roles().contains(promise.role)) {
                    drop(promise);
                } else if (!promise.offered
                        && promise.waiter.framework.isConnected()
                        && isFree(promise)
                        && makeRoomInLimit(promise)) {
                    offer(promise, moment);
                }
            }
        }
        changed.clear();
    }

    private boolean isFree(Promise promise) {
        return state.unoffered(promise.agent).contains(promise.resources);
    }

    /** Rescinds the role's other offers as far as its limit demands. Returns whether that is enough. */
    private boolean makeRoomInLimit(Promise promise) {
        String owner = Quota.owner(promise.role);
        if (!state.allocator.isOverLimit(owner)) {
            return true;
        }
        QuotaLedger ledger = state.allocator.ledger();
        byAgent.values().stream()
                .flatMap(List::stream)
                .filter(other -> other != promise && !other.offered)
                .forEach(other -> ledger.charge(other.role, other.resources, -1));
        BooleanSupplier within =
                () -> promise.resources.entries().stream().allMatch(one -> ledger.overLimit(owner, one.name(), 0) <= 0);
        for (OpenOffer open : List.copyOf(state.offers.all())) {
            Offer offer = open.offer();
            if (offer.promisedTo() == null && Quota.owner(offer.role()).equals(owner) && !within.getAsBoolean()) {
                offering.rescind(offer);
                ledger.charge(offer.role(), offer.resources(), -1);
            }
        }
        return within.getAsBoolean();
    }

    /** A task with volumes also needs its claim, or a further disk. Preemption frees neither, so they are added. */
    private void offer(Promise promise, Moment moment) {
        Predicate<Resource> forVolumes =
                one -> one.traits().claim() != null || one.traits().disk() != null;
        ordinaryOffers(promise.agent.id()).stream()
                .map(OpenOffer::offer)
                .filter(other -> !other.resources().filter(forVolumes).isEmpty())
                .forEach(offering::rescind);
        release(promise);
        String agent = promise.agent.id().value();
        Holder holder = promise.waiter.holder(promise.role);
        Resources all =
                promise.resources.plus(state.allocator.available(holder, agent).filter(forVolumes));
        state.allocator.charge(holder, agent, all);
        promise.offered = true;
        byOffer.put(
                offering.offerPromised(
                        new Grant(holder, agent, all), promise.waiter.demand().workload(), moment),
                promise);
    }
}
