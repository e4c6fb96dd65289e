package io.slipway.placement;

import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.OfferRound;
import io.slipway.mesosapi.Pools;
import io.slipway.resources.Resources;
import io.slipway.resources.Roles;
import io.slipway.resources.Traits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The free resources of an offer. An agent can have several offers, for different roles.
 *
 * @param node the agent
 * @param role the role that gets the offer
 * @param free the free resources
 * @param claimedVolumes see {@link io.slipway.mesosapi.Offer#claimedVolumes}
 * @param round limits what is used of its offers together
 * @param offered false for resources that are expected in a later offer
 */
public record OfferCapacity(
        Node node, String role, Resources free, Set<String> claimedVolumes, OfferRound round, boolean offered) {
    /** An offer that is within quotas. */
    public OfferCapacity(Node node, String role, Resources free, Set<String> claimedVolumes) {
        this(node, role, free, claimedVolumes, OfferRound.NONE, true);
    }

    /** Of an agent without claimed volumes. */
    public OfferCapacity(Node node, String role, Resources free) {
        this(node, role, free, Set.of());
    }

    /** A copy with other resources. */
    OfferCapacity with(Resources others) {
        return new OfferCapacity(node, role, others, claimedVolumes, round, offered);
    }

    /** What a role would be offered of these resources. */
    static OfferCapacity visible(Node node, String role, Resources all) {
        Resources visible =
                all.filter(one -> one.role().equals(Resources.UNRESERVED) || Roles.isWithin(role, one.role()));
        Set<String> volumes = visible.entries().stream()
                .flatMap(one -> Stream.ofNullable(one.traits().volume()))
                .map(Traits.Volume::id)
                .collect(Collectors.toSet());
        return new OfferCapacity(node, role, visible, volumes);
    }

    /** The resources of an offer. */
    public static OfferCapacity of(Offer offer) {
        return new OfferCapacity(
                new Node(offer.agentId(), offer.hostname(), offer.attributes()),
                offer.role(),
                offer.resources(),
                offer.claimedVolumes(),
                offer.round(),
                true);
    }

    /** What the newest round of each role expects in later offers. */
    public static List<OfferCapacity> expectedAfter(List<Offer> offers) {
        Map<String, OfferRound> newest = new TreeMap<>();
        offers.forEach(offer -> newest.put(offer.role(), offer.round()));
        List<OfferCapacity> all = new ArrayList<>();
        newest.forEach((role, round) -> round.elsewhere().forEach(spare -> {
            OfferCapacity seen =
                    visible(new Node(spare.agent(), spare.hostname(), spare.attributes()), role, spare.resources());
            all.add(new OfferCapacity(seen.node, role, seen.free, seen.claimedVolumes, round, false));
        }));
        return all;
    }

    OfferCapacity within(Pools pools) {
        return new OfferCapacity(node, role, free, claimedVolumes, OfferRound.within(pools), offered);
    }
}
