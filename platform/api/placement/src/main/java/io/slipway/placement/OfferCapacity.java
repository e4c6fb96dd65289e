package io.slipway.placement;

import io.slipway.resources.Resources;
import java.util.Set;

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
}
