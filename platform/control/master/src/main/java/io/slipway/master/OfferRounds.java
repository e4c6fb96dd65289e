package io.slipway.master;

import io.slipway.allocator.Grant;
import io.slipway.allocator.Holder;
import io.slipway.allocator.Quota;
import io.slipway.master.agents.Agent;
import io.slipway.master.frameworks.Framework;
import io.slipway.master.offers.OpenOffer;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.OfferRound;
import io.slipway.resources.Allowance;
import io.slipway.resources.Resources;
import io.slipway.resources.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lets built-in schedulers choose among all agents. The allocator decides whose turn it is, and how much that role may
 * launch. Its offers are then widened to all that is free, and name the agents that are missing among them.
 */
final class OfferRounds {
    /** So many missing agents are enough to spread over, and keep a round cheap in a large cluster. */
    private static final int ELSEWHERE_MAX = 32;

    /** An offer that has not been answered for so long is not worth waiting for. */
    private static final Duration ANSWER = Duration.ofSeconds(2);

    private final State state;

    /** What has not been launched of the allowance of each round, by its number. */
    private final Map<Long, Allowance> unspent = new HashMap<>();

    private long rounds;

    /** The grants of one holder. */
    record Round(List<Grant> grants, OfferRound terms) {}

    OfferRounds(State state) {
        this.state = state;
    }

    /** Divides the grants of one allocation. Those of other frameworks stay as they are. */
    List<Round> of(List<Grant> grants, Moment moment) {
        List<Grant> foreign = new ArrayList<>();
        Map<Holder, List<Grant>> own = new LinkedHashMap<>();
        for (Grant grant : grants) {
            Framework framework = Objects.requireNonNull(
                    state.frameworks.find(new FrameworkId(grant.holder().framework())));
            (framework.isBuiltIn() ? own.computeIfAbsent(grant.holder(), any -> new ArrayList<>()) : foreign)
                    .add(grant);
        }
        List<Round> all = new ArrayList<>(List.of(new Round(foreign, OfferRound.NONE)));
        own.forEach((holder, granted) -> {
            Allowance allowance = state.allocator.allowanceWith(holder.role(), granted);
            List<Grant> wide = state.allocator.widen(holder, granted, allowance, moment.nanos());
            granted.clear();
            granted.addAll(wide);
            Stream<Grant> others = Stream.concat(
                            foreign.stream(), own.values().stream().flatMap(List::stream))
                    .filter(grant -> !grant.holder().equals(holder));
            all.add(new Round(
                    wide,
                    new OfferRound(++rounds, allowance, elsewhere(holder, others, moment), state.pools.present())));
        });
        return all;
    }

    private List<OfferRound.Spare> elsewhere(Holder holder, Stream<Grant> ofOthers, Moment moment) {
        Map<String, Resources> spare = new TreeMap<>();
        state.allocator
                .filtered(holder)
                .limit(ELSEWHERE_MAX)
                .forEach(agent -> spare.put(agent, state.allocator.free(agent).plus(state.allocator.unlent(agent))));
        Stream<Grant> unanswered = state.offers.all().stream()
                .filter(open -> moment.nanos() - open.madeNanos() < ANSWER.toNanos()
                        && open.offer().promisedTo() == null)
                .map(open -> new Grant(
                        open.holder(),
                        open.offer().agentId().value(),
                        open.offer().resources()));
        Stream.concat(ofOthers, unanswered)
                .limit(ELSEWHERE_MAX)
                .forEach(grant -> spare.merge(grant.agent(), grant.resources(), Resources::plus));
        List<OfferRound.Spare> all = new ArrayList<>();
        spare.forEach((id, resources) -> {
            Agent agent = state.connected(new AgentId(id));
            if (agent != null && !resources.isEmpty()) {
                all.add(new OfferRound.Spare(agent.id(), agent.info().hostname(), agent.attributes(), resources));
            }
        });
        return all;
    }

    /** Charges what was launched on an offer. */
    void spent(Offer offer, Resources rest) {
        unspent.put(
                offer.round().number(), left(offer).charged(offer.resources().without(rest), 1));
    }

    /** What the scheduler could use of an offer. Only that is filtered, so a larger allowance brings a new offer. */
    Resources usable(Offer offer) {
        return left(offer).cut(offer.resources());
    }

    private Allowance left(Offer offer) {
        return unspent.getOrDefault(offer.round().number(), offer.round().allowance());
    }

    /** Forgets the rounds whose offers have all ended. */
    void tidy() {
        if (!unspent.isEmpty()) {
            unspent.keySet()
                    .retainAll(widened().map(offer -> offer.round().number()).collect(Collectors.toSet()));
        }
    }

    /** The open offers that may have more than quotas allow. */
    Stream<Offer> widened() {
        return state.offers.all().stream()
                .map(OpenOffer::offer)
                .filter(offer -> !offer.round().allowance().isAny());
    }

    /** What counts against the limit of a top-level role. Widened offers count only when tasks are launched on them. */
    Map<String, Value.Scalar> charged(String role) {
        Map<String, Value.Scalar> charged = new TreeMap<>(state.allocator.charged(role));
        widened()
                .filter(offer -> Quota.owner(offer.role()).equals(role))
                .flatMap(offer -> offer.resources().entries().stream())
                .filter(one -> one.traits().claim() == null)
                .forEach(one -> charged.computeIfPresent(
                        one.name(), (name, sum) -> new Value.Scalar(sum.milli() - one.milli())));
        return charged;
    }
}
