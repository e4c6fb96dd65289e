package io.slipway.placement;

import io.slipway.resources.Resources;
import io.slipway.resources.Roles;
import io.slipway.resources.Traits;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The free resources of an offer. An agent can have several offers, for different roles.
 *
 * @param node the agent
 * @param role the role that gets the offer
 * @param free the free resources
 * @param claimedVolumes see {@link io.slipway.mesosapi.Offer#claimedVolumes}
 */
public record OfferCapacity(Node node, String role, Resources free, Set<String> claimedVolumes) {
    /** Of an agent without claimed volumes. */
    public OfferCapacity(Node node, String role, Resources free) {
        this(node, role, free, Set.of());
    }

    /** A copy with other resources. */
    OfferCapacity with(Resources others) {
        return new OfferCapacity(node, role, others, claimedVolumes);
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
}
